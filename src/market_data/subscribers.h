// The subscribers of one stream, grouped by the sink through which messages reach them.
//
// Cost: Add and Remove do not depend on the number of subscribers. The router must survive all of
// them leaving at once, because the engine waits for it.
// Threads: one.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <span>
#include <unordered_map>
#include <vector>

#include "market_data/feed.h"

namespace lockstep {

template <class Sink>
class Subscribers {
 public:
  // Returns false if the subscriber was already present.
  bool Add(SubscriberId subscriber, Sink& sink) {
    auto group = std::ranges::find(groups_, &sink, &Group::sink);
    if (group == groups_.end()) {
      group = groups_.insert(group, Group{.sink = &sink, .subscribers = {}, .index_of = {}});
    }
    return group->Add(subscriber);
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
    std::vector<SubscriberId> subscribers;  // in no particular order
    std::unordered_map<std::uint64_t, std::size_t> index_of;

    bool Add(SubscriberId subscriber) {
      const bool is_new = index_of.try_emplace(subscriber.value(), subscribers.size()).second;
      if (is_new) {
        subscribers.push_back(subscriber);
      }
      return is_new;
    }

    bool Remove(SubscriberId subscriber) {
      const auto found = index_of.find(subscriber.value());
      if (found == index_of.end()) {
        return false;
      }
      subscribers[found->second] = subscribers.back();
      index_of.at(subscribers.back().value()) = found->second;
      subscribers.pop_back();
      index_of.erase(found);
      return true;
    }
  };

  template <class Which>
  bool RemoveWhere(SubscriberId subscriber, Which&& which) {
    for (auto it = groups_.begin(); it != groups_.end(); ++it) {
      if (which(*it) && it->Remove(subscriber)) {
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
