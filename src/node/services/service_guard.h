// Limits and bans for a service whose port does not serve the Binance API.
//
// Threads: Refuse runs on the server's loop; any thread may read the metrics.
#pragma once

#include <optional>

#include "gateway/gateway_counters.h"
#include "gateway/rate_limit/address_guard.h"
#include "gateway/rate_limit/rate_limits.h"
#include "net/web/metrics.h"
#include "net/web_handler.h"

namespace lockstep {

class ServiceGuard {
 public:
  // For WebServices::refuse.
  [[nodiscard]] std::optional<HttpReply> Refuse(const HttpRequest& request) {
    return guard_.Refuse(request);
  }
  void AddMetrics(Metrics& metrics) const {
    metrics.AddCounter("lockstep_web_bans_total",
                       "Addresses banned because they continued after 429", {},
                       [this] { return static_cast<double>(banned_.load()); });
  }

 private:
  Counter banned_{0};
  RateLimits limits_{RateLimitSettings()};
  AddressGuard guard_{limits_, banned_};
};

}  // namespace lockstep
