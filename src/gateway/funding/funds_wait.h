// One command's wait for funds from the account's other clusters, over all its attempts.
//
// Threads: one gateway's loop.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>

#include "client/routing/partition_view.h"
#include "client/routing/shortfall_board.h"
#include "protocol/rules.h"

namespace lockstep {

// Whether commands may wait for funds at all. `partition` may be null.
[[nodiscard]] inline bool CanFetchFunds(const PartitionView* partition, std::uint32_t rules) {
  return partition != nullptr && rules >= kRulesOfFundedSessions &&
         partition->shortfalls().has_sources();
}

// Whether the engine may respond to the command with FundsMissing.
[[nodiscard]] bool MayLackFunds(std::span<const std::byte> command);

class FundsWait {
 public:
  using Progress = ShortfallBoard::Progress;
  using Search = ShortfallBoard::Search;

  // All times are the wall clock's.
  FundsWait(ShortfallBoard& board, std::int64_t now_ns, Search search = Search::kRecent)
      : board_(board), search_(search), until_ns_(now_ns + ShortfallBoard::kFetchTimeoutNs) {}

  // Asks for the shortfall of a FundsMissing event.
  void Ask(std::span<const std::byte> funds_missing, std::int64_t now_ns);
  // After kArrived, send the command again. It may still lack funds if other commands took them.
  [[nodiscard]] Progress Check(std::int64_t now_ns) const {
    return IsOverdue(now_ns) ? Progress::kFailed
                             : board_.ProgressOf(fetch_, now_ns, fresh_after_ns_);
  }
  [[nodiscard]] bool IsOverdue(std::int64_t now_ns) const { return now_ns >= until_ns_; }

 private:
  ShortfallBoard& board_;
  const Search search_;
  const std::int64_t until_ns_;
  std::int64_t fresh_after_ns_ = 0;
  std::uint64_t fetch_ = 0;
};

}  // namespace lockstep
