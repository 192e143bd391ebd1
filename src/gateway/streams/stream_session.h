// One market stream client: its subscriptions, its requests and its message format.
//
// A failed request changes nothing, because it is fully validated before it is applied. The
// response to SUBSCRIBE is queued before the feed gets the subscription, so it precedes the first
// event.
//
// A listenKey among the names is passed on to the user data handler (user_stream_bridge.h), which
// then sends the response.
//
// A numbered stream never has a gap: the session closes the connection with code 1012 instead.
//
// Threads: the stream loop.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "client/routing/partition_view.h"
#include "gateway/streams/server_shutdown.h"
#include "gateway/streams/stream_path.h"
#include "gateway/streams/stream_request.h"
#include "gateway/streams/user_stream_bridge.h"
#include "market_data/stream_feed.h"
#include "net/web_handler.h"

namespace lockstep {

struct StreamLimits {
  // The same as Binance's limit.
  std::size_t max_streams_per_connection = 1'024;
  // Across all connections of a loop: ten for each of 100,000 clients. Each stream costs one entry
  // here and one in the feed.
  std::size_t max_total_streams = 1'000'000;
  // Lockstep's own topics have the longest names.
  std::size_t max_name_bytes = 64;
  // Messages that a loop has yet to pass to its sessions; enough for seconds of the busiest market.
  std::size_t max_undelivered_bytes = std::size_t{128} << 20U;
  // While more requests wait for the feed, new connections are refused. Each takes about 200 bytes.
  std::size_t max_waiting_requests = 500'000;
  // Whether an address may hold no more streams than remain free, beyond one connection's limit.
  bool shares_streams = false;
};

inline constexpr std::string_view kNoUserStreams =
    "Invalid request: a listenKey needs the path /private";

// Returns why `name` is malformed; empty if it is not. The stream need not be served.
[[nodiscard]] std::string NameError(const std::string& name, const StreamLimits& limits);

// The state that one handler's sessions share. Outlives the sessions.
struct StreamServices {
  StreamLimits limits;
  StreamFeed* feed = nullptr;  // null: there is no market data
  StreamSink* sink = nullptr;
  std::size_t total_streams = 0;
  std::unordered_map<std::string, std::size_t> streams_by_address = {};  // no entry is 0
  std::unordered_map<std::uint64_t, class StreamSession*> sessions;      // by subscriber
  // The last message on kLeaderTopic; null: none yet.
  std::shared_ptr<const StreamMessage> leader = nullptr;
  const PartitionView* partition = nullptr;  // null: all symbols belong to this node
  UserStreamBridge* user_streams = nullptr;  // null: listenKeys are rejected
};

class StreamSession final : public WebSocketSession {
 public:
  // Stays registered with `services` until it is closed.
  StreamSession(SubscriberId subscriber, const StreamPath& path, WebSocketChannel& channel,
                StreamServices& services);

  void OnText(std::string_view text, std::int64_t received_ns) override;
  // True while a busy feed has not handled this client's last request, so that clients take turns.
  [[nodiscard]] bool IsBackPressured() const override;
  [[nodiscard]] std::string ShutdownNotice(std::int64_t wall_ns) const override {
    return StreamShutdownEvent(wall_ns, combined_, microseconds_);
  }
  void OnClosed() override;

  // One message for all its subscribers. The first session that needs the wrapper builds it.
  struct Delivery {
    std::shared_ptr<const StreamMessage> message;
    std::shared_ptr<const std::string> wrapping;  // {"stream":"…","data":
    // The payload in microseconds, and an array's elements. Both are built on first use.
    std::shared_ptr<const std::string> in_microseconds = nullptr;
    std::vector<std::shared_ptr<const std::string>> elements = {};
    // At most one is set. Otherwise the message is written at the end of this loop iteration.
    bool writes_now = false;
    std::optional<std::int64_t> write_ns = std::nullopt;  // see WebSocketChannel::SendBy
  };
  void OnMessage(Delivery& delivery);
  // Passes on a response or a wrapped event of the user data handler.
  void OnUserText(std::string_view text);
  void Close(std::uint16_t code, std::string_view reason) { channel_.Close(code, reason); }

 private:
  struct Subscription {
    std::string name;               // as the client gave it
    std::uint64_t last_number = 0;  // of the last message; 0: none, or not a numbered stream
  };

  void Handle(const StreamRequest& request);
  void ChangeSubscriptions(StreamRequest request);
  void OpenUserStreams(const std::vector<ListenKeyRequest>& keys);
  void SendMessage(const Delivery& delivery, WebSocketText text);
  void SendResult(std::string_view result, std::string_view id);
  void SendError(const StreamRequestError& error);
  // Returns the reason why `names` cannot all be added; empty if they can.
  [[nodiscard]] std::string SubscriptionError(const std::vector<std::string>& names) const;
  // Updates the totals, after the number of streams has changed from `before` to `after`.
  void Recount(std::size_t before, std::size_t after);
  void Subscribe(const std::vector<std::string>& names);
  void Unsubscribe(const std::vector<std::string>& names);
  [[nodiscard]] std::string NamesJson() const;

  const SubscriberId subscriber_;
  WebSocketChannel& channel_;
  StreamServices& services_;
  std::uint64_t last_request_ = 0;  // the feed's count of requests after this session's last one
  // The options of StreamPath, without its lists, which would enlarge every idle WebSocket.
  bool combined_;
  const bool any_cluster_;
  const bool of_futures_;
  const bool microseconds_;
  // Null unless the bridge has a connection for this client.
  std::unique_ptr<std::set<std::string>> listen_keys_;
  std::map<std::string, Subscription, std::less<>> names_;  // keyed by feed name
};

}  // namespace lockstep
