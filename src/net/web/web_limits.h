// The resource limits of the HTTP and WebSocket port. Each one stops a broken or hostile peer from
// starving the others.
#pragma once

#include <cstddef>
#include <cstdint>

namespace lockstep {

inline constexpr std::int64_t kDefaultIdleTimeoutSeconds = 75;
inline constexpr std::int64_t kMaxIdleTimeoutSeconds = 86'400;

struct WebLimits {
  // ---- connections ----
  // Enough for 100,000 subscribers and some REST clients. WebServer lowers it to fit the process's
  // file descriptor limit.
  std::size_t max_connections = 105'000;
  // A flood needs more than a hundred addresses to take all slots. Trusted proxies are exempt. Clients
  // behind any other proxy share its address, so this limit is configurable.
  std::size_t max_connections_per_address = 1'000;
  // This many connections over either limit are still accepted, and the newest evicts the oldest.
  // They can reach /healthz, /leaderz and /metrics, and get 503 elsewhere. A health check sends its
  // request within one round trip, so a flood cannot block it.
  std::size_t reserved_connections = 32;

  // ---- time, in ns of the monotonic clock ----
  // The time from a request's first byte (or from connect) to its last. More bytes do not extend
  // it, so slow senders cannot hold a connection.
  std::int64_t request_timeout_ns = 10'000'000'000;
  // The time between two requests. It exceeds the 60 s after which common clients and proxies close
  // idle connections, so that a request never races with this server's close.
  std::int64_t idle_timeout_ns = kDefaultIdleTimeoutSeconds * 1'000'000'000;
  // A handler that has not responded after this time is considered broken.
  std::int64_t response_timeout_ns = 60'000'000'000;
  // The connection is closed if the peer accepts no response bytes for this long.
  std::int64_t write_timeout_ns = 10'000'000'000;
  // The time for the peer to read the last response and close. Closing immediately would reset the
  // connection, and the peer would lose the response.
  std::int64_t linger_ns = 1'000'000'000;
  // Like Binance: ping every 20 s, and disconnect after 60 s without a pong or after 24 hours.
  std::int64_t ping_interval_ns = 20'000'000'000;
  std::int64_t pong_timeout_ns = 60'000'000'000;
  std::int64_t websocket_lifetime_ns = 86'400'000'000'000;
  // How often the deadlines are checked.
  std::int64_t tick_ns = 100'000'000;

  // ---- bytes ----
  std::uint32_t max_header_bytes = 16U << 10U;
  // A cancelReplace with all parameters is smaller than 1 KiB.
  std::size_t max_body_bytes = std::size_t{64} << 10U;
  // One WebSocket message, with all its fragments. A SUBSCRIBE for 1,024 streams is about 32 KiB.
  std::size_t max_message_bytes = std::size_t{64} << 10U;
  // The total of buffered requests and messages on one loop. Every connection may
  // hold 2 KiB, so only slow senders of large requests hit this limit. Without it, 100,000
  // connections could hold 8 GB.
  std::size_t max_held_bytes = std::size_t{64} << 20U;
  // The send backlog of one WebSocket. A slow consumer that exceeds it is closed (1008).
  std::size_t max_outbound_bytes = std::size_t{8} << 20U;
  // The send backlog of all WebSockets on one loop. Above it, any WebSocket with more than
  // fair_outbound_bytes queued is closed on its next message. The unsent HTTP responses of a
  // loop have a limit of the same size (ConnectionTable::ShedBacklog).
  std::size_t max_total_outbound_bytes = std::size_t{256} << 20U;
  std::size_t fair_outbound_bytes = std::size_t{128} << 10U;

  // ---- counts ----
  // The rate and burst limit for frames of any kind from one WebSocket. It exceeds a route's
  // message limit, because a message may have several fragments. No other limit covers empty
  // fragments.
  std::uint32_t max_frames_per_second = 2'000;
};

}  // namespace lockstep
