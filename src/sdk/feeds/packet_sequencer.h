// Follows the UDP feed of the node that has a cluster's subscriptions. It ignores other feeds,
// delivers the packets in order and once, and requests lost ones from the node.
//
// Errors: if the feed makes no progress, or the node no longer has a packet, the sequencer calls
// `on_break`. It starts again with the next packet that arrives.
// Threads: the caller holds the session's lock.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <span>
#include <utility>

#include "base/time_units.h"
#include "sdk/feeds/feed_link.h"
#include "sdk/feeds/received_packet.h"

namespace lockstep {

class PacketSequencer {
 public:
  static constexpr std::int64_t kMaxSilenceNs = 500 * kNsPerMs;  // five heartbeats

  PacketSequencer(FeedLink& link, std::function<void(const ReceivedPacket&)> on_packet,
                  std::function<void()> on_break)
      : link_(link), on_packet_(std::move(on_packet)), on_break_(std::move(on_break)) {}

  // Call when the subscriptions have moved to another connection.
  void Reset() { feed_ = {}; }
  // Call this at least every few tens of milliseconds, even without packets.
  void HandlePackets(std::span<const ReceivedPacket> packets, std::int64_t now_ns);
  // Takes each message of the connection. Returns whether it was part of a resend.
  bool HandleMessage(std::span<const std::byte> message);

  [[nodiscard]] std::uint64_t resent() const { return resent_; }

 private:
  struct Feed {
    std::uint64_t id = 0;    // 0: the node has not named its feed
    std::uint64_t next = 0;  // 0: any packet may be the first
    std::int64_t progress_ns = 0;
    std::int64_t next_request_ns = 0;
    bool awaits_response = false;
    std::map<std::uint64_t, ReceivedPacket> held;  // the packets after a gap, by number
    ReceivedPacket partial;                        // a resent packet
    std::size_t missing_messages = 0;              // of `partial`
  };

  void Accept(const ReceivedPacket& packet);
  void RequestMissing();
  void Break();

  FeedLink& link_;
  const std::function<void(const ReceivedPacket&)> on_packet_;
  const std::function<void()> on_break_;
  Feed feed_;
  std::int64_t now_ns_ = 0;
  std::uint64_t resent_ = 0;
};

}  // namespace lockstep
