// The metrics of the HTTP and WebSocket port, and of the certificates that the process depends on.
#pragma once

#include "net/web/metrics.h"
#include "net/web/web_counters.h"

namespace lockstep {

// The counters must outlive the last scrape of the metrics.
void AddWebMetrics(Metrics& metrics, const WebCounters& web);

}  // namespace lockstep
