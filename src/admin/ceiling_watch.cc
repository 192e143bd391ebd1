#include "admin/ceiling_watch.h"

#include <cstdint>
#include <mutex>
#include <utility>

#include "base/limits.h"
#include "gateway/api/engine_queries.h"
#include "lockstep_sbe/TimelineRowKind.h"
#include "protocol/timeline/timeline.h"

namespace lockstep {

void CeilingWatch::Check(bool is_watched) {
  if (!is_watched) {
    Publish({});
  } else if (!awaits_page_) {
    this_pass_.clear();
    ReadPage(0);
  }
}

CeilingWatch::Ratios CeilingWatch::ratios() const {
  const std::lock_guard lock(mutex_);
  return ratios_;
}

void CeilingWatch::ReadPage(std::uint64_t place) {
  awaits_page_ = queries_.QueryTimeline(place, clock_.WallNs(),
                                        [this](const QueryResponse& page) { OnPage(page); });
}

// The facts come sorted by kind, and the assets are among the first.
void CeilingWatch::OnPage(const QueryResponse& page) {
  constexpr double kMinRatio = 0.001;
  awaits_page_ = false;
  bool has_more = page.more;
  for (const TimelineFact& fact : page.timeline.facts) {
    const double ratio = static_cast<double>(fact.amount) / static_cast<double>(limits::kMaxAmount);
    if (fact.kind == sbe::TimelineRowKind::ASSET && ratio >= kMinRatio) {
      this_pass_.emplace(fact.name.view(), ratio);
    }
    has_more = has_more && fact.kind <= sbe::TimelineRowKind::ASSET;
  }
  if (has_more) {
    ReadPage(page.timeline.place);
  } else {
    Publish(std::exchange(this_pass_, {}));
  }
}

void CeilingWatch::Publish(Ratios ratios) {
  const std::lock_guard lock(mutex_);
  ratios_ = std::move(ratios);
}

}  // namespace lockstep
