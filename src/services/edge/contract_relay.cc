#include "services/edge/contract_relay.h"

#include <cstdint>
#include <string>
#include <string_view>

#include "gateway/streams/stream_request.h"

namespace lockstep {
namespace {

class RelayedContractSession final : public WebSocketSession {
 public:
  RelayedContractSession(const ClusterSocket::Dependencies& deps, const std::string& cluster,
                         std::string path, WebSocketChannel& channel)
      : upstream_loop_(deps.upstream.loop()),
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
    socket_ = std::make_shared<ClusterSocket>(deps, cluster, std::move(path),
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
  void OnClosed() override {
    if (std::exchange(*client_, nullptr) != nullptr) {
      upstream_loop_.Post([socket = socket_] { socket->Close(); });
    }
  }

 private:
  IoThread& upstream_loop_;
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
  return std::make_unique<RelayedContractSession>(deps_, contract->cluster, TargetOf(request),
                                                  channel);
}

}  // namespace lockstep
