// The market stream clients: opens a session for each WebSocket on a stream path, and delivers the
// feed's messages to the sessions. A busy stream's messages share writes (stream_pacer.h).
//
// Lifetime: outlives the server that opens its sessions, and the feed's thread.
// Threads: Open and the sessions run on the stream loop, DeliverStream on the feed's thread. The
// feed's thread never blocks, and the loop takes all pending messages in one iteration.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <vector>

#include "base/clock.h"
#include "client/routing/partition_view.h"
#include "gateway/cluster_membership.h"
#include "gateway/streams/stream_mailbox.h"
#include "gateway/streams/stream_pacer.h"
#include "gateway/streams/stream_path.h"
#include "gateway/streams/stream_session.h"
#include "gateway/streams/user_stream_bridge.h"
#include "market_data/stream_feed.h"
#include "net/io_thread.h"
#include "net/web_handler.h"

namespace lockstep {

class StreamSessions final : public WebSocketHandler, public StreamSink {
 public:
  // With a null `feed`, clients get responses but no market data.
  StreamSessions(IoThread& loop, StreamFeed* feed, const StreamLimits& limits = {});
  StreamSessions(const StreamSessions&) = delete;
  StreamSessions& operator=(const StreamSessions&) = delete;

  // Returns 404 for an unknown path, and 400 for a malformed name or an unknown listenKey.
  // Redirects with 307 if one other cluster owns all streams in the URL.
  // Returns 503 while the feed is far behind with its requests.
  [[nodiscard]] std::optional<HttpReply> Refuse(const HttpRequest& request) override;
  [[nodiscard]] std::unique_ptr<WebSocketSession> Open(const HttpRequest& request,
                                                       WebSocketChannel& channel) override;
  void DeliverStream(std::span<const SubscriberId> subscribers,
                     std::shared_ptr<const StreamMessage> message) override;

  // Rejects subscriptions to other clusters' symbols, which would get no messages here. Call before
  // the loop starts. `partition` outlives this object.
  void FollowMap(const PartitionView& partition) { services_.partition = &partition; }
  // Accepts listenKeys as stream names. `handler` serves /private on `handler_loop`. Call before the
  // loop starts. All arguments outlive this object.
  void ServeUserStreams(WebSocketHandler& handler, IoThread& handler_loop, const Clock& clock);
  // Enables kLeaderTopic: subscribers get a message when they subscribe and at each leader change.
  // Call before the loop starts. `cluster` and `clock` outlive this object.
  void FollowLeader(ClusterMembership& cluster, const Clock& clock);
  // Publishes this leader on kLeaderTopic immediately. A leader calls this before it steps down,
  // with kNoLeader if its successor is unknown. Requires FollowLeader.
  // Threads: any.
  void AnnounceLeader(std::int32_t member);

 private:
  using Pending = StreamMailbox::Pending;

  [[nodiscard]] std::optional<HttpReply> Redirect(const HttpRequest& request,
                                                  const StreamPath& path) const;
  void DeliverPending();
  void Deliver(Pending& pending, bool is_last, std::int64_t now_ns);
  void NotifyLeader(std::int32_t member);

  IoThread& loop_;
  StreamServices services_;
  std::optional<UserStreamBridge> user_streams_;
  std::uint64_t next_subscriber_ = 1;
  ClusterMembership* cluster_ = nullptr;  // null: the node is standalone
  const Clock* clock_ = nullptr;
  std::int32_t announced_leader_ = Leadership::kNoLeader;
  std::shared_ptr<const void> alive_ = std::make_shared<int>(0);

  StreamMailbox pending_{services_.limits.max_undelivered_bytes};
  // Loop thread only:
  std::vector<Pending> delivering_;
  StreamPacer pacer_;
  std::uint32_t first_receiver_ = 0;  // for the next message, as a fraction of 2^32
};

}  // namespace lockstep
