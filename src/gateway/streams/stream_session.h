// One market stream client: its subscriptions, its requests and its message format.
//
// A failed request changes nothing, because it is fully validated before it is applied. The
// response to SUBSCRIBE is queued before the feed gets the subscription, so it precedes the first
// event.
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
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "gateway/streams/stream_path.h"
#include "gateway/streams/stream_request.h"
#include "market_data/stream_feed.h"
#include "net/web_handler.h"
#include "routing/partition_view.h"

namespace lockstep {

// {"e":"leader","E":…,"leader":…,"term":…,"rest":…,"sbe":…}: the leader of the cluster.
inline constexpr std::string_view kLeaderTopic = "/topic/cluster/leader";

struct StreamLimits {
  // The same as Binance's limit.
  std::size_t max_streams_per_connection = 1'024;
  // Across all connections: enough for ten thousand clients. Each stream costs one entry here and
  // one in the feed.
  std::size_t max_total_streams = 1'000'000;
  // Lockstep's own topics have the longest names.
  std::size_t max_name_bytes = 64;
};

// The state that one handler's sessions share. Outlives the sessions.
struct StreamServices {
  StreamLimits limits;
  StreamFeed* feed = nullptr;  // null: there is no market data
  StreamSink* sink = nullptr;
  std::size_t total_streams = 0;
  std::unordered_map<std::uint64_t, class StreamSession*> sessions;  // by subscriber
  // The last message on kLeaderTopic; null: none yet.
  std::shared_ptr<const StreamMessage> leader = nullptr;
  const PartitionView* partition = nullptr;  // null: all symbols belong to this node
};

class StreamSession final : public WebSocketSession {
 public:
  // Stays registered with `services` until it is closed.
  StreamSession(SubscriberId subscriber, const StreamPath& path, WebSocketChannel& channel,
                StreamServices& services);

  void OnText(std::string_view text, std::int64_t received_ns) override;
  void OnClosed() override;

  // One message for all its subscribers. The first session that needs the wrapper builds it.
  struct Delivery {
    std::shared_ptr<const StreamMessage> message;
    std::shared_ptr<const std::string> wrapping;  // {"stream":"…","data":
  };
  // `is_last`: no other message follows in this loop iteration, so write this one immediately.
  void OnMessage(Delivery& delivery, bool is_last = false);

 private:
  struct Subscription {
    std::string name;               // as the client gave it
    std::uint64_t last_number = 0;  // of the last message; 0: none, or not a numbered stream
  };

  void Handle(const StreamRequest& request);
  void SendResult(std::string_view result, std::string_view id);
  void SendError(const StreamRequestError& error);
  // Returns the reason why `names` cannot all be added; empty if they can.
  [[nodiscard]] std::string SubscriptionError(const std::vector<std::string>& names) const;
  void Subscribe(const std::vector<std::string>& names);
  void Unsubscribe(const std::vector<std::string>& names);
  [[nodiscard]] std::string NamesJson() const;

  const SubscriberId subscriber_;
  WebSocketChannel& channel_;
  StreamServices& services_;
  bool combined_;
  bool any_cluster_;
  bool of_futures_;
  std::map<std::string, Subscription, std::less<>> names_;  // keyed by feed name
};

}  // namespace lockstep
