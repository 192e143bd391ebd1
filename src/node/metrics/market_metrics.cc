#include "node/metrics/market_metrics.h"

#include <array>
#include <cstddef>

#include "base/ascii.h"
#include "base/time_units.h"
#include "engine/config/pool_sizes.h"
#include "lockstep_sbe/RejectReason.h"
#include "protocol/last_values.h"

namespace lockstep {
namespace {

struct CounterSpec {
  EventCounts::Kind kind;
  const char* name;
  const char* help;
};

constexpr std::array<CounterSpec, 11> kCounters = {{
    {EventCounts::Kind::kAccepted, "lockstep_orders_accepted_total", "New orders not rejected"},
    {EventCounts::Kind::kTrade, "lockstep_trades_total", "Fills, each counted once"},
    {EventCounts::Kind::kCanceled, "lockstep_orders_canceled_total", "Orders canceled"},
    {EventCounts::Kind::kReplaced, "lockstep_orders_replaced_total", "Orders amended or repriced"},
    {EventCounts::Kind::kExpired, "lockstep_orders_expired_total",
     "Orders expired by their time in force"},
    {EventCounts::Kind::kPrevented, "lockstep_orders_prevented_total",
     "Orders affected by self-trade prevention"},
    {EventCounts::Kind::kReplayedRequest, "lockstep_requests_replayed_total",
     "Duplicate requests that received their original response"},
    {EventCounts::Kind::kLiquidated, "lockstep_liquidations_total",
     "Liquidation orders that traded in the book and paid a fee"},
    {EventCounts::Kind::kTakenOver, "lockstep_holdings_taken_over_total",
     "Positions taken over by an insurance fund"},
    {EventCounts::Kind::kDeleveraged, "lockstep_holdings_deleveraged_total",
     "Positions auto-deleveraged against an insurance fund"},
    {EventCounts::Kind::kFeeLoss, "lockstep_fee_account_losses_total",
     "Fills on which the fee account paid more than it received, in any asset"},
}};

void AddContractMetrics(Metrics& metrics, const EventsRouter& router) {
  const auto read = [&router] { return router.contracts().Read(router.GetSummary().timestamp_ns); };
  metrics.AddGauge("lockstep_contracts", "Perpetual contracts that are not closed", {},
                   [read] { return static_cast<double>(read().contracts); });
  metrics.AddGauge("lockstep_contracts_stale",
                   "Contracts that are frozen, by a halt or by too few live feeds", {},
                   [read] { return static_cast<double>(read().stale); });
  metrics.AddGauge(
      "lockstep_contracts_behind",
      "Contracts that started the latest second with liquidations left over from the previous one",
      {}, [read] { return static_cast<double>(read().behind); });
  metrics.AddGauge("lockstep_lowest_fund_equity",
                   "Lowest equity of any insurance fund, in the settlement asset", {},
                   [read] { return static_cast<double>(read().lowest_fund_equity) / 1e8; });
  metrics.AddGauge("lockstep_fund_debt",
                   "Uncovered losses of the insurance funds, in the settlement asset", {},
                   [read] { return static_cast<double>(read().fund_debts) / 1e8; });
  metrics.AddGauge("lockstep_fund_position_ratio",
                   "The largest share of a contract's open interest that its insurance fund holds",
                   {}, [read] { return read().max_fund_share; });
}

}  // namespace

void AddMarketMetrics(Metrics& metrics, const EventsRouter& router) {
  AddContractMetrics(metrics, router);
  const EventCounts& counts = router.counts();
  for (const CounterSpec& counted : kCounters) {
    metrics.AddCounter(counted.name, counted.help, {}, [&counts, kind = counted.kind] {
      return static_cast<double>(counts.Of(kind));
    });
  }
  for (std::size_t reason = sbe::RejectReason::UNKNOWN_ACCOUNT; reason <= kLastRejectReason;
       ++reason) {
    const auto value = static_cast<sbe::RejectReason::Value>(reason);
    metrics.AddCounter("lockstep_rejects_total", "Commands that the engine rejected, by reason",
                       {{"reason", LowerCase(sbe::RejectReason::c_str(value))}}, [&counts, reason] {
                         return static_cast<double>(counts.RejectedBecause(reason));
                       });
  }
  metrics.AddCounter("lockstep_market_data_events_total", "Events read, including replayed ones",
                     {}, [&router] { return static_cast<double>(router.GetSummary().events); });
  metrics.AddGauge("lockstep_market_data_position", "Log position of the last entry published", {},
                   [&router] { return static_cast<double>(router.GetSummary().position); });
  metrics.AddGauge(
      "lockstep_engine_time_seconds", "Engine time of the last published entry, since 1970", {},
      [&router] { return static_cast<double>(router.GetSummary().timestamp_ns) / kNsPerSecond; });
}

void AddPoolMetrics(Metrics& metrics, const StateMachineDriver& driver) {
  const auto add = [&](std::size_t at, const char* name) {
    metrics.AddGauge("lockstep_engine_pool_used", "Number of objects in a pool of the engine",
                     {{"pool", name}},
                     [&driver, at] { return static_cast<double>(driver.pools()[at].used); });
    metrics.AddGauge("lockstep_engine_pool_size", "Maximum number of objects in the pool",
                     {{"pool", name}},
                     [&driver, at] { return static_cast<double>(driver.pools()[at].size); });
  };
  for (std::size_t pool = 0; pool < kPools; ++pool) {
    add(pool, kPoolNames[pool]);
  }
  add(kPools, "price_levels");
}

}  // namespace lockstep
