// Follows a symbol's price at a venue, and reconnects after any error.
//
// Venues ban addresses that reconnect too often. The pause therefore doubles from 1 s to 1 minute,
// with jitter, until a connection has lasted a minute. It is never shorter than Retry-After.
//
// Lifetime: `clock` outlives the source. The destructor waits for a connection attempt to end.
// Threads: reads on its own thread, so that a slow exchange delays no ping.
#pragma once

#include <mutex>
#include <stop_token>
#include <thread>

#include "base/clock.h"
#include "base/status.h"
#include "services/feeder/price_source.h"
#include "services/feeder/venue_activity.h"
#include "services/feeder/venue_price.h"
#include "services/feeder/venue_socket.h"
#include "services/feeder/venues.h"

namespace lockstep {

class VenueSource final : public PriceSource {
 public:
  VenueSource(Subscription subscription, const Clock& clock);

  [[nodiscard]] Result<VenuePrice> Current() override;

 private:
  void Run(const std::stop_token& stop);
  // Returns why the connection ended; Ok after a stop request.
  [[nodiscard]] Status Follow(VenueSocket& socket, const std::stop_token& stop);
  void Publish(const Result<VenuePrice>& price);

  const Subscription subscription_;
  const Clock& clock_;
  VenueActivity activity_;  // only the connection's thread uses it
  std::mutex mutex_;
  Result<VenuePrice> price_;  // guarded by mutex_
  std::jthread thread_;       // last, so that it stops before the other members are destroyed
};

}  // namespace lockstep
