#include "services/edge/upstream_feed.h"

#include <algorithm>
#include <chrono>
#include <deque>
#include <iterator>
#include <map>
#include <optional>
#include <set>
#include <string_view>
#include <utility>
#include <vector>

#include "gateway/streams/stream_path.h"
#include "services/edge/cluster_streams.h"
#include "services/edge/redundant_stream.h"
#include "services/edge/reorder_buffer.h"
#include "services/edge/stream_numbers.h"

namespace lockstep {
namespace {

constexpr auto kFeedTick = std::chrono::milliseconds(20);
// How long to wait for a stream's current value. Some streams have none, and older nodes do not
// send it.
constexpr std::int64_t kValueTimeoutNs = 1'000'000'000;

}  // namespace

class UpstreamFeed::Impl {
 public:
  // Each sink numbers its own subscribers.
  struct Subscriber {
    StreamSink* sink;
    SubscriberId id;

    auto operator<=>(const Subscriber&) const = default;
  };

  Impl(Connector& connector, State state, const Clock& clock)
      : connector_(connector), state_(std::move(state)), clock_(clock) {
    connector_.loop().Every(kFeedTick, [this] { Tick(); });
  }
  void Post(std::function<void()> work) { connector_.loop().Post(std::move(work)); }

  void Subscribe(Subscriber subscriber, const std::string& name) {
    auto& [stored_name, subscription] = *subscriptions_.try_emplace(name).first;
    const bool has_subscribers = !subscription.subscribers.empty();
    subscription.subscribers.insert(subscriber);
    if (!has_subscribers && !SequenceKeyOf(name).empty()) {
      subscription.order.emplace(name);
    }
    streams_by_subscriber_.emplace(subscriber, stored_name);
    UpdateSources(name, subscription);
    if (has_subscribers && RedundantStream(name).has_current_value()) {
      for (const std::string& cluster : subscription.clusters) {
        subscription.joining[cluster].insert(subscriber);
        ClusterAt(cluster).RequestValue(name);
      }
      joined_.push_back({.until_ns = clock_.MonotonicNs() + kValueTimeoutNs,
                         .name = name,
                         .subscriber = subscriber});
    }
  }

  void Unsubscribe(Subscriber subscriber, const std::string& name) {
    const auto found = subscriptions_.find(name);
    if (found == subscriptions_.end() || found->second.subscribers.erase(subscriber) == 0) {
      return;
    }
    found->second.EndJoining(subscriber);
    streams_by_subscriber_.erase({subscriber, name});
    if (found->second.subscribers.empty()) {
      for (const std::string& cluster : found->second.clusters) {
        clusters_.at(cluster)->Remove(name);
      }
      subscriptions_.erase(found);
    }
  }

  void Forget(Subscriber subscriber) {
    auto next = streams_by_subscriber_.lower_bound({subscriber, {}});
    while (next != streams_by_subscriber_.end() && next->first == subscriber) {
      Unsubscribe(subscriber, std::string((next++)->second));
    }
  }

 private:
  struct Subscription {
    std::set<Subscriber> subscribers;
    std::set<std::string> clusters;  // the clusters that send the stream
    // Subscribers waiting for a cluster's current value. Until then they get nothing from that
    // cluster.
    std::map<std::string, std::set<Subscriber>> joining;
    std::optional<ReorderBuffer> order;  // for a numbered stream
    // The symbol's previous clusters, whose last messages may be in flight, each with a deadline.
    std::map<std::string, std::int64_t> lingering;

    void EndJoining(Subscriber subscriber) {
      for (auto& [cluster, waiting] : joining) {
        waiting.erase(subscriber);
      }
    }
  };
  struct Joined {
    std::int64_t until_ns;
    std::string name;
    Subscriber subscriber;
  };

