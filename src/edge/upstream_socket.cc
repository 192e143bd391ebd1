#include "edge/upstream_socket.h"

#include <cstdint>
#include <utility>

#include "base/clock.h"
#include "base/time_units.h"
#include "net/address.h"
#include "net/client/client_connection.h"
#include "net/client/websocket_client.h"

namespace lockstep {
namespace {

constexpr std::int64_t kSilenceNs = UpstreamSocket::kSilence.count() * kNsPerMs;
// Then the node is asked whether it is alive.
constexpr std::int64_t kPingAfterNs = kSilenceNs / 2;

}  // namespace

class UpstreamSocket::Connection final : public ClientConnection {
 public:
  Connection(Connector& connector, const std::string& authority, const std::string& path,
             const std::string& client, Events events)
      : ClientConnection(connector),
        websocket_(authority, path, WebSocketClient::Messages::kText,
                   client.empty() ? HttpHeaders() : HttpHeaders{{"X-Forwarded-For", client}}),
        events_(std::make_shared<const Events>(std::move(events))) {}

  void Start(const Address& server) {
    heard_ns_ = clock_.MonotonicNs();
    Begin(server);
    LookAfter(kPingAfterNs);
  }

  void SendText(std::string_view text) {
    websocket_.Send(text);
    Flush();
  }

  void Stop() {
    events_ = nullptr;
    Close();
  }

 private:
  void OnConnected() override {
    if (!websocket_.end().ok()) {
      return End();  // the path is malformed
    }
    heard_ns_ = clock_.MonotonicNs();
    Flush();
  }

  void OnReceived(std::string_view bytes) override {
    heard_ns_ = clock_.MonotonicNs();
    const auto events = events_;  // the owner may close this socket in each of them
    const bool was_open = websocket_.is_open();
    websocket_.Receive(bytes);
    if (!was_open && websocket_.is_open()) {
      events->opened();
    }
    while (is_open()) {
      if (const auto text = websocket_.Next()) {
        events->text(*text);
        continue;
      }
      Flush();
      if (!websocket_.end().ok()) {
        End();
      }
      return;
    }
  }

  void OnEnded() override {
    if (const auto events = std::exchange(events_, nullptr)) {
      events->ended();
    }
  }

  void End() {
    Close();
    OnEnded();
  }

  // Gives the socket what the WebSocket has to send.
  void Flush() {
    if (is_connected()) {
      Send(websocket_.unsent());
      websocket_.Sent(websocket_.unsent().size());
    }
  }

  void LookAfter(std::int64_t delay_ns) {
    loop().After(std::chrono::milliseconds(delay_ns / kNsPerMs + 1),
                 [self = std::static_pointer_cast<Connection>(shared_from_this())] {
                   if (self->is_open()) {
                     self->LookForSilence();
                   }
                 });
  }

  void LookForSilence() {
    const std::int64_t silent_ns = clock_.MonotonicNs() - heard_ns_;
    if (silent_ns >= kSilenceNs) {
      return End();
    }
    if (silent_ns < kPingAfterNs) {
      return LookAfter(kPingAfterNs - silent_ns);
    }
    if (websocket_.is_open()) {
      websocket_.Ping();
      Flush();
    }
    LookAfter(kSilenceNs - silent_ns);
  }

  const SystemClock clock_;
  WebSocketClient websocket_;
  std::shared_ptr<const Events> events_;  // null: closed
  std::int64_t heard_ns_ = 0;
};

UpstreamSocket::UpstreamSocket(Connector& connector, const std::string& address,
                               const std::string& path, const std::string& client, Events events) {
  // A map may contain an invalid address. No host has the empty name, so the socket ends.
  const Address server = ParseAddress(address).value_or(Address());
  connection_ = std::make_shared<Connection>(connector, server.HostAndPort(), path, client,
                                             std::move(events));
  connection_->Start(server);
}

void UpstreamSocket::Send(std::string_view text) { connection_->SendText(text); }
void UpstreamSocket::Close() { connection_->Stop(); }

}  // namespace lockstep
