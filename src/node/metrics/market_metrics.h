// Metrics of the market: orders, trades, and rejects by reason, from the counts of market data; and
// how full the exchange is.
#pragma once

#include "market_data/events_router.h"
#include "net/web/metrics.h"
#include "sequencer/state_machine_driver.h"

namespace lockstep {

// `router` must outlive `metrics`.
void AddMarketMetrics(Metrics& metrics, const EventsRouter& router);
// For each pool of the engine, the number of its objects and the maximum. `driver` must outlive
// `metrics`.
void AddPoolMetrics(Metrics& metrics, const StateMachineDriver& driver);

}  // namespace lockstep
