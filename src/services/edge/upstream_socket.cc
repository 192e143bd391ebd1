#include "services/edge/upstream_socket.h"

#include <cstddef>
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
// The socket pings the node after this much silence.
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
    last_received_ns_ = clock_.MonotonicNs();
    Begin(server);
    ScheduleSilenceCheck(kPingAfterNs);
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
    last_received_ns_ = clock_.MonotonicNs();
    Flush();
  }

  void OnReceived(std::string_view bytes) override {
    last_received_ns_ = clock_.MonotonicNs();
    const auto events = events_;  // the owner may close this socket in any callback
    const bool was_open = websocket_.is_open();
    websocket_.Receive(bytes);
    if (!was_open && events->refused) {
      ReadRefusal(bytes, *events);
    }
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

  // Reports the handshake's response once it is complete, if it blames the request.
  void ReadRefusal(std::string_view bytes, const Events& events) {
    constexpr std::string_view kEndOfHeader = "\r\n\r\n";
    if (websocket_.is_open()) {
      return;
    }
    response_.append(bytes);
    const std::size_t end = response_.find(kEndOfHeader);
    if (!websocket_.end().ok() && end != std::string::npos &&
        response_.starts_with("HTTP/1.1 400")) {
      events.refused(std::string_view(response_).substr(end + kEndOfHeader.size()));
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

  // Writes the WebSocket's pending output to the socket.
  void Flush() {
    if (is_connected()) {
      Send(websocket_.unsent());
      websocket_.Sent(websocket_.unsent().size());
    }
  }

  void ScheduleSilenceCheck(std::int64_t delay_ns) {
    loop().After(std::chrono::milliseconds(delay_ns / kNsPerMs + 1),
                 [self = std::static_pointer_cast<Connection>(shared_from_this())] {
                   if (self->is_open()) {
                     self->CheckSilence();
                   }
                 });
  }

  void CheckSilence() {
    const std::int64_t silent_ns = clock_.MonotonicNs() - last_received_ns_;
    if (silent_ns >= kSilenceNs) {
      return End();
    }
    if (silent_ns < kPingAfterNs) {
      return ScheduleSilenceCheck(kPingAfterNs - silent_ns);
    }
    if (websocket_.is_open()) {
      websocket_.Ping();
      Flush();
    }
    ScheduleSilenceCheck(kSilenceNs - silent_ns);
  }

  const SystemClock clock_;
  WebSocketClient websocket_;
  std::string response_;                  // to the handshake, until the WebSocket is open
  std::shared_ptr<const Events> events_;  // null: closed
  std::int64_t last_received_ns_ = 0;
};

UpstreamSocket::UpstreamSocket(Connector& connector, const std::string& address,
                               const std::string& path, const std::string& client, Events events) {
  // A map may contain an invalid address. The empty host name never resolves, so the socket closes.
  const Address server = ParseAddress(address).value_or(Address());
  connection_ = std::make_shared<Connection>(connector, server.HostAndPort(), path, client,
                                             std::move(events));
  connection_->Start(server);
}

void UpstreamSocket::Send(std::string_view text) { connection_->SendText(text); }
void UpstreamSocket::Close() { connection_->Stop(); }

}  // namespace lockstep
