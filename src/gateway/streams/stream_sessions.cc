#include "gateway/streams/stream_sessions.h"

#include <string>
#include <string_view>
#include <utility>

#include "base/time_units.h"
#include "protocol/text/json_writer.h"

namespace lockstep {
namespace {

// Fewer subscribers are served sooner by direct writes than by one batch of writes.
constexpr std::size_t kMinBatchedSubscribers = 16;

HttpReply StreamRefusal(unsigned status, std::string_view text) {
  return {.status = status, .body = R"({"code":-1130,"msg":)" + JsonString(text) + "}"};
}

}  // namespace

StreamSessions::StreamSessions(IoThread& loop, StreamFeed* feed, const StreamLimits& limits)
    : loop_(loop), services_{.limits = limits, .feed = feed, .sink = this, .sessions = {}} {}

std::optional<HttpReply> StreamSessions::Refuse(const HttpRequest& request) {
  const StreamPath path = ParseStreamPath(request.path(), request.query());
  if (!path.exists) {
    return StreamRefusal(404, "Invalid request: a stream's path continues with /ws or /stream");
  }
  for (const std::string& name : path.names) {
    if (const std::string problem = NameError(name, services_.limits); !problem.empty()) {
      return StreamRefusal(400, problem);
    }
  }
  if (services_.feed != nullptr) {
    const StreamFeed::Progress progress = services_.feed->RequestProgress();
    if (progress.made - progress.handled > services_.limits.max_waiting_requests) {
      return HttpReply{.status = 503,
                       .body = R"({"code":-1008,"msg":"Too many subscriptions are waiting."})",
                       .headers = {{"Retry-After", "1"}}};
    }
  }
  if (!path.listen_keys.empty()) {
    return user_streams_ ? user_streams_->Refuse(request) : StreamRefusal(400, kNoUserStreams);
  }
  return Redirect(request, path);
}

std::optional<HttpReply> StreamSessions::Redirect(const HttpRequest& request,
                                                  const StreamPath& path) const {
  if (services_.partition == nullptr) {
    return std::nullopt;
  }
  PartitionView::Found owner;
  for (const std::string& name : path.names) {
    const auto found = services_.partition->Find(SymbolOfStream(ToFeedName(name, path.of_futures)));
    if (found.place != PartitionView::Place::kElsewhere ||
        (owner.cluster != nullptr && owner.cluster->name != found.cluster->name)) {
      return std::nullopt;  // the session will report the error
    }
    owner = found;
  }
  if (owner.cluster == nullptr || owner.state->IsDown(owner.cluster->name)) {
    return std::nullopt;
  }
  return HttpReply{.status = 307,
                   .body = "{" + OwnerJsonMembers(owner) + "}",
                   .headers = {{"Location", owner.node->rest + TargetOf(request)}}};
}

std::unique_ptr<WebSocketSession> StreamSessions::Open(const HttpRequest& request,
                                                       WebSocketChannel& channel) {
  return std::make_unique<StreamSession>(SubscriberId(next_subscriber_++),
                                         ParseStreamPath(request.path(), request.query()), channel,
                                         services_);
}

void StreamSessions::ServeUserStreams(WebSocketHandler& handler, IoThread& handler_loop,
                                      const Clock& clock) {
  const auto find = [this](SubscriberId client) {
    const auto found = services_.sessions.find(client.value());
    return found == services_.sessions.end() ? nullptr : found->second;
  };
  services_.user_streams = &user_streams_.emplace(UserStreamBridge::Dependencies{
      .handler = handler,
      .handler_loop = handler_loop,
      .stream_loop = loop_,
      .clock = clock,
      .on_text =
          [find](SubscriberId client, std::string_view text) {
            if (StreamSession* const session = find(client)) {
              session->OnUserText(text);
            }
          },
      .on_close =
          [find](SubscriberId client, std::uint16_t code, std::string_view reason) {
            if (StreamSession* const session = find(client)) {
              session->Close(code, reason);
            }
          }});
}

void StreamSessions::DeliverStream(std::span<const SubscriberId> subscribers,
                                   std::shared_ptr<const StreamMessage> message) {
  if (pending_.Put(subscribers, std::move(message))) {
    loop_.Post([this] { DeliverPending(); });
  }
}

void StreamSessions::DeliverPending() {
  for (const std::uint64_t subscriber : pending_.Take(delivering_)) {
    if (const auto session = services_.sessions.find(subscriber);
        session != services_.sessions.end()) {
      session->second->Close(kCloseServiceRestart, "a stream has a gap");
    }
  }
  const std::int64_t now_ns = SystemClock().MonotonicNs();
  for (Pending& pending : delivering_) {
    Deliver(pending, &pending == &delivering_.back(), now_ns);
  }
  delivering_.clear();
}

// Writing to a thousand sockets takes milliseconds, so each message starts with a different
// subscriber. Over time, all subscribers see the same delay.
void StreamSessions::Deliver(Pending& pending, bool is_last, std::int64_t now_ns) {
  // Golden-ratio steps cover the list evenly, whatever its length.
  constexpr std::uint32_t kStep = 2'654'435'769;
  first_receiver_ += kStep;
  const std::size_t count = pending.subscribers.size();
  std::size_t next = (std::uint64_t{first_receiver_} * count) >> 32U;
  StreamSession::Delivery delivery{.message = std::move(pending.message), .wrapping = nullptr};
  if (const std::int64_t write_ns = pacer_.WriteTime(delivery.message->stream, count, now_ns);
      write_ns > now_ns) {
    delivery.write_ns = write_ns;
  } else {
    delivery.writes_now = is_last && count < kMinBatchedSubscribers;
  }
  for (std::size_t i = 0; i < count; ++i) {
    const auto session = services_.sessions.find(pending.subscribers[next].value());
    if (session != services_.sessions.end()) {
      session->second->OnMessage(delivery);
    }
    next = next + 1 == count ? 0 : next + 1;
  }
}

// ---- the leader topic ----

void StreamSessions::FollowLeader(ClusterMembership& cluster, const Clock& clock) {
  cluster_ = &cluster;
  clock_ = &clock;
  cluster.leadership().Listen(alive_, [this] {
    loop_.Post([this] {
      const std::int32_t leader = cluster_->leadership().leader();
      if (leader == Leadership::kNoLeader) {
        announced_leader_ = leader;
      } else if (leader != announced_leader_) {
        NotifyLeader(leader);
      }
    });
  });
}

void StreamSessions::AnnounceLeader(std::int32_t member) {
  loop_.Post([this, member] { NotifyLeader(member); });
}

void StreamSessions::NotifyLeader(std::int32_t member) {
  announced_leader_ = member;
  services_.leader = std::make_shared<const StreamMessage>(StreamMessage{
      .stream = std::string(kLeaderTopic),
      .payload = R"({"e":"leader","E":)" + std::to_string(clock_->WallNs() / kNsPerMs) + "," +
                 LeaderJsonMembers(cluster_->HintFor(member)) + "}"});
  StreamSession::Delivery delivery{.message = services_.leader, .wrapping = nullptr};
  // A session may close while it receives the message.
  std::vector<std::uint64_t> subscribers;
  subscribers.reserve(services_.sessions.size());
  for (const auto& [subscriber, session] : services_.sessions) {
    subscribers.push_back(subscriber);
  }
  for (const std::uint64_t subscriber : subscribers) {
    const auto session = services_.sessions.find(subscriber);
    if (session != services_.sessions.end()) {
      session->second->OnMessage(delivery);
    }
  }
}

}  // namespace lockstep
