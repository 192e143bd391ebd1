// The WebSocket API (/ws-api/v3, and /ws-fapi/v1 for perpetual contracts): requests, answers and user data streams on one socket.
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
  WebSocketApi(ApiCore& core, UserStreams& streams, const CommandsInFlight& in_flight)
      : core_(core), streams_(streams), in_flight_(in_flight) {}

  // Options in the address: timeUnit=MICROSECOND, returnRateLimits=false.
  [[nodiscard]] std::unique_ptr<WebSocketSession> Open(const HttpRequest& request,
                                                       WebSocketChannel& channel) override;

  // 401 for an invalid token. 503 at a node that takes no commands: a handshake does not follow
  // redirects, but its client reconnects.
  [[nodiscard]] std::optional<HttpReply> Refuse(const HttpRequest& request) override;

  // Ends the streams of keys that are no longer valid, and sessions as below. A few times a second.
  void OnTick();

  // Ends the sessions that were opened in a tenure that is over (close code 1012), each as soon as
  // all of its requests are answered. Their clients then reconnect to a node that leads.
  void EndSessionsNotLed();

 private:
  friend class WebSocketApiSession;

  ApiCore& core_;
  UserStreams& streams_;
  const CommandsInFlight& in_flight_;
  std::set<WebSocketApiSession*> sessions_;
  std::uint64_t checked_generation_ = 0;
};

}  // namespace lockstep
