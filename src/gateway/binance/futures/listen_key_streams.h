// The futures user data stream: /private/ws?listenKey=…, /private/ws/<key> and
// /private/stream?listenKey=…. A URL may have several keys, each followed by `events=A/B` to select
// its events. A client may also connect without a key, and send keys with SUBSCRIBE.
//
// The listenKey is the API key itself, and is valid for as long as that key. That is as safe as
// Binance, which issues a listenKey to anyone who knows the API key. Every node knows the key, even
// after a restart, and every node has the events. So a client that reconnects after a leader change
// finds its stream on any node.
//
// Threads: the trading loop.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <set>
#include <string_view>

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
  ListenKeyStreams(const GatewayState& state, const Authorization& authorization,
                   AddressGuard& guard, UserStreams& streams)
      : state_(state), authorization_(authorization), guard_(guard), streams_(streams) {}

  // Returns 400 with -1125 for an invalid key, and with -1130 for an unknown event or a market stream.
  [[nodiscard]] std::optional<HttpReply> Refuse(const HttpRequest& request) override;
  [[nodiscard]] std::unique_ptr<WebSocketSession> Open(const HttpRequest& request,
                                                       WebSocketChannel& channel) override;

  // Closes the streams of revoked keys. Call a few times a second.
  void OnTick();

 private:
  class Listener;

  // Empty if the key is invalid.
  [[nodiscard]] std::optional<Identity> IdentityOf(std::string_view key, std::string_view address,
                                                   std::int64_t now_ns);

  const GatewayState& state_;
  const Authorization& authorization_;
  AddressGuard& guard_;
  UserStreams& streams_;
  std::set<Listener*> listeners_;
  std::uint64_t checked_generation_ = 0;
};

}  // namespace lockstep
