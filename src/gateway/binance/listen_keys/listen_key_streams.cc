#include "gateway/binance/listen_keys/listen_key_streams.h"

#include <algorithm>
#include <cstddef>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "auth/key_store.h"
#include "base/time_units.h"
#include "gateway/binance/futures/error_codes.h"
#include "gateway/binance/listen_keys/futures_user_events.h"
#include "gateway/rate_limit/rate_limits.h"
#include "gateway/shares/session_share.h"
#include "gateway/streams/server_shutdown.h"
#include "gateway/streams/stream_path.h"
#include "gateway/streams/stream_request.h"
#include "protocol/text/json_writer.h"

namespace lockstep {
namespace {

constexpr std::size_t kMaxKeysPerConnection = 200;
constexpr std::string_view kOnlyListenKeys =
    "Invalid request: /private serves listenKeys, not market streams";
constexpr std::string_view kTooManyKeys = "Invalid request: too many listenKeys on this connection";

// A key that occurs more than once gets the events of all its occurrences. Unknown event names are dropped.
std::vector<ListenKeyRequest> MergeRepeatedKeys(std::vector<ListenKeyRequest> requests) {
  std::ranges::sort(requests, {}, &ListenKeyRequest::key);
  std::vector<ListenKeyRequest> merged;
  for (ListenKeyRequest& request : requests) {
    std::erase_if(request.events,
                  [](const std::string& name) { return !IsFuturesEventName(name); });
    if (merged.empty() || merged.back().key != request.key) {
      merged.push_back(std::move(request));
    } else if (auto& events = merged.back().events; events.empty() || request.events.empty()) {
      events.clear();
    } else {
      events.insert(events.end(), request.events.begin(), request.events.end());
    }
  }
  return merged;
}

HttpReply HandshakeRefusal(int code, std::string_view text) {
  const ApiError error = FuturesError(code, text);
  HttpReply reply{.status = error.status, .body = {}};
  AppendErrorJson(reply.body, error);
  return reply;
}

}  // namespace

class ListenKeyStreams::Listener final : public WebSocketSession {
 public:
  Listener(ListenKeyStreams& owner, WebSocketChannel& channel, bool is_wrapped)
      : owner_(owner), channel_(channel), is_wrapped_(is_wrapped) {
    owner_.listeners_.insert(this);
  }
  ~Listener() override { OnClosed(); }
  Listener(const Listener&) = delete;
  Listener& operator=(const Listener&) = delete;

  // Returns false if the key is invalid.
  bool Listen(const ListenKeyRequest& request, std::int64_t now_ns) {
    const auto identity = owner_.IdentityOf(request.key, channel_.peer_address(), now_ns);
    if (identity && !streams_.contains(request.key)) {
      streams_[request.key] = owner_.streams_.Open(
          *identity, channel_, NewFuturesEventWriter(owner_.state_, request, is_wrapped_));
    }
    return identity.has_value();
  }

  void OnText(std::string_view text, std::int64_t received_ns) override {
    const auto request = ParseStreamRequest(text);
    if (!request) {
      return channel_.SendText(StreamErrorText(request.error()));
    }
    if (const std::string_view problem = ProblemWith(*request); !problem.empty()) {
      return channel_.SendText(
          StreamErrorText({.code = 2, .text = std::string(problem), .id = request->id}));
    }
    for (const std::string& key : request->names) {
      if (request->method == StreamMethod::kUnsubscribe) {
        End(key);
      } else if (!Listen({.key = key}, received_ns)) {
        // An edge passes on messages, but not the close code.
        channel_.SendText(
            StreamErrorText({.code = 2, .text = std::string(kNoSuchListenKey), .id = request->id}));
        return channel_.Close(kCloseInvalidListenKey, "this listenKey does not exist");
      }
    }
    channel_.SendText(StreamResultText(ResultOf(request->method), request->id));
  }
  [[nodiscard]] std::string ShutdownNotice(std::int64_t wall_ns) const override {
    return StreamShutdownEvent(wall_ns, is_wrapped_);
  }
  void OnClosed() override {
    owner_.listeners_.erase(this);
    for (auto& [key, stream] : std::exchange(streams_, {})) {
      owner_.streams_.Close(std::move(stream));
    }
  }

  // Ends the streams of invalid keys, and the connection with its last stream.
  void CheckKeys() {
    std::vector<std::string> invalid;
    for (const auto& [key, stream] : streams_) {
      const Identity& identity = stream->identity();
      if (!owner_.authorization_.StillValid(identity, channel_.peer_address()) ||
          (key != identity.api_key && !owner_.keys_.ApiKeyOf(key, owner_.state_.clock.WallNs()))) {
        stream->SendTerminated();
        invalid.push_back(key);
      } else if (key == identity.api_key) {
        owner_.keys_.NoteDirectUse(key, owner_.state_.clock.WallNs());
      }
    }
    for (const std::string& key : invalid) {
      End(key);
    }
    if (!invalid.empty() && streams_.empty()) {
      channel_.Close(kCloseInvalidListenKey, "the key is no longer valid");
    }
  }

