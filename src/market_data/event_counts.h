// Counts what has happened in the market since the process began, for metrics.
//
// The router counts the events of an entry. At the end of the entry it adds them to the totals, or
// drops them if the entry was replayed.
// Threads: Count, Commit, Discard: the router's. The rest: any. Each number is correct, but they
// are not read at one moment.
#pragma once

#include <array>
#include <atomic>
#include <cstddef>
#include <cstdint>
#include <span>

namespace lockstep {

class EventCounts {
 public:
  enum class Kind : std::uint8_t {
    kAccepted,   // new orders that were not rejected
    kTrade,      // fills, each once
    kCanceled,   // orders
    kReplaced,   // amended or moved
    kExpired,    // orders that expired, or the rest of them
    kPrevented,  // orders changed by self-trade prevention
    kReplayedRequest,
    kRejected,
    kLiquidated,   // orders of liquidations that have paid their fee
    kTakenOver,    // holdings
    kDeleveraged,  // holdings
    kFeeLoss,      // fills on which the fee account has lost, in any asset
  };
  static constexpr std::size_t kKinds = 12;
  // Number of values of RejectReason. Values that this build does not know are counted as the last
  // one.
  static constexpr std::size_t kReasons = 96;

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

  std::int64_t maker_fee_ = 0;  // of the last fill; its taker's report follows
  std::uint32_t maker_fee_asset_ = 0;
  std::array<std::uint64_t, kKinds> pending_{};
  std::array<std::uint64_t, kReasons> pending_rejects_{};
  std::array<std::atomic<std::uint64_t>, kKinds> totals_{};
  std::array<std::atomic<std::uint64_t>, kReasons> rejects_{};
};

}  // namespace lockstep
