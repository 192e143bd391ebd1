// The clients of market streams: opens a session for each WebSocket on a stream path, and brings it
// the feed's messages.
//
// Lifetime: outlives the server that opens its sessions and the feed's thread.
// Threads: Open and the sessions on the stream loop, DeliverStream on the feed's thread. That
// thread never waits, and the loop takes all its messages of one turn together.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <vector>

#include "base/clock.h"
#include "base/threads/mailbox.h"
#include "gateway/cluster_membership.h"
#include "gateway/streams/stream_session.h"
#include "market_data/stream_feed.h"
#include "net/io_thread.h"
#include "net/web_handler.h"
#include "routing/partition_view.h"

namespace lockstep {

class StreamSessions final : public WebSocketHandler, public StreamSink {
 public:
  // `feed` null: clients get answers, but no market data.
  StreamSessions(IoThread& loop, StreamFeed* feed, const StreamLimits& limits = {});
  StreamSessions(const StreamSessions&) = delete;
  StreamSessions& operator=(const StreamSessions&) = delete;

  // 307 if another cluster has all streams of the address.
  [[nodiscard]] std::optional<HttpReply> Refuse(const HttpRequest& request) override;
  [[nodiscard]] std::unique_ptr<WebSocketSession> Open(const HttpRequest& request,
                                                       WebSocketChannel& channel) override;
  void DeliverStream(std::span<const SubscriberId> subscribers,
                     std::shared_ptr<const StreamMessage> message) override;

  // Refuses subscriptions for symbols of other clusters, which would get no messages here. Call
  // before the loop starts. `partition` outlives this object.
  void FollowMap(const PartitionView& partition) { services_.partition = &partition; }
  // From now on subscribers of kLeaderTopic get a message when they subscribe and for each change
  // of leader. Call before the loop starts. `cluster` and `clock` outlive this object.
  void FollowLeader(ClusterMembership& cluster, const Clock& clock);
  // Sends them this leader at once: for a leader that is about to step down (kNoLeader: no leader
  // is known). Requires FollowLeader.
  // Threads: any.
  void AnnounceLeader(std::int32_t member);

 private:
  struct Waiting {
    std::vector<SubscriberId> subscribers;
    std::shared_ptr<const StreamMessage> message;
  };

  void DeliverWaiting();
  void Deliver(Waiting& waiting, bool is_last);
  void TellLeader(std::int32_t member);

  IoThread& loop_;
  StreamServices services_;
  std::uint64_t next_subscriber_ = 1;
  ClusterMembership* cluster_ = nullptr;  // null: the node is alone
  const Clock* clock_ = nullptr;
  std::int32_t told_leader_ = Leadership::kNoLeader;
  std::shared_ptr<const void> alive_ = std::make_shared<int>(0);

  Mailbox<Waiting> waiting_;
  // Used by the loop only:
  std::vector<Waiting> delivering_;
  std::uint32_t first_receiver_ = 0;  // of the next message, as a part of 2^32
};

}  // namespace lockstep
