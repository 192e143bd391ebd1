#include "gateway/shares/reserve_use.h"

#include <utility>

#include "base/time_units.h"

namespace lockstep {

bool ReserveUse::Take(const DiskBudget& disk, std::int64_t now_ns) {
  if (!disk.is_at_reserve()) {
    return true;
  }
  const std::scoped_lock lock(mutex_);
  if (const std::uint64_t shortage = disk.shortage();
      std::exchange(shortage_, shortage) != shortage) {
    allowed_waste_ = 0;
    excess_waste_ = 0;
    paused_until_ns_ = 0;
  }
  if (allowed_waste_ < disk.WasteAllowance()) {
    ++allowed_waste_;
    return true;
  }
  if (now_ns < paused_until_ns_) {
    return false;
  }
  ++excess_waste_;
  paused_until_ns_ = now_ns + excess_waste_ * kNsPerSecond;
  return true;
}

void ReserveUse::Refund() {
  const std::scoped_lock lock(mutex_);
  paused_until_ns_ = 0;
  if (excess_waste_ > 0) {
    --excess_waste_;
  } else if (allowed_waste_ > 0) {
    --allowed_waste_;
  }
}

bool ReserveUse::IsOverdrawn(const DiskBudget& disk) const {
  const std::scoped_lock lock(mutex_);
  return shortage_ == disk.shortage() && excess_waste_ > 0;
}

}  // namespace lockstep
