// Whether a command is executed or was executed before: step 3 of §3 in docs/matching.md.
#include "engine/engine_core.h"
#include "engine/memory/hash.h"

namespace lockstep {

void MatchingEngine::Impl::ForgetRequests(std::size_t limit) {
  static_cast<void>(requests_.MakeRoom(now_ns_, limit, SizeOf(Pool::kRequests)));
  counted_.ForgetSilent(second_, limit);
}

RequestOutcome* MatchingEngine::Impl::AnswerAgain(RequestOutcome& first,
                                                  std::span<const std::byte> command) {
  if (first.template_id != context_.template_id) {
    RejectCommand(RejectReason::REQUEST_ID_REUSED, command);
    return nullptr;
  }
  if (IsUndecided(first)) {
    return &first;
  }
  NameSymbol(command);
  events_.WriteRequestReplayed(SymbolSequence(), first);
  return nullptr;
}

RequestOutcome* MatchingEngine::Impl::Remember(std::uint32_t hash, std::uint32_t vacancy,
                                               RequestPlaces::Holder holder) {
  RequestResult& result = requests_.Remember(hash, vacancy, now_ns_, holder);
  result.request_id_high = context_.request_id_high;
  result.request_id_low = context_.request_id_low;
  result.account = context_.account;
  return &result.outcome;
}

// ---- rules 0 ----

RequestOutcome* MatchingEngine::Impl::AdmitByTable(std::uint32_t hash,
                                                   std::span<const std::byte> command) {
  const bool has_room = requests_.MakeRoom(now_ns_, kForgetPerCommand, SizeOf(Pool::kRequests));
  const auto [known, vacancy] = requests_.Find(hash, context_.account, context_.request_id_high,
                                               context_.request_id_low, now_ns_);
  if (known != nullptr) {
    return AnswerAgain(known->outcome, command);
  }
  if (!has_room) {
    RejectCommand(RejectReason::REQUEST_TABLE_FULL, command);
    return nullptr;
  }
  return Remember(hash, vacancy, RequestPlaces::kNobody);
}

// ---- since rules 1 ----

RequestPlaces::Holder MatchingEngine::Impl::HolderOfRequest() const {
  static_assert(RequestPlaces::kUnknownAccounts == 1);  // FindAccount returns 0 for them
  return FindAccount(context_.account) + 1;
}

RequestOutcome* MatchingEngine::Impl::AdmitUnusual(const Upcoming& upcoming,
                                                   SequencedRequests::Place series,
                                                   const SequencedRequests::Request& request,
                                                   std::span<const std::byte> command) {
  const bool is_alive = counted_.IsAlive(series, second_);
  const bool has_number = is_alive || IsSequenced();
  // Before its series began, a request may have been sent without the flag.
  const bool may_be_in_table = !is_alive || counted_.IsYoung(series);
  if (!may_be_in_table) {
    return AdmitByNumber(request, command);
  }
  const std::uint32_t hash =
      IsSequenced()
          ? RequestTable::HashOf(RequestPrefix(limits_.hash_seed, request.account, request.high),
                                 request.low)
          : upcoming.request_hash;
  const RequestPlaces::Holder holder = has_number ? RequestPlaces::kNobody : HolderOfRequest();
  bool has_room = true;
  if (!has_number) {
    ForgetRequests(kForgetPerCommand);
    has_room = HasRoom(holder, 1);
  }
  const auto [known, vacancy] =
      requests_.Find(hash, request.account, request.high, request.low, now_ns_);
  if (known != nullptr) {
    return AnswerAgain(known->outcome, command);
  }
  if (has_number) {
    return AdmitByNumber(request, command);
  }
  if (!has_room) {
    RejectCommand(RejectReason::REQUEST_TABLE_FULL, command);
    return nullptr;
  }
  return Remember(hash, vacancy, holder);
}

bool MatchingEngine::Impl::HasRoom(RequestPlaces::Holder holder, std::uint32_t places) {
  if (request_places_.HasRoom(holder, places, SizeOf(Pool::kRequests))) {
    return true;
  }
  requests_.ForgetExpired(now_ns_);
  counted_.ForgetSilent(second_, SIZE_MAX);
  return request_places_.HasRoom(holder, places, SizeOf(Pool::kRequests));
}

RequestOutcome* MatchingEngine::Impl::AdmitByNumber(const SequencedRequests::Request& request,
                                                    std::span<const std::byte> command) {
  using Verdict = SequencedRequests::Verdict;
  const SequencedRequests::Room room{.holder = HolderOfRequest(), .size = SizeOf(Pool::kRequests)};
  const bool is_young = requests_.size() != 0;
  SequencedRequests::Answer response = counted_.Admit(request, room, is_young);
  if (response.verdict == Verdict::kFull && HasRoom(room.holder, SequencedRequests::kBlock)) {
    response = counted_.Admit(request, room, is_young);
  }
  switch (response.verdict) {
    case Verdict::kNew:
      return response.outcome;
    case Verdict::kDone:
      return AnswerAgain(*response.outcome, command);
    case Verdict::kTooOld:
      RejectCommand(RejectReason::REQUEST_ID_TOO_OLD, command);
      return nullptr;
    case Verdict::kFull:
      RejectCommand(RejectReason::REQUEST_TABLE_FULL, command);
      return nullptr;
  }
  return nullptr;
}

}  // namespace lockstep
