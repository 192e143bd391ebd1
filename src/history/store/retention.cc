#include "history/store/retention.h"

#include <algorithm>
#include <utility>

#include "history/store/kept_rows.h"
#include "history/store/stored_market.h"

namespace lockstep {
namespace {

// The list of open orders may be long, so it is rebuilt only this many times per retention period,
// but at least once an hour.
constexpr std::int64_t kSteps = 16;
constexpr std::int64_t kMaxStepNs = 3'600 * kNsPerSecond;

}  // namespace

Status Retention::Advance(std::int64_t now_ns, const OpenOrderIndex& open, bool has_sessions) {
  store_.KeepEventRows(now_ns - kEventRowKeepNs);
  if (has_sessions) {
    LOCKSTEP_RETURN_IF_ERROR(store_.RewriteFilesEvery(kEventRowKeepNs / kNsPerSecond));
  }
  return keep_ns_ == 0 || now_ns < next_ns_ ? Status::Ok() : Publish(now_ns, open);
}

Status Retention::Publish(std::int64_t now_ns, const OpenOrderIndex& open) {
  LOCKSTEP_ASSIGN_OR_RETURN(auto trades, FindNewestTrades(store_));
  store_.Keep({.since_ns = now_ns - keep_ns_,
               .open_orders = open.All(),
               .newest_trades = std::move(trades)});
  next_ns_ = now_ns + std::min(keep_ns_ / kSteps, kMaxStepNs);
  return store_.RemoveSegmentsBefore(now_ns - keep_ns_);
}

}  // namespace lockstep
