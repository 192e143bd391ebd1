// The venues that the feeder can read: where each listens, and what to send it.
//
// Threads: any.
#pragma once

#include <string>
#include <string_view>

#include "base/status.h"
#include "net/address.h"
#include "services/feeder/venue_messages.h"

namespace lockstep {

// How to subscribe to a symbol's prices at a venue. In `request` and `ping`, $ stands for the Unix
// time in seconds.
struct Subscription {
  Venue venue = Venue::kBinance;
  std::string symbol;
  // Of the WebSocket. For KuCoin, of the REST request that returns the WebSocket's address.
  Address address;
  std::string path;
  std::string request;  // the first message to send; empty if the path is enough
  std::string second_request;
  std::string ping;  // empty if the venue sends heartbeats without being asked
};

// Reads VENUE:SYMBOL or VENUE:SYMBOL@ADDRESS, with the venue's own symbol name.
// kInvalidArgument describes the problem and lists the venues.
[[nodiscard]] Result<Subscription> ParseSubscription(std::string_view source);

}  // namespace lockstep
