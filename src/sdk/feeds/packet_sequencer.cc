#include "sdk/feeds/packet_sequencer.h"

#include <algorithm>

#include "client/wire.h"
#include "lockstep_sbe/FeedResendEnd.h"

namespace lockstep {
namespace {

constexpr std::size_t kMaxHeldPackets = 16'384;
// A node sends 256 packets for a request, and takes 100 requests a second.
constexpr std::uint64_t kPacketsPerRequest = 256;
constexpr std::int64_t kPacketRequestPauseNs = 11 * kNsPerMs;

}  // namespace

void PacketSequencer::HandlePackets(std::span<const ReceivedPacket> packets, std::int64_t now_ns) {
  now_ns_ = now_ns;
  if (feed_.id == 0) {
    // The response to an empty request names the feed. A node without a feed rejects it.
    if (!std::exchange(feed_.awaits_response, true)) {
      link_.RequestPackets(0, 0, 0);
    }
    return;
  }
  for (const ReceivedPacket& packet : packets) {
    if (packet.feed_id == feed_.id) {
      feed_.next = feed_.next == 0 ? packet.number : feed_.next;
      Accept(packet);
    }
  }
  if (feed_.next != 0 &&
      (now_ns - feed_.progress_ns > kMaxSilenceNs || feed_.held.size() > kMaxHeldPackets)) {
    Break();
  }
  RequestMissing();
}

bool PacketSequencer::HandleMessage(std::span<const std::byte> message) {
  if (feed_.missing_messages != 0) {
    --feed_.missing_messages;
    feed_.partial.messages.emplace_back(message.begin(), message.end());
  } else if (const auto header = As<sbe::FeedPacket>(message)) {
    feed_.partial = ReceivedPacket::Begin(*header);
    feed_.missing_messages = header->messageCount();
  } else if (const auto end = As<sbe::FeedResendEnd>(message)) {
    feed_.id = end->feedId();
    feed_.awaits_response = false;
    if (feed_.next != 0 && end->firstPacket() == feed_.next) {
      Break();  // the response lacked the packet
    }
    return true;
  } else {
    return false;
  }
  if (feed_.missing_messages == 0 && feed_.next != 0) {
    ++resent_;
    Accept(feed_.partial);
  }
  return true;
}

void PacketSequencer::Accept(const ReceivedPacket& packet) {
  if (packet.number > feed_.next) {
    feed_.held.try_emplace(packet.number, packet);
  } else if (packet.number == feed_.next) {
    feed_.progress_ns = now_ns_;
    on_packet_(packet);
    while (const auto held = feed_.held.extract(++feed_.next)) {
      on_packet_(held.mapped());
    }
  }
}

void PacketSequencer::RequestMissing() {
  if (feed_.held.empty() || feed_.awaits_response || now_ns_ < feed_.next_request_ns) {
    return;
  }
  feed_.awaits_response = true;
  feed_.next_request_ns = now_ns_ + kPacketRequestPauseNs;
  // One request covers several gaps.
  const std::uint64_t count = std::min(feed_.held.rbegin()->first - feed_.next, kPacketsPerRequest);
  link_.RequestPackets(feed_.id, feed_.next, static_cast<std::uint32_t>(count));
}

void PacketSequencer::Break() {
  feed_.next = 0;
  feed_.held.clear();
  feed_.awaits_response = false;
  on_break_();
}

}  // namespace lockstep
