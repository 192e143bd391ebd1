#include "client/feed_subscriptions.h"

#include <algorithm>

#include "base/time_units.h"

namespace lockstep {
namespace {

// A node may have a stale partition map, or none yet.
constexpr std::int64_t kSubscribeAgainNs = 200 * kNsPerMs;

}  // namespace

void FeedSubscriptions::Subscribe(std::uint32_t symbol, std::uint8_t kind) {
  if (std::ranges::any_of(subscriptions_, [&](const Subscription& known) {
        return known.symbol == symbol && known.kind == kind;
      })) {
    return;
  }
  subscriptions_.push_back({.symbol = symbol, .kind = kind});
  if (node_) {
    SendSubscribe(subscriptions_.back());
    // The next read reports a failure.
    static_cast<void>(nodes_[*node_].connection().Flush());
  }
}

void FeedSubscriptions::SendSubscribe(Subscription& subscription) {
  static_cast<void>(nodes_[*node_].connection().Queue(
      commands_.Subscribe(subscription.symbol, subscription.kind)));
  subscription.id = commands_.last_request_id();
  subscription.due_ns = INT64_MAX;
}

void FeedSubscriptions::Unsubscribe(std::uint32_t symbol, std::uint8_t kind) {
  std::erase_if(subscriptions_, [&](const Subscription& known) {
    return known.symbol == symbol && known.kind == kind;
  });
  Send(commands_.Unsubscribe(symbol, kind));
}

void FeedSubscriptions::Send(std::span<const std::byte> message) {
  if (node_) {
    static_cast<void>(nodes_[*node_].connection().Send(message));
  }
}

void FeedSubscriptions::Place(std::size_t target) {
  if (subscriptions_.empty()) {
    return;
  }
  for (std::size_t step = 1; !node_ && step <= nodes_.size(); ++step) {
    const std::size_t node = (target + step) % nodes_.size();  // the target comes last
    if (nodes_[node].IsReady()) {
      node_ = node;
      ++connection_;
      for (Subscription& subscription : subscriptions_) {
        subscription.due_ns = 0;
      }
    }
  }
  if (!node_) {
    return;
  }
  const std::int64_t now_ns = clock_.MonotonicNs();
  for (Subscription& subscription : subscriptions_) {
    if (now_ns >= subscription.due_ns) {
      SendSubscribe(subscription);
    }
  }
  static_cast<void>(nodes_[*node_].connection().Flush());
}

std::optional<std::uint32_t> FeedSubscriptions::Retry(const RequestId& id) {
  const auto refused = std::ranges::find(subscriptions_, id, &Subscription::id);
  if (refused == subscriptions_.end()) {
    return std::nullopt;
  }
  refused->due_ns = clock_.MonotonicNs() + kSubscribeAgainNs;
  return refused->symbol;
}

}  // namespace lockstep
