// The subscribers of one stream, grouped by the sink through which messages reach them.
//
// The gateways limit the number of subscriptions of a connection, and so the size of this list.
// Threads: one.
#pragma once

#include <algorithm>
#include <span>
#include <vector>

#include "market_data/feed.h"

namespace lockstep {

template <class Sink>
class Subscribers {
 public:
  // Returns false if the subscriber was already present.
  bool Add(SubscriberId subscriber, Sink& sink) {
    auto it = std::find_if(groups_.begin(), groups_.end(),
                           [&](const Group& group) { return group.sink == &sink; });
    if (it == groups_.end()) {
      groups_.push_back({.sink = &sink, .subscribers = {}});
      it = groups_.end() - 1;
    }
    if (std::find(it->subscribers.begin(), it->subscribers.end(), subscriber) !=
        it->subscribers.end()) {
      return false;
    }
    it->subscribers.push_back(subscriber);
    return true;
  }

  // Returns false if the subscriber was not present.
  bool Remove(SubscriberId subscriber) {
    return RemoveWhere(subscriber, [](const Group&) { return true; });
  }
  // Removes the subscriber only if it belongs to `sink`.
  bool Remove(SubscriberId subscriber, const Sink& sink) {
    return RemoveWhere(subscriber, [&](const Group& group) { return group.sink == &sink; });
  }

  [[nodiscard]] bool empty() const { return groups_.empty(); }

  // Calls visit(Sink&, std::span<const SubscriberId>) once for each sink.
  template <class Visitor>
  void Visit(Visitor&& visit) const {
    for (const Group& group : groups_) {
      visit(*group.sink, std::span<const SubscriberId>(group.subscribers));
    }
  }

 private:
  struct Group {
    Sink* sink;
    std::vector<SubscriberId> subscribers;
  };

  template <class Which>
  bool RemoveWhere(SubscriberId subscriber, Which&& which) {
    for (auto it = groups_.begin(); it != groups_.end(); ++it) {
      if (which(*it) && std::erase(it->subscribers, subscriber) > 0) {
        if (it->subscribers.empty()) {
          groups_.erase(it);
        }
        return true;
      }
    }
    return false;
  }

  std::vector<Group> groups_;  // each with at least one subscriber
};

}  // namespace lockstep
