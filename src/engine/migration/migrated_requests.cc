// The first results of requests, which go with a symbol to another cluster: docs/matching.md, "Moves
// of symbols".
#include <algorithm>

#include "engine/engine_core.h"
#include "lockstep_sbe/SymbolRole.h"

namespace lockstep {

RejectReason MatchingEngine::Impl::ImportAhead(std::span<const std::byte> command) {
  auto codec = Decode<sbe::ImportAhead>(command);
  const std::span<const std::byte> part = std::as_bytes(std::span(codec.part(), kSymbolPartBytes));
  const auto moved = PartAs<MigratedRequest>(part);
  const bool is_history = KindOfPart(part) == MigratedHistory::kKind;
  const bool is_request = KindOfPart(part) == MigratedRequest::kKind &&
                          (moved.request_id_high | moved.request_id_low) != 0;
  if (codec.symbol() == 0 || (!is_history && !is_request)) {
    return RejectReason::INVALID_DEFINITION;
  }
  const std::uint32_t slot = MoveOf(codec.symbol());
  if (slot == 0) {
    return RejectReason::EXCHANGE_FULL;
  }
  std::uint16_t refused = RejectReason::NONE;
  SymbolMove move = moves_[slot];
  if (is_request) {
    refused = RememberMoved(moved);
  } else if (move.role != sbe::SymbolRole::COMING || codec.copier() != move.copier) {
    refused = RejectReason::SYMBOL_MOVES;
  } else {
    events_.WriteHistoryPart(part);
    ++move.parts;
    moves_.Set(slot, move);
  }
  events_.WriteMoveReport(SymbolSequence(), moves_[slot], refused);
  return RejectReason::NONE;
}

RejectReason MatchingEngine::Impl::RememberMoved(const MigratedRequest& moved) {
  if (!MustMigrate(moved)) {
    return RejectReason::NONE;
  }
  const std::uint64_t prefix =
      RequestPrefix(limits_.hash_seed, moved.account, moved.request_id_high);
  const std::uint32_t hash = RequestTable::HashOf(prefix, moved.request_id_low);
  const SequencedRequests::Request request{.hash = SequencedRequests::HashOf(prefix),
                                           .second = second_,
                                           .account = moved.account,
                                           .high = moved.request_id_high,
                                           .low = moved.request_id_low};
  const RequestPlaces::Holder holder = FindAccount(moved.account) + 1;
  const auto find = [&] {
    return requests_.Find(hash, moved.account, moved.request_id_high, moved.request_id_low,
                          now_ns_);
  };
  const bool has_number =
      moved.is_sequenced != 0 || counted_.IsAlive(counted_.Find(request), second_);
  bool is_new = false;
  RequestOutcome* outcome = nullptr;
  if (const RequestTable::Found found = find(); found.result != nullptr) {
    outcome = &found.result->outcome;
  } else if (has_number) {
    using Verdict = SequencedRequests::Verdict;
    const SequencedRequests::Room room{.holder = holder, .size = SizeOf(Pool::kRequests)};
    SequencedRequests::Answer response = counted_.Admit(request, room, true);
    if (response.verdict == Verdict::kFull && HasRoom(holder, SequencedRequests::kBlock)) {
      response = counted_.Admit(request, room, true);
    }
    if (response.verdict == Verdict::kFull) {
      return RejectReason::REQUEST_TABLE_FULL;
    }
    is_new = response.verdict == Verdict::kNew;
    outcome = response.outcome;
  } else {
    if (!HasRoom(holder, 1)) {
      return RejectReason::REQUEST_TABLE_FULL;
    }
    RequestResult& result = requests_.Remember(hash, find().vacancy, now_ns_, holder);
    result.request_id_high = moved.request_id_high;
    result.request_id_low = moved.request_id_low;
    result.account = moved.account;
    is_new = true;
    outcome = &result.outcome;
  }
  // A request that was only refused here, because the symbol was moving, has its result elsewhere.
  if (outcome != nullptr && (is_new || IsUndecided(*outcome))) {
    *outcome = {.position = moved.position,
                .order_id = moved.order_id,
                .cumulative_lots = moved.cumulative_lots,
                .cumulative_quote = moved.cumulative_quote,
                .command_index = moved.command_index,
                .template_id = moved.template_id,
                .reason = moved.reason,
                .order_status = moved.order_status,
                .cancel_reason = moved.cancel_reason};
  }
  return RejectReason::NONE;
}

// First the counted requests, by the slot of their series, which it keeps while it is known. Then all
// others from the newest to the oldest, so that a row may come twice, but none is missed.
MatchingEngine::Impl::Answer MatchingEngine::Impl::QuerySymbolRequests(std::int64_t since,
                                                                       std::uint64_t after,
                                                                       std::uint32_t max_rows) {
  constexpr std::uint64_t kOthers = std::uint64_t{1} << 63U;
  Answer response;
  const auto write = [&](std::uint64_t place, const SequencedRequests::Request& id,
                         const RequestOutcome& outcome, bool is_sequenced) {
    events_.WriteSymbolPart(place, BytesOfPart(MigratedRequest{
                                       .kind = MigratedRequest::kKind,
                                       .is_sequenced = is_sequenced ? std::uint8_t{1} : std::uint8_t{0},
                                       .order_status = outcome.order_status,
                                       .cancel_reason = outcome.cancel_reason,
                                       .reason = outcome.reason,
                                       .template_id = outcome.template_id,
                                       .account = id.account,
                                       .request_id_high = id.high,
                                       .request_id_low = id.low,
                                       .position = outcome.position,
                                       .order_id = outcome.order_id,
                                       .cumulative_lots = outcome.cumulative_lots,
                                       .cumulative_quote = outcome.cumulative_quote,
                                       .command_index = outcome.command_index,
                                       .reserved = {}}));
    ++response.rows;
  };
  if (after < kOthers) {
    for (auto series = static_cast<std::uint32_t>(after); series < counted_.last(); ++series) {
      if (response.rows >= max_rows) {
        response.more = true;
        return response;
      }
      counted_.ForEachResult(
          series + 1, second_,
          [&](const SequencedRequests::Request& id, const RequestOutcome& outcome) {
            if (outcome.position > since) {
              write(series + 1, id, outcome, true);
            }
          });
    }
  }
  const auto is_wanted = [&](const RequestResult& result) {
    return result.outcome.position > since;
  };
  std::size_t newer = requests_.size();  // wanted results from the present one to the newest
  if (since != 0) {
    newer = 0;
    requests_.ForEach([&](const RequestResult& result) {
      newer += is_wanted(result) ? 1U : 0U;
      return true;
    });
  }
  const std::size_t read = std::min<std::size_t>(after < kOthers ? 0 : after - kOthers, newer);
  const std::size_t count = std::min<std::size_t>(newer - read, max_rows);
  response.more = read + count < newer;
  const std::size_t skipped = since == 0 ? newer - read - count : 0;
  newer -= skipped;
  requests_.ForEach(
      [&](const RequestResult& result) {
        if (!is_wanted(result)) {
          return true;
        }
        const std::size_t place = newer--;
        if (place > read && place <= read + count) {
          write(kOthers + read + count,
                {.hash = 0,
                 .second = 0,
                 .account = result.account,
                 .high = result.request_id_high,
                 .low = result.request_id_low},
                result.outcome, false);
        }
        return newer > read;
      },
      skipped);
  return response;
}

}  // namespace lockstep
