// The FIX gateway's metrics since startup, for both ports. Its loops write, any thread reads.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <string_view>

#include "base/counter.h"
#include "gateway/gateway_counters.h"

namespace lockstep::fix {

enum class LogonFailure : std::uint8_t {
  kMalformed,
  kCredentials,
  kClock,
  kReplayed,
  kPermission,
  kTimeout,
  kAlreadyConnected,
  kNeedsReset,
  kUnavailable,  // a limit, an unknown account, or rules without durable sessions
};
inline constexpr std::array<std::string_view, 9> kLogonFailureNames = {
    "malformed", "credentials",       "clock",       "replayed",   "permission",
    "timeout",   "already_connected", "needs_reset", "unavailable"};
static_assert(kLogonFailureNames.size() ==
              static_cast<std::size_t>(LogonFailure::kUnavailable) + 1);

// Sessions count messages_refused, heartbeat_timeouts, private_events_sent and the resends.
struct Counters : GatewayCounters {
  std::array<Counter, kLogonFailureNames.size()> logons_refused{};
  Counter messages_received{0};
  Counter resends{0};  // ResendRequests served
  Counter messages_resent{0};
  Counter resends_failed{0};        // history could not supply a message
  Counter order_port_listening{0};  // a gauge
};

}  // namespace lockstep::fix
