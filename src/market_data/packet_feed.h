// Packs the book changes, states and mark prices of all symbols into the numbered packets of the UDP feed.
// docs/trade/udp-feed.md describes what a receiver sees.
//
// Shape: a packet is a FeedPacket and the messages that it counts, each with its framing header.
// Every packet is stored before it is sent, so a receiver can always ask for one that it missed.
// Threads: any thread may call Begin and use the store; the router thread calls everything else.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <span>

#include "base/clock.h"
#include "base/time_units.h"
#include "market_data/feed_messages.h"
#include "market_data/packet_store.h"

namespace lockstep {

class PacketFeed {
 public:
  // Leaves room for the headers of a tunnel in an Ethernet frame.
  static constexpr std::size_t kMaxPacketBytes = 1'400;
  // After this long without a packet, the feed sends an empty one, so that receivers notice a loss.
  static constexpr std::int64_t kHeartbeatNs = 100 * kNsPerMs;

  // Must not block.
  using Send = std::function<void(std::span<const std::byte> packet)>;

  // `member`: the sender's id in its cluster, or -1. `clock` must outlive the feed.
  PacketFeed(std::uint64_t feed_id, std::int32_t member, const Clock& clock, Send send);

  // Nothing is sent before this call, so that a starting node does not repeat its old log.
  void Begin() { has_begun_.store(true, std::memory_order_relaxed); }
  [[nodiscard]] const PacketStore& store() const { return store_; }

  // Adds a Trade or a BookUpdate to the current log entry.
  void AddEvent(std::span<const std::byte> message);
  // Adds a SymbolDefinition, without the account and the request that caused it.
  void AddDefinition(std::span<const std::byte> message);
  // Adds a StatusUpdate or a MarkPriceUpdate, which already has its framing header.
  void AddFrame(std::span<const std::byte> frame) {
    entry_.insert(entry_.end(), frame.begin(), frame.end());
  }
  // Sends the packets that the entry has filled. The messages of a replayed entry are dropped.
  void EndEntry(bool is_replayed);
  // Sends the rest, or a heartbeat if one is due. Call this at the end of each duty cycle.
  void Flush();
  // The time until Flush must be called again.
  [[nodiscard]] std::int64_t MaxSleepNs() const;

 private:
  void SendPacket();

  const std::int32_t member_;
  const Clock& clock_;
  const Send send_;
  PacketStore store_;
  std::atomic<bool> has_begun_{false};

  FrameBuffer entry_;   // the messages of the current log entry
  FrameBuffer packet_;  // room for the FeedPacket, then `message_count_` messages
  std::uint16_t message_count_ = 0;
  std::uint64_t next_number_ = 1;
  std::int64_t heartbeat_due_ns_ = 0;
};

}  // namespace lockstep