  void Tick() {
    const auto state = state_();
    if (state != nullptr && state->map().epoch != epoch_) {
      epoch_ = state->map().epoch;
      for (auto& [name, subscription] : subscriptions_) {
        UpdateSources(name, subscription);
      }
    }
    for (const std::string& name : std::exchange(unsettled_, {})) {
      if (const auto subscription = subscriptions_.find(name);
          subscription != subscriptions_.end() && subscription->second.order) {
        UpdateSources(name, subscription->second);
        DeliverInOrder(name, subscription->second);
      }
    }
    for (const auto& [name, cluster] : clusters_) {
      cluster->OnTick();
    }
    for (; !joined_.empty() && joined_.front().until_ns <= clock_.MonotonicNs();
         joined_.pop_front()) {
      if (const auto subscription = subscriptions_.find(joined_.front().name);
          subscription != subscriptions_.end()) {
        subscription->second.EndJoining(joined_.front().subscriber);
      }
    }
  }

  // Subscribes to the stream on exactly the clusters that own it in the newest map.
  void UpdateSources(const std::string& name, Subscription& subscription) {
    const auto state = state_();
    std::set<std::string> owners;
    if (state != nullptr && name.starts_with('!')) {
      for (const PartitionCluster& cluster : state->map().clusters) {
        owners.insert(cluster.name);
      }
    } else if (state != nullptr) {
      if (const PlacedSymbol* const symbol = state->FindSymbol(SymbolOfStream(name))) {
        owners.insert(symbol->cluster);
        // During a migration, either cluster may have the next event. Values come only from the
        // owner.
        const ListedMigration* const migration = state->map().FindMigration(symbol->symbol);
        if (migration != nullptr && migration->phase != MigrationPhase::kSettled &&
            !RedundantStream(name).has_current_value()) {
          owners.insert({migration->from, migration->to});
        }
      }
    }
    std::erase_if(subscription.lingering,
                  [&](const auto& former) { return owners.contains(former.first); });
    for (const std::string& former : subscription.clusters) {
      if (owners.contains(former)) {
        continue;
      }
      if (Lingers(subscription, former)) {
        owners.insert(former);
        unsettled_.insert(name);
      } else {
        subscription.lingering.erase(former);
        clusters_.at(former)->Remove(name);
      }
    }
    for (const std::string& owner : owners) {
      ClusterAt(owner).Add(name);
    }
    subscription.clusters = std::move(owners);
  }

  bool Lingers(Subscription& subscription, const std::string& former) const {
    const std::int64_t now_ns = clock_.MonotonicNs();
    return subscription.order &&
           now_ns < subscription.lingering.emplace(former, now_ns + ReorderBuffer::kMaxWaitNs)
                        .first->second;
  }

  ClusterStreams& ClusterAt(const std::string& name) {
    auto& cluster = clusters_[name];
    if (cluster == nullptr) {
      cluster = std::make_unique<ClusterStreams>(ClusterStreams::Dependencies{
          .connector = connector_,
          .clock = clock_,
          .nodes = [this, name] { return NodesOf(name); },
          .deliver = [this, name](
                         const std::string& stream,
                         std::string payload) { Deliver(name, stream, std::move(payload)); },
          .deliver_value = [this, name](
                               const std::string& stream,
                               std::string_view payload) { DeliverValue(name, stream, payload); },
          .max_names = kMaxNames,
          .deliver_spare = [this](const std::string& stream,
                                  std::string_view payload) { DeliverSpare(stream, payload); }});
    }
    return *cluster;
  }

  // Returns the reachable nodes, or all nodes if none is reachable.
  [[nodiscard]] std::vector<std::string> NodesOf(const std::string& name) const {
    std::vector<std::string> all;
    std::vector<std::string> alive;
    const auto state = state_();
    const PartitionCluster* const cluster =
        state == nullptr ? nullptr : state->map().FindCluster(name);
    if (cluster == nullptr) {
      return all;
    }
    for (const PartitionNode& node : cluster->nodes) {
      if (std::ranges::any_of(state->parts().nodes, [&](const NodeReport& report) {
            return report.cluster == name && report.node == node.node &&
                   report.role != ReportedRole::kUnreachable;
          })) {
        alive.push_back(node.web_socket);
      }
      all.push_back(node.web_socket);
    }
    return alive.empty() ? all : alive;
  }

