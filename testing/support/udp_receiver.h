// The client's side of the UDP feed, as docs/trade/udp-feed.md describes it. Anything invalid fails
// the test.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "base/os/posix_file.h"
#include "client/sbe_client.h"
#include "sdk/feeds/received_packet.h"
#include "testing/support/order_book_fold.h"

namespace lockstep {

[[nodiscard]] ReceivedPacket ParseValidPacket(std::span<const std::byte> datagram);

class UdpReceiver {
 public:
  // Listens on a free port of 127.0.0.1.
  UdpReceiver();
  // Joins `group` on the network of `own_address`.
  UdpReceiver(const std::string& group, std::uint16_t port, const std::string& own_address);

  [[nodiscard]] std::uint16_t port() const;
  // Returns nullopt if nothing arrives within a minute.
  [[nodiscard]] std::optional<ReceivedPacket> Receive() const;

 private:
  FileDescriptor socket_;
};

struct ResentPackets {
  std::vector<ReceivedPacket> packets;
  std::uint64_t feed_id = 0;  // from the FeedResendEnd
  std::string refusal;        // the error and the text of a SessionReject
};

// Sends a FeedResendRequest, and reads the response.
ResentPackets RequestPackets(SbeClient& session, std::uint64_t feed_id, std::uint64_t first,
                             std::uint32_t count);

// One symbol's book, from a snapshot and then from packets.
class PacketBook {
 public:
  // Starts with an empty book, before the symbol's first event.
  explicit PacketBook(std::uint32_t symbol) : symbol_(symbol) {}
  // Starts with a snapshot over TCP.
  PacketBook(std::uint32_t symbol, SbeClient& session);

  // Skips the messages that the book already reflects. A gap fails the test.
  void Apply(const ReceivedPacket& packet);

  [[nodiscard]] std::uint64_t sequence() const { return sequence_; }
  // Bids, then asks, in priority order.
  [[nodiscard]] std::vector<FoldedOrder> Orders() const;

 private:
  void ApplyMessage(std::span<const std::byte> message);

  std::uint32_t symbol_;
  std::uint64_t sequence_ = 0;
  OrderBookFold orders_;
};

}  // namespace lockstep
