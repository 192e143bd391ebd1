// One connection's dialogue with a venue, as a state machine without I/O: what to send and when,
// and how recently the price was known to hold.
//
// Every venue reports each change of its best prices. If it responds to a ping and has reported no
// change, its last price still holds, so a calm market keeps a live price. A venue's gateway can
// also keep responding after its market data has stopped, so a price lasts only for kMaxUnchangedNs
// after the market's last change.
//
// Lifetime: the constructor's arguments outlive the session.
// Threads: not synchronised.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "base/clock.h"
#include "base/status.h"
#include "base/time_units.h"
#include "services/feeder/venue_activity.h"
#include "services/feeder/venue_messages.h"
#include "services/feeder/venue_price.h"
#include "services/feeder/venues.h"

namespace lockstep {

class VenueSession {
 public:
  // A price lives 10 s at the exchange, so a few pings may be slow before it expires.
  static constexpr std::int64_t kPingAfterNs = 2 * kNsPerSecond;
  // Bitget, Bybit and KuCoin expect pings on a busy connection too: KuCoin every 18 s.
  static constexpr std::int64_t kMaxPingIntervalNs = 10 * kNsPerSecond;
  static constexpr std::int64_t kMaxSilenceNs = 15 * kNsPerSecond;
  static constexpr std::int64_t kMaxUnchangedNs = 5 * kNsPerMinute;

  VenueSession(const Subscription& subscription, VenueActivity& activity, const Clock& clock);

  // Errors: see VenueReader::Read.
  [[nodiscard]] Status OnMessage(std::string_view text);
  // Returns the next message to send now, if any.
  [[nodiscard]] std::optional<std::string> NextRequest();
  // kUnavailable: the connection is silent or its market data has stopped, so open a new one.
  [[nodiscard]] Status CheckAlive() const;
  // kUnavailable says why there is no price.
  [[nodiscard]] const Result<VenuePrice>& price() const { return price_; }

 private:
  [[nodiscard]] std::string WithTime(std::string text) const;

  const Subscription& subscription_;
  VenueActivity& activity_;
  const Clock& clock_;
  VenueReader reader_;
  Result<VenuePrice> price_;
  std::int64_t changed_ns_ = 0;  // since 1970: when the price's book or trade appeared
  bool is_welcome_;
  int requests_sent_ = 0;
  // On the monotonic clock: the last message, price, price or heartbeat, and ping.
  std::int64_t message_ns_;
  std::int64_t price_ns_;
  std::int64_t confirmed_ns_;
  std::int64_t ping_ns_;
};

}  // namespace lockstep
