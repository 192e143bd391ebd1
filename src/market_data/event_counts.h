// Counts market events since startup, for metrics.
//
// The router counts the events of each log entry. At the end of the entry it adds the counts to the
// totals, or drops them if the entry was replayed.
// Threads: Count, Commit and Discard run on the router thread, the getters on any thread. The
// counters are not read atomically as a group.
#pragma once

#include <array>
#include <atomic>
#include <cstddef>
#include <cstdint>
#include <span>

#include "protocol/last_values.h"

namespace lockstep {

class EventCounts {
 public:
  enum class Kind : std::uint8_t {
    kAccepted,   // new orders that were not rejected
    kTrade,      // trades, counted once for both sides
    kCanceled,   // orders
    kReplaced,   // orders amended or repriced
    kExpired,    // orders that expired, fully or in part
    kPrevented,  // orders changed by self-trade prevention
    kReplayedRequest,
    kRejected,
    kLiquidated,   // liquidation orders that paid their fee
    kTakenOver,    // positions
    kDeleveraged,  // positions
    kFeeLoss,      // fills on which the fee account lost in any asset
  };
  static constexpr std::size_t kKinds = 12;
  // The RejectReason values, and one more for all values that this build does not know.
  static constexpr std::size_t kReasons = kLastRejectReason + 2;

  // Counts one event with its message header; ignores kinds that are not counted.
  void Count(std::uint16_t template_id, std::span<const std::byte> message);
  void Commit();
  void Discard();

  [[nodiscard]] std::uint64_t Of(Kind kind) const {
    return totals_[static_cast<std::size_t>(kind)].load(std::memory_order_relaxed);
  }
  [[nodiscard]] std::uint64_t RejectedBecause(std::size_t reason) const {
    return rejects_[reason].load(std::memory_order_relaxed);
  }

 private:
  void Add(Kind kind) { ++pending_[static_cast<std::size_t>(kind)]; }

  void CountFee(std::span<const std::byte> report);

  std::int64_t maker_fee_ = 0;  // the last maker fill's fee; the taker's report follows
  std::uint32_t maker_fee_asset_ = 0;
  std::array<std::uint64_t, kKinds> pending_{};
  std::array<std::uint64_t, kReasons> pending_rejects_{};
  std::array<std::atomic<std::uint64_t>, kKinds> totals_{};
  std::array<std::atomic<std::uint64_t>, kReasons> rejects_{};
};

}  // namespace lockstep