  // Delivers to all subscribers that are not waiting for the cluster's current value.
  void Deliver(const std::string& cluster, const std::string& stream, std::string payload) {
    const auto found = subscriptions_.find(stream);
    if (found == subscriptions_.end()) {
      return;
    }
    Subscription& subscription = found->second;
    if (subscription.order) {
      subscription.order->Add(std::move(payload), clock_.MonotonicNs());
      DeliverInOrder(stream, subscription);
      return;
    }
    std::vector<Subscriber> subscribers;
    subscribers.reserve(subscription.subscribers.size());
    std::ranges::set_difference(subscription.subscribers, subscription.joining[cluster],
                                std::back_inserter(subscribers));
    Send(subscribers, {.stream = stream, .payload = std::move(payload)});
  }

  void DeliverSpare(const std::string& stream, std::string_view payload) {
    if (const auto found = subscriptions_.find(stream);
        found != subscriptions_.end() && found->second.order) {
      found->second.order->AddSpare(payload);
      DeliverInOrder(stream, found->second);
    }
  }

  void DeliverInOrder(const std::string& stream, Subscription& subscription) {
    while (auto message = subscription.order->Take(clock_.MonotonicNs())) {
      Send({subscription.subscribers.begin(), subscription.subscribers.end()}, std::move(*message));
    }
    if (subscription.order->is_waiting()) {
      unsettled_.insert(stream);
    }
  }

  // Delivers the current value to the subscribers waiting for it, which ends their wait.
  void DeliverValue(const std::string& cluster, const std::string& stream,
                    std::string_view payload) {
    const auto found = subscriptions_.find(stream);
    if (found == subscriptions_.end() || found->second.joining[cluster].empty()) {
      return;
    }
    const std::set<Subscriber> waiting = std::exchange(found->second.joining[cluster], {});
    Send({waiting.begin(), waiting.end()}, {.stream = stream, .payload = std::string(payload)});
  }

  // `subscribers` are sorted, so those of one sink are adjacent.
  static void Send(const std::vector<Subscriber>& subscribers, StreamMessage message) {
    const auto shared = std::make_shared<const StreamMessage>(std::move(message));
    std::vector<SubscriberId> ids;
    ids.reserve(subscribers.size());
    for (std::size_t i = 0; i < subscribers.size(); ++i) {
      ids.push_back(subscribers[i].id);
      if (i + 1 == subscribers.size() || subscribers[i + 1].sink != subscribers[i].sink) {
        subscribers[i].sink->DeliverStream(ids, shared);
        ids.clear();
      }
    }
  }

  Connector& connector_;
  const State state_;
  const Clock& clock_;
  std::uint64_t epoch_ = 0;
  std::map<std::string, Subscription> subscriptions_;  // by stream
  // The names point into the keys of subscriptions_.
  std::set<std::pair<Subscriber, std::string_view>> streams_by_subscriber_;
  std::set<std::string> unsettled_;  // streams with a gap or a lingering cluster: see Tick
  std::deque<Joined> joined_;        // oldest first
  std::map<std::string, std::unique_ptr<ClusterStreams>> clusters_;
};

UpstreamFeed::UpstreamFeed(Connector& connector, State state, const Clock& clock)
    : impl_(std::make_unique<Impl>(connector, std::move(state), clock)) {}

UpstreamFeed::~UpstreamFeed() = default;

void UpstreamFeed::SubscribeStream(SubscriberId subscriber, StreamSink& sink, std::string name) {
  impl_->Post([this, subscriber, &sink, name = std::move(name)] {
    impl_->Subscribe({.sink = &sink, .id = subscriber}, name);
  });
}
void UpstreamFeed::UnsubscribeStream(SubscriberId subscriber, StreamSink& sink, std::string name) {
  impl_->Post([this, subscriber, &sink, name = std::move(name)] {
    impl_->Unsubscribe({.sink = &sink, .id = subscriber}, name);
  });
}
void UpstreamFeed::ForgetStreams(SubscriberId subscriber, StreamSink& sink) {
  impl_->Post([this, subscriber, &sink] { impl_->Forget({.sink = &sink, .id = subscriber}); });
}
void UpstreamFeed::Ask(MarketQuery /*query*/, std::function<void(std::string)> response) {
  impl_->Post([response = std::move(response)] { response("{}"); });
}

}  // namespace lockstep
