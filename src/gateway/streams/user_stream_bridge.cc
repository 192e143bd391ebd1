#include "gateway/streams/user_stream_bridge.h"

#include <cstddef>
#include <utility>

#include "gateway/streams/stream_request.h"
#include "net/http_request.h"

namespace lockstep {

// The handshake and the channel that the handler sees in place of a socket's.
class UserStreamBridge::Connection final : public HttpRequest, public WebSocketChannel {
 public:
  Connection(const Dependencies& deps, SubscriberId client, std::string query, std::string peer)
      : deps_(deps), client_(client), query_(std::move(query)), peer_(std::move(peer)) {
    session_ = deps_.handler.Open(*this, *this);
    if (session_ == nullptr) {
      Close(kCloseInvalidListenKey, "this listenKey does not exist");
    }
  }
  ~Connection() override {
    if (session_ != nullptr) {
      session_->OnClosed();
    }
  }
  Connection(const Connection&) = delete;
  Connection& operator=(const Connection&) = delete;

  void Receive(std::string_view text) {
    if (session_ != nullptr) {
      session_->OnText(text, received_ns());
    }
  }

  [[nodiscard]] HttpMethod method() const override { return HttpMethod::kGet; }
  [[nodiscard]] std::string_view path() const override { return "/private/stream"; }
  [[nodiscard]] std::string_view query() const override { return query_; }
  [[nodiscard]] std::string_view body() const override { return {}; }
  [[nodiscard]] std::string_view Header(std::string_view /*name*/) const override { return {}; }
  [[nodiscard]] std::string_view peer_address() const override { return peer_; }
  [[nodiscard]] std::int64_t received_ns() const override { return deps_.clock.WallNs(); }

  void Send(WebSocketText message) override {
    deps_.stream_loop.Post(
        [&deps = deps_, client = client_,
         text = std::string(message.prefix).append(*message.text).append(message.suffix)] {
          deps.on_text(client, text);
        });
  }
  void Close(std::uint16_t code, std::string_view reason) override {
    deps_.stream_loop.Post([&deps = deps_, client = client_, code, why = std::string(reason)] {
      deps.on_close(client, code, why);
    });
  }
  // The client's own channel enforces the limit on its backlog.
  [[nodiscard]] std::size_t queued_bytes() const override { return 0; }

 private:
  const Dependencies& deps_;
  const SubscriberId client_;
  const std::string query_;
  const std::string peer_;
  std::unique_ptr<WebSocketSession> session_;  // null: the handler refused the connection
};

UserStreamBridge::UserStreamBridge(Dependencies deps) : deps_(std::move(deps)) {}

UserStreamBridge::~UserStreamBridge() = default;

void UserStreamBridge::Open(SubscriberId client, std::string query, std::string peer) {
  deps_.handler_loop.Post([this, client, query = std::move(query), peer = std::move(peer)] {
    connections_[client] = std::make_unique<Connection>(deps_, client, query, peer);
  });
}

void UserStreamBridge::Send(SubscriberId client, std::string text) {
  deps_.handler_loop.Post(
      [this, client, text = std::move(text)] { connections_.at(client)->Receive(text); });
}

void UserStreamBridge::Close(SubscriberId client) {
  deps_.handler_loop.Post([this, client] { connections_.erase(client); });
}

}  // namespace lockstep
