// What a feed needs from the session with its cluster.
//
// Threads: the caller holds the session's lock.
#pragma once

#include <cstdint>
#include <functional>

namespace lockstep {

class FeedLink {
 public:
  virtual ~FeedLink() = default;

  // See ClusterClient::Subscribe and Unsubscribe.
  virtual void Join(std::uint32_t symbol, std::uint8_t kind) = 0;
  virtual void Leave(std::uint32_t symbol, std::uint8_t kind) = 0;
  // Sends a FeedResendRequest to the node that has the subscriptions.
  virtual void RequestPackets(std::uint64_t feed_id, std::uint64_t first, std::uint32_t count) = 0;
  // Queues a call of a user's handler.
  virtual void Defer(std::function<void()> call) = 0;
};

}  // namespace lockstep
