#include "engine/dedup/deduplicator.h"

#include "protocol/request_window.h"

namespace lockstep {
namespace {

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

Deduplicator::Verdict Repeated(const CommandContext& command, RequestOutcome& first) {
  return first.template_id != command.template_id
             ? Rejected(RejectReason::REQUEST_ID_REUSED)
             : Deduplicator::Verdict{&first, IsUndecided(first), RejectReason::NONE};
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

RequestQuota::Holder Deduplicator::FindHolder(std::uint64_t account) const {
  static_assert(RequestQuota::kUnknownAccounts == 1);  // an unknown account has slot 0
  return state_.accounts.Find(account) + 1;
}

bool Deduplicator::MakeRoom(RequestQuota::Holder holder, std::uint32_t results) {
  const std::uint32_t capacity = state_.Capacity(Pool::kRequests);
  if (quota_.HasRoom(holder, results, capacity)) {
    return true;
  }
  table_.ForgetExpired(state_.clock.now_ns);
  sequenced_.ForgetIdle(state_.clock.second, SIZE_MAX);
  return quota_.HasRoom(holder, results, capacity);
}

RequestTable::Found Deduplicator::FindInTable(const CommandHeaderView& header,
                                              std::uint32_t hash) const {
  return table_.Find(hash, header.account, header.request_id_high, header.request_id_low,
                     state_.clock.now_ns);
}

RequestOutcome* Deduplicator::Remember(const CommandHeaderView& header, std::uint32_t hash,
                                       std::uint32_t vacancy, RequestQuota::Holder holder) {
  RequestResult& result = table_.Remember(hash, vacancy, state_.clock.now_ns, holder);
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
    return Repeated(command, known->outcome);
  }
  return has_room ? Accepted(Remember(command, hash, vacancy, RequestQuota::kNobody))
                  : Rejected(RejectReason::REQUEST_TABLE_FULL);
}

Deduplicator::Verdict Deduplicator::AdmitSlowly(const CommandContext& command, const Hashes& hashes,
                                                SequencedRequests::Place series) {
  const bool is_alive = sequenced_.IsAlive(series, state_.clock.second);
  // Before its series began, the client may have sent the same request without the flag.
  if (is_alive && !sequenced_.IsYoung(series)) {
    return AdmitSequenced(command, hashes.series);
  }
  const bool has_number = is_alive || IsSequenced(command);
  const std::uint32_t hash =
      IsSequenced(command)
          ? RequestTable::HashOf(RequestPrefix(state_.engine_limits().hash_seed, command.account,
                                               command.request_id_high),
                                 command.request_id_low)
          : hashes.request;
  const RequestQuota::Holder holder =
      has_number ? RequestQuota::kNobody : FindHolder(command.account);
  bool has_room = true;
  if (!has_number) {
    ForgetExpired(kForgetPerCommand);
    has_room = MakeRoom(holder, 1);
  }
  const auto [known, vacancy] = FindInTable(command, hash);
  if (known != nullptr) {
    return Repeated(command, known->outcome);
  }
  if (has_number) {
    return AdmitSequenced(command, hashes.series);
  }
  return has_room ? Accepted(Remember(command, hash, vacancy, holder))
                  : Rejected(RejectReason::REQUEST_TABLE_FULL);
}

SequencedRequests::Decision Deduplicator::AdmitToSeries(const SequencedRequests::Request& request,
                                                        bool is_young) {
  const SequencedRequests::Room room{.holder = FindHolder(request.account),
                                     .size = state_.Capacity(Pool::kRequests)};
  const SequencedRequests::Decision decision = sequenced_.Admit(request, room, is_young);
  return decision.verdict == SequencedRequests::Verdict::kFull &&
                 MakeRoom(room.holder, SequencedRequests::kBlock)
             ? sequenced_.Admit(request, room, is_young)
             : decision;
}

Deduplicator::Verdict Deduplicator::AdmitSequenced(const CommandContext& command,
                                                   std::uint32_t series_hash) {
  const auto [verdict, outcome] =
      AdmitToSeries(ToRequest(command, series_hash), table_.size() != 0);
  switch (verdict) {
    case SequencedRequests::Verdict::kNew:
      return Accepted(outcome);
    case SequencedRequests::Verdict::kDone:
      return Repeated(command, *outcome);
    case SequencedRequests::Verdict::kTooOld:
      return Rejected(RejectReason::REQUEST_ID_TOO_OLD);
    case SequencedRequests::Verdict::kFull:
      break;
  }
  return Rejected(RejectReason::REQUEST_TABLE_FULL);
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
    const SequencedRequests::Decision decision = AdmitToSeries(numbered, true);
    if (decision.verdict == SequencedRequests::Verdict::kFull) {
      return RejectReason::REQUEST_TABLE_FULL;
    }
    is_new = decision.verdict == SequencedRequests::Verdict::kNew;
    stored = decision.outcome;
  } else {
    const RequestQuota::Holder holder = FindHolder(request.account);
    if (!MakeRoom(holder, 1)) {
      return RejectReason::REQUEST_TABLE_FULL;
    }
    is_new = true;
    stored = Remember(request, hash, FindInTable(request, hash).vacancy, holder);
  }
  // If this cluster only turned the request away during the migration, the real outcome wins.
  if (stored != nullptr && (is_new || IsUndecided(*stored))) {
    *stored = outcome;
  }
  return RejectReason::NONE;
}

}  // namespace lockstep
