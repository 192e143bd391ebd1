// Bounds what one customer wastes of the disk's reserve.
//
// Only the engine knows whether a cancel finds its order. So every command counts as waste, and a
// cancelled order or a fill refunds one. The allowance does not refill over time. Beyond it, each
// wasted command adds a second to the pause between commands, which admits about 8,000 in a year.
//
// Threads: any. Times are monotonic.
#pragma once

#include <cstddef>
#include <cstdint>
#include <mutex>
#include <span>

#include "gateway/shares/disk_budget.h"

namespace lockstep {

// Each purpose is counted apart, so that waste on one leaves room for the others.
enum class ReservePurpose : std::uint8_t { kCancel, kClose, kMargin, kSession };
inline constexpr std::size_t kReservePurposeCount = 4;

// Requires a command that has passed the shape check.
[[nodiscard]] ReservePurpose ReservePurposeOf(std::span<const std::byte> command);

class ReserveUse {
 public:
  [[nodiscard]] bool IsPaused(const DiskBudget& disk, std::int64_t now_ns) const;
  // Counts a command, if the disk is at the reserve.
  void Take(const DiskBudget& disk, std::int64_t now_ns);
  void Refund();
  [[nodiscard]] bool IsOverdrawn(const DiskBudget& disk) const;

 private:
  mutable std::mutex mutex_;
  std::uint64_t shortage_ = 0;  // the DiskBudget::shortage that the counts belong to
  std::uint64_t allowed_waste_ = 0;
  std::int64_t excess_waste_ = 0;
  std::int64_t paused_until_ns_ = 0;
};

}  // namespace lockstep
