#include "gateway/offsite/offsite_rule.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <utility>

#include "base/continuity_guards.h"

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
        copy.matched = *is_own ? copy.reported : CopyEnd();
      }
    }
    newest = std::ranges::max(newest, copy.matched, {}, &CopyEnd::position);
  }
  return is_ahead || HasFork() ? CopyEnd() : newest;
}

bool OffsiteRule::HasFork() const { return std::ranges::any_of(copies_, &Copy::has_forked); }

}  // namespace lockstep
