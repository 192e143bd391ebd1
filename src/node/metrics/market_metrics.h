// Market metrics: orders, trades and rejects by reason, from market data's counters, and the usage
// of the engine's pools.
#pragma once

#include "market_data/events_router.h"
#include "net/web/metrics.h"
#include "sequencer/state_machine_driver.h"

namespace lockstep {

// `router` must outlive `metrics`.
void AddMarketMetrics(Metrics& metrics, const EventsRouter& router);
// Adds the used and max size of each engine pool. `driver` must outlive `metrics`.
void AddPoolMetrics(Metrics& metrics, const StateMachineDriver& driver);

}  // namespace lockstep