 private:
  // Empty if the request can be served.
  [[nodiscard]] std::string_view ProblemWith(const StreamRequest& request) const {
    if (request.method == StreamMethod::kSetProperty && request.combined != is_wrapped_) {
      return "Invalid request: the path decides whether user data is combined";
    }
    if (request.method != StreamMethod::kSubscribe) {
      return {};
    }
    if (!std::ranges::all_of(request.names, IsApiKeyFormat)) {
      return kOnlyListenKeys;
    }
    return streams_.size() + request.names.size() > kMaxKeysPerConnection ? kTooManyKeys : "";
  }

  [[nodiscard]] std::string ResultOf(StreamMethod method) const {
    if (method == StreamMethod::kGetProperty) {
      return is_wrapped_ ? "true" : "false";
    }
    if (method != StreamMethod::kListSubscriptions) {
      return "null";
    }
    std::string list;
    JsonWriter json(list, /*microseconds=*/false);
    json.List(streams_, [&](const auto& stream) { json.Value(stream.first); });
    return list;
  }

  void End(const std::string& key) {
    if (auto ended = streams_.extract(key)) {
      owner_.streams_.Close(std::move(ended.mapped()));
    }
  }

  ListenKeyStreams& owner_;
  WebSocketChannel& channel_;
  const bool is_wrapped_;
  std::map<std::string, std::unique_ptr<UserStream>> streams_;  // by listenKey
};

std::optional<Identity> ListenKeyStreams::IdentityOf(std::string_view key, std::string_view address,
                                                     std::int64_t now_ns) {
  const auto api_key = keys_.ApiKeyOf(key, state_.clock.WallNs());
  auto identity =
      authorization_.CheckKey(api_key ? std::string_view(*api_key) : key, address, now_ns);
  if (identity) {
    if (!api_key) {
      keys_.NoteDirectUse(identity->api_key, state_.clock.WallNs());
    }
    return std::move(*identity);
  }
  // A client that guesses keys must hit a rate limit.
  static_cast<void>(guard_.ChargeWeight(address, 1, now_ns));
  return std::nullopt;
}

std::optional<HttpReply> ListenKeyStreams::Refuse(const HttpRequest& request) {
  const StreamPath path = ParseStreamPath(request.path(), request.query());
  if (path.is_private && !path.names.empty() && path.listen_keys.empty()) {
    return IsApiKeyFormat(path.names.front()) ? HandshakeRefusal(-1125, kNoSuchListenKey)
                                              : HandshakeRefusal(-1130, kOnlyListenKeys);
  }
  if (path.listen_keys.size() > kMaxKeysPerConnection) {
    return HandshakeRefusal(-1130, kTooManyKeys);
  }
  for (const ListenKeyRequest& wanted : path.listen_keys) {
    const auto identity = IdentityOf(wanted.key, request.peer_address(), request.received_ns());
    if (!identity) {
      return HandshakeRefusal(-1125, kNoSuchListenKey);
    }
    if (!streams_.HasRoomFor(*identity)) {
      ApiResponse refusal = OverShareResponse(kTooManySessionsText);
      return HttpReply{.status = refusal.status, .body = std::move(refusal.body)};
    }
  }
  return std::nullopt;
}

std::unique_ptr<WebSocketSession> ListenKeyStreams::Open(const HttpRequest& request,
                                                         WebSocketChannel& channel) {
  StreamPath path = ParseStreamPath(request.path(), request.query());
  auto listener = std::make_unique<Listener>(*this, channel, path.combined);
  for (const ListenKeyRequest& wanted : MergeRepeatedKeys(std::move(path.listen_keys))) {
    if (!listener->Listen(wanted, request.received_ns())) {
      return nullptr;
    }
  }
  return listener;
}

void ListenKeyStreams::OnTick() {
  const std::uint64_t generation = authorization_.generation();
  const std::int64_t second = state_.clock.WallNs() / kNsPerSecond;
  if (generation == checked_generation_ && second == checked_second_) {
    return;
  }
  checked_generation_ = generation;
  checked_second_ = second;
  keys_.NoteRules(state_.reference.rules(), state_.clock.WallNs());
  // A listener may be destroyed during the loop.
  for (Listener* listener : std::vector(listeners_.begin(), listeners_.end())) {
    if (listeners_.contains(listener)) {
      listener->CheckKeys();
    }
  }
}

}  // namespace lockstep
