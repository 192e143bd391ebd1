#include "engine/dedup/deduplicator.h"

#include "protocol/request_window.h"
#include "protocol/transfers.h"

namespace lockstep {
namespace {

// Accounts without money together hold at most one result in this many.
constexpr std::uint64_t kUnfundedOneIn = 8;
// The operators' reserve. The reserve for closing orders lies between it and the customers' part.
constexpr std::uint64_t kOperatorsOneIn = 64;

bool IsSequenced(const CommandHeaderView& header) {
  return (header.flags & kCommandIsSequenced) != 0;
}

// Whether the first response left the request open, because another cluster may have the account's
// funds or the symbol. A retry of such a request is executed again.
bool IsUndecided(const RequestOutcome& first) {
  return first.reason == RejectReason::FUNDS_MISSING || first.reason == RejectReason::SYMBOL_MOVES;
}

Deduplicator::Verdict Accepted(RequestOutcome* outcome) {
  return {outcome, true, RejectReason::NONE};
}

Deduplicator::Verdict Rejected(RejectReason reason) { return {nullptr, false, reason}; }

Deduplicator::Verdict Repeated(const EngineState& state, const CommandContext& command,
                               RequestOutcome& first) {
  if (first.template_id != command.template_id) {
    return Rejected(RejectReason::REQUEST_ID_REUSED);
  }
  if (first.reason != RejectReason::FUNDS_MISSING || state.rules() < kRulesOfFundedSessions) {
    return {&first, IsUndecided(first), RejectReason::NONE};
  }
  if ((command.flags & kCommandGivesUp) != 0) {
    first.reason = RejectReason::INSUFFICIENT_BALANCE;
    first.log_position = state.clock.log_position;  // a migration copies the results by position
  }
  const bool executes = (command.flags & (kCommandGivesUp | kCommandReplaysShortfall)) == 0;
  return {.outcome = &first,
          .is_new = executes,
          .rejection = RejectReason::NONE,
          .has_waited = executes};
}

}  // namespace

std::size_t Deduplicator::ArenaBytes(const EngineLimits& engine_limits) {
  return RequestQuota::ArenaBytes(engine_limits.max_accounts) +
         RequestTable::ArenaBytes(engine_limits.max_requests) +
         SequencedRequests::ArenaBytes(engine_limits.max_requests);
}

Deduplicator::Deduplicator(Arena& arena, const EngineState& state)
    : state_(state),
      quota_(arena, state.engine_limits().max_accounts),
      table_(arena, state.engine_limits().max_requests, state.engine_limits().hash_seed, quota_),
      sequenced_(arena, state.engine_limits().max_requests, state.engine_limits().hash_seed,
                 quota_) {}

void Deduplicator::Reset() {
  quota_.Reset();
  table_.Reset();
  sequenced_.Reset();
}

void Deduplicator::ForgetExpired(std::size_t limit) {
  static_cast<void>(table_.MakeRoom(state_.clock.now_ns, limit, state_.Capacity(Pool::kRequests)));
  sequenced_.ForgetIdle(state_.clock.second, limit);
}

std::optional<RequestQuota::Holder> Deduplicator::FindRoom(AccountSlot account,
                                                           std::uint32_t results, Part part) const {
  using Holder = RequestQuota::Holder;
  static_assert(RequestQuota::kUnknownAccounts == 1);  // an unknown account has slot 0
  const Holder own = account + 1;
  const std::uint64_t size = state_.Capacity(Pool::kRequests);
  const std::uint64_t used = quota_.used() + results;
  const std::uint64_t shared = FundedPart(size);
  const auto charge = [](bool has_room, Holder holder) {
    return has_room ? std::optional(holder) : std::nullopt;
  };
  const auto held = [&](Holder flag) {
    return results + state_.customers.Sum(account, [&](AccountSlot slot) {
      return quota_.HeldBy((slot + 1) | flag);
    });
  };
  if (!state_.Has(FairLimit::kRequests)) {
    return charge(quota_.HasRoom(own, results, size), own);
  }
  switch (part) {
    case Part::kOperators:
      return charge(used <= size, RequestQuota::kNobody);
    case Part::kImported:
      return charge(used <= shared, own);
    case Part::kClosing:
      return charge(IsWithinShare(held(RequestQuota::kClosing), used - std::min(used, shared),
                                  AllBut(kOperatorsOneIn, size) - shared),
                    own | RequestQuota::kClosing);
    case Part::kShare:
      break;
  }
  if (!state_.IsFunded(account)) {
    return charge(used <= shared && quota_.HeldBy(RequestQuota::kUnknownAccounts) + results <=
                                        std::max(kMinShare, size / kUnfundedOneIn),
                  RequestQuota::kUnknownAccounts);
  }
  return charge(used <= shared / 2 || IsWithinShare(held(0), used, shared), own);
}

std::optional<RequestQuota::Holder> Deduplicator::MakeRoom(AccountSlot account,
                                                           std::uint32_t results, Part part) {
  if (const auto holder = FindRoom(account, results, part)) {
    return holder;
  }
  table_.ForgetExpired(state_.clock.now_ns);
  sequenced_.ForgetIdle(state_.clock.second, SIZE_MAX);
  return FindRoom(account, results, part);
}

RequestTable::Found Deduplicator::FindInTable(const CommandHeaderView& header,
                                              std::uint32_t hash) const {
  return table_.Find(hash, header.account, header.request_id_high, header.request_id_low,
                     state_.clock.now_ns);
}

RequestOutcome* Deduplicator::Remember(const CommandHeaderView& header, std::uint32_t hash,
                                       std::uint32_t vacancy, RequestQuota::Holder holder) {
  RequestResult& result =
      table_.Remember(hash, vacancy, state_.clock.now_ns, state_.clock.log_position, holder);
  result.request_id_high = header.request_id_high;
  result.request_id_low = header.request_id_low;
  result.account = header.account;
  return &result.outcome;
}

Deduplicator::Verdict Deduplicator::AdmitUnderRules0(const CommandContext& command,
                                                     std::uint32_t hash) {
  const bool has_room =
      table_.MakeRoom(state_.clock.now_ns, kForgetPerCommand, state_.Capacity(Pool::kRequests));
  const auto [known, vacancy] = FindInTable(command, hash);
  if (known != nullptr) {
    return Repeated(state_, command, known->outcome);
  }
  return has_room ? Accepted(Remember(command, hash, vacancy, RequestQuota::kNobody))
                  : Rejected(RejectReason::REQUEST_TABLE_FULL);
}

Deduplicator::Verdict Deduplicator::Admit(const CommandContext& command, Route& route, Part part) {
  const std::uint64_t prefix =
      RequestPrefix(state_.engine_limits().hash_seed, command.account, command.request_id_high);
  const std::uint32_t hash = RequestTable::HashOf(prefix, command.request_id_low);
  if (state_.rules() < kRulesOfSequencedRequests) [[unlikely]] {
    return AdmitUnderRules0(command, hash);
  }
  const std::uint32_t series_hash = SequencedRequests::HashOf(prefix);
  const SequencedRequests::Place series = sequenced_.Find(ToRequest(command, series_hash));
  if (series != 0) {
    route.series = series;
  }
  if (RequestOutcome* const next = AdmitNext(command, series)) {
    return Accepted(next);
  }
  const bool is_alive = sequenced_.IsAlive(series, state_.clock.second);
  // Before its series began, the client may have sent the same request without the flag.
  if (is_alive && !sequenced_.IsYoung(series)) {
    return AdmitSequenced(command, series_hash, part);
  }
  const bool has_number = is_alive || IsSequenced(command);
  std::optional<RequestQuota::Holder> holder;
  if (!has_number) {
    ForgetExpired(kForgetPerCommand);
    const bool knows_sender =
        route.account_id == command.account && route.parties.account != kNoAccount;
    holder = MakeRoom(knows_sender ? route.parties.account : state_.accounts.Find(command.account),
                      1, part);
  }
  const auto [known, vacancy] = FindInTable(command, hash);
  if (known != nullptr) {
    if (IsUndecided(known->outcome)) {
      table_.NotePosition(*known, state_.clock.log_position);
    }
    return Repeated(state_, command, known->outcome);
  }
  if (has_number) {
    return AdmitSequenced(command, series_hash, part);
  }
  return holder ? Accepted(Remember(command, hash, vacancy, *holder))
                : Rejected(RejectReason::REQUEST_TABLE_FULL);
}

SequencedRequests::Decision Deduplicator::AdmitToSeries(const SequencedRequests::Request& request,
                                                        bool is_young, Part part) {
  // Most requests need no new block. So since rules 9, the first attempt is offered no room.
  const SequencedRequests::Room room =
      state_.Has(FairLimit::kRequests)
          ? SequencedRequests::Room{.holder = RequestQuota::kNobody, .size = 0}
          : SequencedRequests::Room{.holder = state_.accounts.Find(request.account) + 1,
                                    .size = state_.Capacity(Pool::kRequests)};
  const SequencedRequests::Decision decision = sequenced_.Admit(request, room, is_young);
  if (decision.verdict != SequencedRequests::Verdict::kFull) {
    return decision;
  }
  const auto holder =
      MakeRoom(state_.accounts.Find(request.account), SequencedRequests::kBlock, part);
  return holder ? sequenced_.Admit(request, {.holder = *holder, .size = SIZE_MAX}, is_young)
                : decision;
}

Deduplicator::Verdict Deduplicator::AdmitSequenced(const CommandContext& command,
                                                   std::uint32_t series_hash, Part part) {
  const auto [verdict, outcome] =
      AdmitToSeries(ToRequest(command, series_hash), table_.size() != 0, part);
  switch (verdict) {
    case SequencedRequests::Verdict::kNew:
      return Accepted(outcome);
    case SequencedRequests::Verdict::kDone:
      return Repeated(state_, command, *outcome);
    case SequencedRequests::Verdict::kTooOld:
      return Rejected(RejectReason::REQUEST_ID_TOO_OLD);
    case SequencedRequests::Verdict::kFull:
      break;
  }
  return Rejected(RejectReason::REQUEST_TABLE_FULL);
}

RequestOutcome* Deduplicator::FindOutcome(const CommandHeaderView& request) {
  const std::uint64_t prefix =
      RequestPrefix(state_.engine_limits().hash_seed, request.account, request.request_id_high);
  RequestResult* const known =
      FindInTable(request, RequestTable::HashOf(prefix, request.request_id_low)).result;
  return known != nullptr
             ? &known->outcome
             : sequenced_.FindOutcome(ToRequest(request, SequencedRequests::HashOf(prefix)));
}

RejectReason Deduplicator::Import(const CommandHeaderView& request, const RequestOutcome& outcome) {
  const std::uint64_t prefix =
      RequestPrefix(state_.engine_limits().hash_seed, request.account, request.request_id_high);
  const std::uint32_t hash = RequestTable::HashOf(prefix, request.request_id_low);
  const SequencedRequests::Request numbered = ToRequest(request, SequencedRequests::HashOf(prefix));

  bool is_new = false;
  RequestOutcome* stored = nullptr;
  if (RequestResult* const known = FindInTable(request, hash).result; known != nullptr) {
    stored = &known->outcome;
  } else if (IsSequenced(request) ||
             sequenced_.IsAlive(sequenced_.Find(numbered), state_.clock.second)) {
    const SequencedRequests::Decision decision = AdmitToSeries(numbered, true, Part::kImported);
    if (decision.verdict == SequencedRequests::Verdict::kFull) {
      return RejectReason::REQUEST_TABLE_FULL;
    }
    is_new = decision.verdict == SequencedRequests::Verdict::kNew;
    stored = decision.outcome;
  } else {
    const auto holder = MakeRoom(state_.accounts.Find(request.account), 1, Part::kImported);
    if (!holder) {
      return RejectReason::REQUEST_TABLE_FULL;
    }
    is_new = true;
    stored = Remember(request, hash, FindInTable(request, hash).vacancy, *holder);
  }
  // If this cluster only turned the request away during the migration, the real outcome wins.
  if (stored != nullptr && (is_new || IsUndecided(*stored))) {
    *stored = outcome;
    if (const RequestResult* const result = FindInTable(request, hash).result) {
      table_.NotePosition(*result, outcome.log_position);
    }
  }
  return RejectReason::NONE;
}

}  // namespace lockstep
