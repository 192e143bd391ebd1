// The metrics of the FIX gateway.
#pragma once

#include "gateway/fix/server/fix_server.h"
#include "net/web/metrics.h"

namespace lockstep {

// lockstep_fix_…, and lockstep_order_… with gateway="fix". The server must outlive the last scrape.
void AddFixMetrics(Metrics& metrics, const fix::Server& server, bool has_order_port);

}  // namespace lockstep
