// The binary gateway's per-client limits. Each one keeps a broken or hostile client from harming
// the others.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>

#include "base/limits.h"
#include "protocol/frame.h"

namespace lockstep {

// The loop serves its sockets after this many ring events, so that a burst cannot starve them.
inline constexpr std::size_t kMaxEventsPerPoll = 1'024;
// The unsent output of all connections of one binary or FIX loop (ConnectionTable::ShedBacklog).
inline constexpr std::size_t kMaxLoopBacklogBytes = std::size_t{1} << 30U;
// How often a gateway checks its timeouts. They are all longer, and idle wake-ups cost CPU.
inline constexpr std::chrono::milliseconds kGatewayTick{50};
// How often a loop reads the event ring while no client waits for events.
inline constexpr std::chrono::milliseconds kGatewayDoze{10};

struct GatewayLimits {
  // ---- connections ----
  // These two bound file descriptors and session memory, and keep one client from taking all slots.
  // IPv6 addresses are counted by /64.
  std::size_t max_connections = 1'024;
  std::size_t max_connections_per_address = 256;

  // ---- time, in ns of the monotonic clock ----
  // From connect to LogonAck. Limits how long a half-open or silent peer holds a connection.
  std::int64_t logon_timeout_ns = 5'000'000'000;
  // The server sends a Heartbeat after this long without any other message.
  std::int64_t heartbeat_interval_ns = 5'000'000'000;
  // The peer is considered dead after this long without a complete message; partial messages do not
  // count. Three heartbeat intervals let a stalled peer miss two heartbeats.
  std::int64_t idle_timeout_ns = 15'000'000'000;
  // How far Logon.timestampNs may be from the gateway's wall clock, in either direction.
  std::int64_t timestamp_window_ns = 5'000'000'000;
  // How long the peer may take to read the server's last message and close the connection.
  std::int64_t linger_ns = 1'000'000'000;

  // ---- bytes ----
  // Includes the frame header. No client message is larger than the largest command.
  std::size_t max_inbound_message_bytes = limits::kMaxCommandBytes + kFrameHeaderBytes;
  // The max backlog of a slow reader; above it the session ends with SLOW_CONSUMER. Large enough
  // for the order-by-order snapshot of a book with a million orders (32 bytes each).
  std::size_t max_outbound_bytes = std::size_t{48} << 20U;
  // A resend fills the queue up to this size and continues once the peer has read, so it never
  // reaches max_outbound_bytes.
  std::size_t resend_window_bytes = std::size_t{256} << 10U;
  // Total size of the private events stored for resend, across all accounts.
  std::size_t private_event_bytes = std::size_t{64} << 20U;

  // ---- counts ----
  // Messages per second per session; a burst may use a whole second's allowance. 0: no limit. The
  // default is high because each customer also has a share (shares/customer_limits.h).
  std::uint32_t max_messages_per_second = 1'000'000;
  // Outstanding commands and queries per session; bounds the memory that tracks them.
  std::size_t max_in_flight = 65'536;
  // (symbol, kind) pairs per session: enough for every kind of every symbol.
  std::size_t max_subscriptions = 1'024;

  // Whether TRADE suffices for a ChangeHolding that moves funds. REST always needs TRANSFER.
  bool trade_moves_funds = true;

  // Refuses Deposit and Withdraw, because only the admin API asks for a second operator.
  bool adjustments_need_admin_api = false;
  // Refuses every admin command that can move value, because it may need a second operator.
  bool separates_duties = false;
  bool allows_max_position_per_cluster = true;  // see CustomerLimits
};

static_assert(limits::kMaxCommandBytes + kFrameHeaderBytes <= limits::kMaxWireMessageBytes);

}  // namespace lockstep
