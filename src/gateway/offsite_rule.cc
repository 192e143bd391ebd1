#include "gateway/offsite_rule.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <utility>

#include "base/time_units.h"
#include "protocol/timeline/continuity_guards.h"

namespace lockstep {

void OffsiteRule::OnReport(OffsiteCopy copy, const CopyEnd& end) {
  if (end.position > 0) {
    copies_[static_cast<std::size_t>(copy)].reported = end;
  }
}

CopyEnd OffsiteRule::Confirmed(std::int64_t applied_position) {
  CopyEnd newest;
  bool is_ahead = false;
  for (Copy& copy : copies_) {
    if (!HasGuard(ContinuityGuard::kOffsiteFork)) {
      copy.matched = copy.reported;
    } else if (copy.reported.position > applied_position) {
      is_ahead = true;  // perhaps only for a moment, because the copy reads from another member
    } else if (std::exchange(copy.compared, copy.reported) != copy.reported) {
      if (const auto is_own = has_entry_(copy.reported)) {
        copy.has_forked = !*is_own;
        copy.forked_at = copy.reported;
        copy.matched = *is_own ? copy.reported : CopyEnd();
      }
    }
    newest = std::ranges::max(newest, copy.matched, {}, &CopyEnd::position);
  }
  return is_ahead || HasFork() ? CopyEnd() : newest;
}

bool OffsiteRule::HasFork() const { return std::ranges::any_of(copies_, &Copy::has_forked); }

CopyEnd OffsiteRule::LostEntry(const CopyEnd& own) const {
  // Within one log, a later entry is never this much older.
  constexpr std::int64_t kSkewNs = 5 * kNsPerSecond;
  for (const Copy& copy : copies_) {
    const CopyEnd& end = copy.reported;
    if ((copy.has_forked && end == copy.forked_at) ||
        (end.position > own.position && end.time_ns < own.time_ns - kSkewNs)) {
      return end;
    }
  }
  return {};
}

}  // namespace lockstep
