// The user data stream of perpetual contracts: /private/ws?listenKey=…, /private/ws/<key> and
// /private/stream?listenKey=…. A connection to /private/stream without a key names it by SUBSCRIBE.
//
// A listenKey is the API key itself. Binance gives one to everybody who knows the API key, so it protects
// no more there. But every node knows this one, also after a restart, so a client that connects again
// after a change of leader finds its stream. It is valid as long as the API key. Every node serves it,
// because every node has the events.
//
// Threads: the trading loop.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <set>
#include <string_view>

#include "gateway/api/authorization.h"
#include "gateway/binance/common/user_streams.h"
#include "gateway/rate_limit/address_guard.h"
#include "net/web_handler.h"

namespace lockstep {

class ListenKeyStreams final : public WebSocketHandler {
 public:
  // All outlive this object.
  ListenKeyStreams(const Authorization& authorization, AddressGuard& guard, UserStreams& streams)
      : authorization_(authorization), guard_(guard), streams_(streams) {}

  // 400 with -1125 for a key that is not valid.
  [[nodiscard]] std::optional<HttpReply> Refuse(const HttpRequest& request) override;
  [[nodiscard]] std::unique_ptr<WebSocketSession> Open(const HttpRequest& request,
                                                       WebSocketChannel& channel) override;

  // Ends the streams of keys that are no longer valid. A few times a second.
  void OnTick();

 private:
  class Listener;

  // Null: the key is not valid.
  [[nodiscard]] std::optional<Identity> IdentityOf(std::string_view key, std::string_view address,
                                                   std::int64_t now_ns);

  const Authorization& authorization_;
  AddressGuard& guard_;
  UserStreams& streams_;
  std::set<Listener*> listeners_;
  std::uint64_t checked_generation_ = 0;
};

}  // namespace lockstep
