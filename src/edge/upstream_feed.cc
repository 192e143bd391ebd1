#include "edge/upstream_feed.h"

#include <algorithm>
#include <chrono>
#include <deque>
#include <iterator>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "edge/cluster_streams.h"
#include "edge/redundant_stream.h"
#include "edge/reorder_buffer.h"
#include "edge/stream_numbers.h"
#include "gateway/streams/stream_path.h"

namespace lockstep {
namespace {

constexpr auto kFeedTick = std::chrono::milliseconds(20);
// Time to wait for the present value of a stream. Some streams have none, and nodes of an earlier
// version do not send it.
constexpr std::int64_t kFeedPatienceNs = 1'000'000'000;

}  // namespace

class UpstreamFeed::Impl {
 public:
  Impl(Connector& connector, State state, const Clock& clock)
      : connector_(connector), state_(std::move(state)), clock_(clock) {
    connector_.loop().Every(kFeedTick, [this] { Tick(); });
  }
  void Post(std::function<void()> work) { connector_.loop().Post(std::move(work)); }

  void Subscribe(SubscriberId subscriber, StreamSink& sink, const std::string& name) {
    Wanted& wanted = wanted_[name];
    const bool others_have_it = !wanted.subscribers.empty();
    wanted.subscribers.insert(subscriber);
    wanted.sink = &sink;
    if (!others_have_it && !SequenceKeyOf(name).empty()) {
      wanted.order.emplace(name);
    }
    names_of_[subscriber].insert(name);
    Place(name, wanted);
    if (others_have_it && RedundantStream(name).tells_values()) {
      for (const std::string& cluster : wanted.clusters) {
        wanted.joining.insert({cluster, subscriber});
        ClusterAt(cluster).AskForValue(name);
      }
      joined_.push_back({.until_ns = clock_.MonotonicNs() + kFeedPatienceNs,
                         .name = name,
                         .subscriber = subscriber});
    }
  }

  void Unsubscribe(SubscriberId subscriber, const std::string& name) {
    const auto found = wanted_.find(name);
    if (found == wanted_.end() || found->second.subscribers.erase(subscriber) == 0) {
      return;
    }
    std::erase_if(found->second.joining,
                  [subscriber](const auto& joining) { return joining.second == subscriber; });
    if (const auto names = names_of_.find(subscriber);
        names->second.erase(name) != 0 && names->second.empty()) {
      names_of_.erase(names);
    }
    if (found->second.subscribers.empty()) {
      for (const std::string& cluster : found->second.clusters) {
        clusters_.at(cluster)->Remove(name);
      }
      wanted_.erase(found);
    }
  }

  void Forget(SubscriberId subscriber) {
    const auto found = names_of_.find(subscriber);
    if (found == names_of_.end()) {
      return;
    }
    for (const std::string& name : std::set<std::string>(found->second)) {
      Unsubscribe(subscriber, name);
    }
  }

 private:
  struct Wanted {
    std::set<SubscriberId> subscribers;
    StreamSink* sink = nullptr;
    std::set<std::string> clusters;  // that send it
    // Subscribers that wait for a cluster's present value. They get nothing else of that cluster before.
    std::set<std::pair<std::string, SubscriberId>> joining;
    std::optional<ReorderBuffer> order;  // of a numbered stream
    // Former clusters of the symbol, whose last messages may be on their way, and until when.
    std::map<std::string, std::int64_t> lingering;
  };
  struct Joined {
    std::int64_t until_ns;
    std::string name;
    SubscriberId subscriber;
  };

  void Tick() {
    const auto state = state_();
    if (state != nullptr && state->map().epoch != epoch_) {
      epoch_ = state->map().epoch;
      for (auto& [name, wanted] : wanted_) {
        Place(name, wanted);
      }
    }
    for (const std::string& name : std::exchange(unsettled_, {})) {
      if (const auto wanted = wanted_.find(name); wanted != wanted_.end() && wanted->second.order) {
        Place(name, wanted->second);
        DeliverInOrder(name, wanted->second);
      }
    }
    for (const auto& [name, cluster] : clusters_) {
      cluster->OnTick();
    }
    for (; !joined_.empty() && joined_.front().until_ns <= clock_.MonotonicNs();
         joined_.pop_front()) {
      if (const auto wanted = wanted_.find(joined_.front().name); wanted != wanted_.end()) {
        std::erase_if(wanted->second.joining, [this](const auto& joining) {
          return joining.second == joined_.front().subscriber;
        });
      }
    }
  }

  // Subscribes to the stream at the clusters that have it by the newest map, and only there.
  void Place(const std::string& name, Wanted& wanted) {
    const auto state = state_();
    std::set<std::string> owners;
    if (state != nullptr && name.starts_with('!')) {
      for (const PartitionCluster& cluster : state->map().clusters) {
        owners.insert(cluster.name);
      }
    } else if (state != nullptr) {
      if (const PlacedSymbol* const symbol = state->FindSymbol(SymbolOfStream(name))) {
        owners.insert(symbol->cluster);
        // Until the market has moved, both clusters may have the next event. Values come from its
        // owner alone.
        const ListedMove* const move = state->map().FindMove(symbol->symbol);
        if (move != nullptr && move->phase != MigrationPhase::kSettled &&
            !RedundantStream(name).tells_values()) {
          owners.insert({move->from, move->to});
        }
      }
    }
    std::erase_if(wanted.lingering,
                  [&](const auto& former) { return owners.contains(former.first); });
    for (const std::string& former : wanted.clusters) {
      if (owners.contains(former)) {
        continue;
      }
      if (Lingers(wanted, former)) {
        owners.insert(former);
        unsettled_.insert(name);
      } else {
        wanted.lingering.erase(former);
        clusters_.at(former)->Remove(name);
      }
    }
    for (const std::string& owner : owners) {
      ClusterAt(owner).Add(name);
    }
    wanted.clusters = std::move(owners);
  }

