// What the HTTP and WebSocket port grants its peers. Each bound exists so that no broken or hostile
// peer can take resources from the others.
#pragma once

#include <cstddef>
#include <cstdint>

namespace lockstep {

struct WebLimits {
  // ---- connections ----
  // Ten thousand subscribers and some REST clients. WebServer lowers it if the process may not open
  // as many files.
  std::size_t max_connections = 10'500;
  // To take all places, a flood needs more than ten addresses. The connections of a trusted proxy
  // count for no address. Clients behind any other proxy share its address, so this is a setting.
  std::size_t max_connections_per_address = 1'000;
  // So many connections past either bound are still accepted, and the newest replaces the oldest.
  // They get answers from /healthz, /leaderz and /metrics, and 503 from all other paths. A health
  // check sends its request within one round trip, so a flood cannot block it.
  std::size_t reserved_connections = 32;

  // ---- time, in ns of the monotonic clock ----
  // From the first byte of a request (or from connect) to its last. A further byte does not extend
  // it, so slow senders cannot hold a connection.
  std::int64_t request_timeout_ns = 10'000'000'000;
  // Between two requests. Common clients and proxies close idle connections after 60 s. This is
  // longer, so that a request never meets a connection that this server is closing.
  std::int64_t idle_timeout_ns = 75'000'000'000;
  // A handler that has not answered after this time is considered broken.
  std::int64_t response_timeout_ns = 60'000'000'000;
  // The connection is closed if the peer accepts no byte of an answer for this long.
  std::int64_t write_timeout_ns = 10'000'000'000;
  // The time for the peer to read the last answer and close. If this side closed at once, it would
  // reset the connection, and the peer would lose the answer.
  std::int64_t linger_ns = 1'000'000'000;
  // As at Binance: a ping every 20 s; closed after 60 s without a pong, and after a day.
  std::int64_t ping_interval_ns = 20'000'000'000;
  std::int64_t pong_timeout_ns = 60'000'000'000;
  std::int64_t websocket_life_ns = 86'400'000'000'000;
  // How often the deadlines are checked.
  std::int64_t tick_ns = 100'000'000;

  // ---- bytes ----
  std::uint32_t max_header_bytes = 16U << 10U;
  // A cancelReplace with all parameters is smaller than 1 KiB.
  std::size_t max_body_bytes = std::size_t{64} << 10U;
  // One WebSocket message, with all its fragments. A SUBSCRIBE of 1,024 streams has about 32 KiB.
  std::size_t max_message_bytes = std::size_t{64} << 10U;
  // Incomplete requests and messages of all connections of one loop. A request that arrives in one
  // segment is never stored, so only slow senders are closed for this. Without this bound, ten
  // thousand connections could hold 800 MB.
  std::size_t max_held_bytes = std::size_t{64} << 20U;
  // Queued for one WebSocket that reads too slowly. Past this bound it is closed (1008).
  std::size_t max_outbound_bytes = std::size_t{8} << 20U;
  // Queued for all WebSockets of one loop. Past this bound, each WebSocket with more than
  // fair_outbound_bytes is closed when it gets the next message.
  std::size_t max_outbound_bytes_in_all = std::size_t{256} << 20U;
  std::size_t fair_outbound_bytes = std::size_t{128} << 10U;

  // ---- counts ----
  // Frames of any kind from one WebSocket in a second, and also at once. It is more than the
  // messages that a route allows, because a message may have several fragments. No other bound
  // covers empty fragments.
  std::uint32_t max_frames_per_second = 2'000;
};

}  // namespace lockstep
