// The metrics of the HTTP and WebSocket port.
#pragma once

#include "net/web/metrics.h"
#include "net/web/web_counters.h"

namespace lockstep {

// The counters must outlive the last scrape of the metrics.
void AddWebMetrics(Metrics& metrics, const WebCounters& web);

}  // namespace lockstep
