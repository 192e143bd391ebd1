// The WebSocket API (/ws-api/v3 for spot, /ws-fapi/v1 for futures): requests, responses and user
// data streams on one socket.
//
// Threads: the trading loop.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <set>

#include "gateway/binance/api_core.h"
#include "gateway/binance/common/user_streams.h"
#include "gateway/commands_in_flight.h"
#include "net/web_handler.h"

namespace lockstep {

class WebSocketApiSession;

class WebSocketApi final : public WebSocketHandler {
 public:
  WebSocketApi(ApiCore& core, UserStreams& streams, EngineQueries& queries,
               const CommandsInFlight& in_flight)
      : core_(core), streams_(streams), queries_(queries), in_flight_(in_flight) {}

  // Options in the URL: timeUnit=MICROSECOND, returnRateLimits=false.
  [[nodiscard]] std::unique_ptr<WebSocketSession> Open(const HttpRequest& request,
                                                       WebSocketChannel& channel) override;

  // Returns 401 for an invalid token. Returns 503 if this node accepts no commands, because clients
  // do not follow a handshake's redirect, but do reconnect.
  [[nodiscard]] std::optional<HttpReply> Refuse(const HttpRequest& request) override;

  // Closes stale sessions and the streams of revoked keys. Call a few times a second.
  void OnTick();

  // Closes the sessions of an earlier ingress epoch (close code 1012), each once it has no request
  // in flight. Their clients then reconnect to the leader.
  void CloseStaleSessions();

 private:
  friend class WebSocketApiSession;

  ApiCore& core_;
  UserStreams& streams_;
  EngineQueries& queries_;
  const CommandsInFlight& in_flight_;
  std::set<WebSocketApiSession*> sessions_;
  std::uint64_t checked_generation_ = 0;
};

}  // namespace lockstep
