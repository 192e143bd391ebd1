#include "history/store/retention.h"

#include <algorithm>
#include <utility>

#include "history/store/stored_market.h"

namespace lockstep {
namespace {

// The list of open orders may be long, so it is rebuilt only this many times per retention period,
// but at least once an hour.
constexpr std::int64_t kSteps = 16;
constexpr std::int64_t kMaxStepNs = 3'600 * kNsPerSecond;

}  // namespace

Status Retention::Publish(std::int64_t now_ns, const OpenOrderIndex& open) {
  auto trades = FindNewestTrades(store_);
  if (!trades) {
    return trades.error();
  }
  store_.Keep({.since_ns = now_ns - keep_ns_,
               .open_orders = open.All(),
               .newest_trades = std::move(*trades)});
  next_ns_ = now_ns + std::min(keep_ns_ / kSteps, kMaxStepNs);
  return Status::Ok();
}

}  // namespace lockstep
