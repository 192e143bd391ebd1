#include "gateway/binance/futures/listen_key_streams.h"

#include <string>
#include <utility>
#include <vector>

#include "gateway/api/parameters.h"
#include "gateway/binance/futures/error_codes.h"
#include "gateway/binance/futures/futures_user_events.h"
#include "gateway/streams/stream_request.h"

namespace lockstep {
namespace {

bool IsWrapped(const HttpRequest& request) { return request.path().contains("/private/stream"); }

// Empty if the client will send the key later.
std::string ListenKeyOf(const HttpRequest& request) {
  Parameters parameters;
  if (!parameters.AddUrlEncoded(request.query())) {
    for (const std::string_view name : {"listenKey", "streams"}) {
      if (const Parameter* const named = parameters.Find(name)) {
        return std::string(named->value);
      }
    }
  }
  const std::string_view path = request.path();
  return std::string(IsWrapped(request) ? "" : path.substr(path.rfind('/') + 1));
}

}  // namespace

class ListenKeyStreams::Listener final : public WebSocketSession {
 public:
  Listener(ListenKeyStreams& owner, WebSocketChannel& channel, bool is_wrapped)
      : owner_(owner), channel_(channel), is_wrapped_(is_wrapped) {}
  ~Listener() override { OnClosed(); }
  Listener(const Listener&) = delete;
  Listener& operator=(const Listener&) = delete;

  // Returns false if the key is invalid. No stream may be open.
  bool Listen(const std::string& key, std::int64_t now_ns) {
    const auto identity = owner_.IdentityOf(key, channel_.peer_address(), now_ns);
    if (identity) {
      stream_ = owner_.streams_.Open(
          *identity, channel_,
          NewFuturesEventWriter(owner_.state_, is_wrapped_ ? key : std::string()));
      owner_.listeners_.insert(this);
    }
    return identity.has_value();
  }

  void OnText(std::string_view text, std::int64_t received_ns) override {
    const auto request = ParseStreamRequest(text);
    const std::string id = request ? request->id : request.error().id;
    const bool names_one = request && request->names.size() == 1;
    const bool is_own =
        names_one && stream_ != nullptr && stream_->identity().api_key == request->names.front();
    if (is_own && request->method == StreamMethod::kUnsubscribe) {
      OnClosed();
    } else if (!names_one || request->method != StreamMethod::kSubscribe ||
               (stream_ != nullptr && !is_own)) {
      channel_.SendText(R"({"error":{"code":2,"msg":"Invalid request: a connection has one )"
                        R"(listenKey"},"id":)" +
                        id + "}");
      return;
    } else if (!is_own && !Listen(request->names.front(), received_ns)) {
      channel_.Close(kPolicyViolation, "this listenKey does not exist");
      return;
    }
    channel_.SendText(R"({"result":null,"id":)" + id + "}");
  }
  void OnClosed() override {
    owner_.listeners_.erase(this);
    if (stream_ != nullptr) {
      owner_.streams_.Close(std::move(stream_));
    }
  }

  void CheckKey() {
    if (owner_.authorization_.StillValid(stream_->identity(), channel_.peer_address())) {
      return;
    }
    stream_->SendTerminated();
    // Sending may have closed the connection of a slow client.
    if (stream_ != nullptr) {
      OnClosed();
      channel_.Close(kPolicyViolation, "the key is no longer valid");
    }
  }

 private:
  static constexpr std::uint16_t kPolicyViolation = 1008;

  ListenKeyStreams& owner_;
  WebSocketChannel& channel_;
  const bool is_wrapped_;
  std::unique_ptr<UserStream> stream_;  // null before the subscription and after it ends
};

std::optional<Identity> ListenKeyStreams::IdentityOf(std::string_view key, std::string_view address,
                                                     std::int64_t now_ns) {
  auto identity = authorization_.CheckKey(key, address, now_ns);
  if (identity) {
    return std::move(*identity);
  }
  // A client that guesses keys must hit a rate limit.
  static_cast<void>(guard_.ChargeWeight(address, 1, now_ns));
  return std::nullopt;
}

std::optional<HttpReply> ListenKeyStreams::Refuse(const HttpRequest& request) {
  const std::string key = ListenKeyOf(request);
  if (key.empty() || IdentityOf(key, request.peer_address(), request.received_ns())) {
    return std::nullopt;
  }
  const ApiError error = FuturesError(-1125, "This listenKey does not exist.");
  HttpReply reply{.status = error.status, .body = {}};
  AppendErrorJson(reply.body, error);
  return reply;
}

std::unique_ptr<WebSocketSession> ListenKeyStreams::Open(const HttpRequest& request,
                                                         WebSocketChannel& channel) {
  auto listener = std::make_unique<Listener>(*this, channel, IsWrapped(request));
  const std::string key = ListenKeyOf(request);
  return key.empty() || listener->Listen(key, request.received_ns()) ? std::move(listener)
                                                                     : nullptr;
}

void ListenKeyStreams::OnTick() {
  const std::uint64_t generation = authorization_.generation();
  if (std::exchange(checked_generation_, generation) == generation) {
    return;
  }
  // A listener may be destroyed during the loop.
  for (Listener* listener : std::vector(listeners_.begin(), listeners_.end())) {
    if (listeners_.contains(listener)) {
      listener->CheckKey();
    }
  }
}

}  // namespace lockstep
