#include "gateway/shares/reserve_use.h"

#include <utility>

#include "base/time_units.h"
#include "gateway/shares/demand.h"
#include "protocol/commands.h"
#include "protocol/entry.h"
#include "protocol/sessions.h"

namespace lockstep {

ReservePurpose ReservePurposeOf(std::span<const std::byte> command) {
  if (ReadMessageHeader(command).template_id == sbe::SessionStep::sbeTemplateId()) {
    const SessionStep step = DecodeSessionStep(command);
    if (step.kind != StepKind::EXECUTE || LaneOfCommand(command) != Lane::kUrgent) {
      return ReservePurpose::kSession;
    }
    command = step.payload;
  }
  if (AddsMargin(command)) {
    return ReservePurpose::kMargin;
  }
  return ClaimsToClose(command) ? ReservePurpose::kClose : ReservePurpose::kCancel;
}

bool ReserveUse::IsPaused(const DiskBudget& disk, std::int64_t now_ns) const {
  const std::scoped_lock lock(mutex_);
  return shortage_ == disk.shortage() && now_ns < paused_until_ns_;
}

void ReserveUse::Take(const DiskBudget& disk, std::int64_t now_ns) {
  if (!disk.is_at_reserve()) {
    return;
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
  } else {
    ++excess_waste_;
    paused_until_ns_ = now_ns + excess_waste_ * kNsPerSecond;
  }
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
