#include "market_data/packet_feed.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "base/assert.h"
#include "lockstep_sbe/FeedPacket.h"
#include "lockstep_sbe/SymbolDefinition.h"
#include "protocol/entry.h"
#include "protocol/frame.h"
#include "protocol/wire/to_client.h"

namespace lockstep {
namespace {

constexpr std::size_t kHeaderMessageBytes = kMessageHeaderBytes + sbe::FeedPacket::sbeBlockLength();
constexpr std::size_t kHeaderBytes = kFrameHeaderBytes + kHeaderMessageBytes;

}  // namespace

PacketFeed::PacketFeed(std::uint64_t feed_id, std::int32_t member, const Clock& clock, Send send)
    : member_(member),
      clock_(clock),
      send_(std::move(send)),
      store_(feed_id),
      packet_(kHeaderBytes) {}

void PacketFeed::AddEvent(std::span<const std::byte> message) {
  LOCKSTEP_ASSERT(kHeaderBytes + kFrameHeaderBytes + message.size() <= kMaxPacketBytes);
  AppendEvent(entry_, message);
}

void PacketFeed::AddDefinition(std::span<const std::byte> message) {
  const FrameBuffer definition = DefinitionForBothVersions(message);
  AddEvent(definition);
  const std::span<std::byte> copy = std::span(entry_).last(definition.size());
  Decode<sbe::SymbolDefinition>(copy).header().account(0);
  std::ranges::fill(copy.subspan(kMessageHeaderBytes + sbe::SymbolDefinition::replyEncodingOffset(),
                                 sbe::ReplyHeader::encodedLength()),
                    std::byte{0});
}

void PacketFeed::EndEntry(bool is_replayed) {
  if (!is_replayed && has_begun_.load(std::memory_order_relaxed)) {
    for (std::span<const std::byte> rest = entry_; !rest.empty();) {
      const auto frame = rest.first(ReadFrameHeader(rest).length);
      if (packet_.size() + frame.size() > kMaxPacketBytes) {
        SendPacket();
      }
      packet_.insert(packet_.end(), frame.begin(), frame.end());
      ++message_count_;
      rest = rest.subspan(frame.size());
    }
  }
  entry_.clear();
}

void PacketFeed::Flush() {
  if (message_count_ != 0 || MaxSleepNs() == 0) {
    SendPacket();
  }
}

std::int64_t PacketFeed::MaxSleepNs() const {
  return has_begun_.load(std::memory_order_relaxed)
             ? std::max<std::int64_t>(heartbeat_due_ns_ - clock_.MonotonicNs(), 0)
             : kHeartbeatNs;
}

void PacketFeed::SendPacket() {
  WriteFrameHeader(packet_.data(), kHeaderMessageBytes);
  auto header = Encode<sbe::FeedPacket>(&packet_[kFrameHeaderBytes], kHeaderMessageBytes);
  header.feedId(store_.feed_id()).packetNumber(next_number_++).member(member_);
  header.messageCount(std::exchange(message_count_, 0)).reserved16(0);
  store_.Add(std::make_shared<const FrameBuffer>(packet_));
  send_(packet_);
  packet_.resize(kHeaderBytes);
  heartbeat_due_ns_ = clock_.MonotonicNs() + kHeartbeatNs;
}

}  // namespace lockstep
