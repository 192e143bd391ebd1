// Carries messages from the feed's thread to a stream loop, in bounded memory.
//
// Subscribers must not slow the market. If the loop falls too far behind, the mailbox therefore drops
// messages, and names the subscribers that have missed one.
// Threads: the feed's thread calls Put, and the loop calls Take.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <mutex>
#include <span>
#include <unordered_set>
#include <utility>
#include <vector>

#include "market_data/feed.h"
#include "market_data/stream_feed.h"

namespace lockstep {

class StreamMailbox {
 public:
  struct Pending {
    std::vector<SubscriberId> subscribers;
    std::shared_ptr<const StreamMessage> message;
  };
  using SubscriberSet = std::unordered_set<std::uint64_t>;

  explicit StreamMailbox(std::size_t max_bytes) : max_bytes_(max_bytes) {}

  // Returns true if the mailbox was empty; the caller must then notify the loop.
  [[nodiscard]] bool Put(std::span<const SubscriberId> subscribers,
                         std::shared_ptr<const StreamMessage> message) {
    const std::lock_guard lock(mutex_);
    if (bytes_ > max_bytes_) {
      for (const SubscriberId subscriber : subscribers) {
        missed_.insert(subscriber.value());
      }
      return false;
    }
    const std::size_t payload_bytes = message->payload.size();
    const bool is_counted = payload_bytes > kLargeBytes && !large_.insert(message.get()).second;
    bytes_ += sizeof(Pending) + sizeof(StreamMessage) + subscribers.size_bytes() +
              (is_counted ? 0 : payload_bytes);
    pending_.push_back({{subscribers.begin(), subscribers.end()}, std::move(message)});
    return pending_.size() == 1;
  }

  // Swaps the messages with `taken`, which must be empty. Returns the subscribers of dropped ones.
  [[nodiscard]] SubscriberSet Take(std::vector<Pending>& taken) {
    const std::lock_guard lock(mutex_);
    taken.swap(pending_);
    bytes_ = 0;
    large_.clear();
    return std::exchange(missed_, {});
  }

 private:
  // New subscribers share the first message of an all-symbol stream, so a large message counts once.
  static constexpr std::size_t kLargeBytes = 4'096;

  const std::size_t max_bytes_;
  std::mutex mutex_;
  std::vector<Pending> pending_;
  std::size_t bytes_ = 0;
  std::unordered_set<const StreamMessage*> large_;
  SubscriberSet missed_;
};

}  // namespace lockstep
