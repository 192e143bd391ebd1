// The futures user data stream: /private/ws?listenKey=…, /private/ws/<key> and
// /private/stream?listenKey=…. A URL may have several keys, each followed by `events=A/B` to select
// its events. A client may also connect without a key, and send keys with SUBSCRIBE.
//
// Every node knows the listenKeys (auth/listen_keys.h) and has the events, so a client finds its
// stream on any node. An API key also serves as a listenKey, because clients of earlier releases
// hold one as such.
//
// Threads: the trading loop.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <set>
#include <string_view>

#include "auth/listen_keys.h"
#include "gateway/api/authorization.h"
#include "gateway/binance/common/gateway_state.h"
#include "gateway/binance/common/user_streams.h"
#include "gateway/rate_limit/address_guard.h"
#include "net/web_handler.h"

namespace lockstep {

inline constexpr std::string_view kNoSuchListenKey = "This listenKey does not exist.";

class ListenKeyStreams final : public WebSocketHandler {
 public:
  // All arguments must outlive this object.
  ListenKeyStreams(const GatewayState& state, const Authorization& authorization, ListenKeys& keys,
                   AddressGuard& guard, UserStreams& streams)
      : state_(state),
        authorization_(authorization),
        keys_(keys),
        guard_(guard),
        streams_(streams) {}

  // Returns 400 with -1125 for an invalid key, and with -1130 for an unknown event or a market stream.
  [[nodiscard]] std::optional<HttpReply> Refuse(const HttpRequest& request) override;
  [[nodiscard]] std::unique_ptr<WebSocketSession> Open(const HttpRequest& request,
                                                       WebSocketChannel& channel) override;

  // Ends the streams of expired, closed and revoked keys. Call a few times a second.
  void OnTick();

 private:
  class Listener;

  // Empty if the key is invalid.
  [[nodiscard]] std::optional<Identity> IdentityOf(std::string_view key, std::string_view address,
                                                   std::int64_t now_ns);

  const GatewayState& state_;
  const Authorization& authorization_;
  ListenKeys& keys_;
  AddressGuard& guard_;
  UserStreams& streams_;
  std::set<Listener*> listeners_;
  std::uint64_t checked_generation_ = 0;
  std::int64_t checked_second_ = 0;
};

}  // namespace lockstep