  bool Lingers(Wanted& wanted, const std::string& former) const {
    const std::int64_t now_ns = clock_.MonotonicNs();
    return wanted.order &&
           now_ns <
               wanted.lingering.emplace(former, now_ns + ReorderBuffer::kMaxWaitNs).first->second;
  }

  ClusterStreams& ClusterAt(const std::string& name) {
    auto& cluster = clusters_[name];
    if (cluster == nullptr) {
      cluster = std::make_unique<ClusterStreams>(ClusterStreams::Surroundings{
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

  // The nodes that answer; all nodes, if none does.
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
                   report.role != NodeRole::kUnreachable;
          })) {
        alive.push_back(node.web_socket);
      }
      all.push_back(node.web_socket);
    }
    return alive.empty() ? all : alive;
  }

  // To all subscribers that do not wait for the cluster's present value.
  void Deliver(const std::string& cluster, const std::string& stream, std::string payload) {
    const auto found = wanted_.find(stream);
    if (found == wanted_.end()) {
      return;
    }
    Wanted& wanted = found->second;
    if (wanted.order) {
      wanted.order->Add(std::move(payload), clock_.MonotonicNs());
      DeliverInOrder(stream, wanted);
      return;
    }
    std::vector<SubscriberId> subscribers;
    subscribers.reserve(wanted.subscribers.size());
    std::ranges::copy_if(
        wanted.subscribers, std::back_inserter(subscribers), [&](SubscriberId subscriber) {
          return wanted.joining.empty() || !wanted.joining.contains({cluster, subscriber});
        });
    Send(wanted, subscribers, {.stream = stream, .payload = std::move(payload)});
  }

  void DeliverSpare(const std::string& stream, std::string_view payload) {
    if (const auto found = wanted_.find(stream); found != wanted_.end() && found->second.order) {
      found->second.order->AddSpare(payload);
      DeliverInOrder(stream, found->second);
    }
  }

  void DeliverInOrder(const std::string& stream, Wanted& wanted) {
    while (auto message = wanted.order->Take(clock_.MonotonicNs())) {
      Send(wanted, {wanted.subscribers.begin(), wanted.subscribers.end()}, std::move(*message));
    }
    if (wanted.order->is_waiting()) {
      unsettled_.insert(stream);
    }
  }

  // To the subscribers that wait for it; they wait no longer.
  void DeliverValue(const std::string& cluster, const std::string& stream,
                    std::string_view payload) {
    const auto found = wanted_.find(stream);
    if (found == wanted_.end() || found->second.joining.empty()) {
      return;
    }
    std::vector<SubscriberId> subscribers;
    std::erase_if(found->second.joining, [&](const auto& joining) {
      const bool is_answered = joining.first == cluster;
      if (is_answered) {
        subscribers.push_back(joining.second);
      }
      return is_answered;
    });
    Send(found->second, subscribers, {.stream = stream, .payload = std::string(payload)});
  }

  static void Send(const Wanted& wanted, const std::vector<SubscriberId>& subscribers,
                   StreamMessage message) {
    if (!subscribers.empty()) {
      wanted.sink->DeliverStream(subscribers,
                                 std::make_shared<const StreamMessage>(std::move(message)));
    }
  }

  Connector& connector_;
  const State state_;
  const Clock& clock_;
  std::uint64_t epoch_ = 0;
  std::map<std::string, Wanted> wanted_;  // by stream
  std::map<SubscriberId, std::set<std::string>> names_of_;
  std::set<std::string> unsettled_;  // streams with a gap or a lingering cluster: see Tick
  std::deque<Joined> joined_;        // oldest first
  std::map<std::string, std::unique_ptr<ClusterStreams>> clusters_;
};

UpstreamFeed::UpstreamFeed(Connector& connector, State state, const Clock& clock)
    : impl_(std::make_unique<Impl>(connector, std::move(state), clock)) {}

UpstreamFeed::~UpstreamFeed() = default;

void UpstreamFeed::SubscribeStream(SubscriberId subscriber, StreamSink& sink, std::string name) {
  impl_->Post([this, subscriber, &sink, name = std::move(name)] {
    impl_->Subscribe(subscriber, sink, name);
  });
}
void UpstreamFeed::UnsubscribeStream(SubscriberId subscriber, StreamSink& /*sink*/,
                                     std::string name) {
  impl_->Post([this, subscriber, name = std::move(name)] { impl_->Unsubscribe(subscriber, name); });
}
void UpstreamFeed::ForgetStreams(SubscriberId subscriber, StreamSink& /*sink*/) {
  impl_->Post([this, subscriber] { impl_->Forget(subscriber); });
}
void UpstreamFeed::Ask(MarketQuery /*query*/, std::function<void(std::string)> response) {
  impl_->Post([response = std::move(response)] { response("{}"); });
}

}  // namespace lockstep
