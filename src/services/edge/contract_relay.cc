#include "services/edge/contract_relay.h"

#include <cstdint>
#include <string>
#include <string_view>

#include "gateway/streams/server_shutdown.h"
#include "gateway/streams/stream_path.h"
#include "gateway/streams/stream_request.h"

namespace lockstep {
namespace {

class RelayedContractSession final : public WebSocketSession {
 public:
  RelayedContractSession(const ClusterSocket::Dependencies& deps, const std::string& cluster,
                         const HttpRequest& request, WebSocketChannel& channel)
      : upstream_loop_(deps.upstream.loop()),
        is_api_(request.path().starts_with("/ws-fapi")),
        is_combined_(ParseStreamPath(request.path(), request.query()).combined),
        microseconds_(ParseStreamPath("/ws", request.query()).microseconds),
        client_(std::make_shared<WebSocketChannel*>(&channel)) {
    ClusterSocket::Events events;
    events.text = [client = client_](const std::string& text) {
      if (*client != nullptr) {
        (*client)->SendText(text);
      }
    };
    events.refused = [client = client_](const std::string& body) {
      if (WebSocketChannel* const refused = std::exchange(*client, nullptr)) {
        if (body.ends_with('}')) {
          refused->SendText(R"({"error":)" + body + R"(,"id":null})");
        }
        refused->Close(kCloseInvalidListenKey, "the exchange has rejected this URL");
      }
    };
    events.ended = [client = client_](bool /*was_open*/) {
      if (*client != nullptr) {
        (*client)->Close(kCloseServiceRestart,
                         "the futures cluster is not serving this connection");
      }
    };
    socket_ = std::make_shared<ClusterSocket>(deps, cluster, TargetOf(request),
                                              std::string(channel.peer_address()),
                                              ClusterSocket::kConnectTimeoutNs, std::move(events));
    upstream_loop_.Post([socket = socket_] { socket->Connect(); });
  }
  ~RelayedContractSession() override { OnClosed(); }
  RelayedContractSession(const RelayedContractSession&) = delete;
  RelayedContractSession& operator=(const RelayedContractSession&) = delete;

  void OnText(std::string_view text, std::int64_t /*received_ns*/) override {
    upstream_loop_.Post([socket = socket_, sent = std::string(text)] { socket->Send(sent); });
  }
  [[nodiscard]] std::string ShutdownNotice(std::int64_t wall_ns) const override {
    return is_api_ ? ApiShutdownEvent(wall_ns, microseconds_)
                   : StreamShutdownEvent(wall_ns, is_combined_);
  }
  void OnClosed() override {
    if (std::exchange(*client_, nullptr) != nullptr) {
      upstream_loop_.Post([socket = socket_] { socket->Close(); });
    }
  }

 private:
  IoThread& upstream_loop_;
  const bool is_api_;
  const bool is_combined_;
  const bool microseconds_;  // on the WebSocket API
  // Points to null once the client has closed; events may still arrive after that.
  const std::shared_ptr<WebSocketChannel*> client_;
  std::shared_ptr<ClusterSocket> socket_;
};

}  // namespace

std::unique_ptr<WebSocketSession> ContractRelay::Open(const HttpRequest& request,
                                                      WebSocketChannel& channel) {
  const auto state = deps_.state();
  const PlacedSymbol* const contract = state == nullptr ? nullptr : state->AnyContract();
  if (contract == nullptr) {
    return nullptr;
  }
  return std::make_unique<RelayedContractSession>(deps_, contract->cluster, request, channel);
}

}  // namespace lockstep
