#include "sdk/feeds/received_packet.h"

#include "client/wire.h"
#include "protocol/frame.h"

namespace lockstep {
namespace {

// Removes the first frame, and returns its message; empty: there is no whole frame.
std::span<const std::byte> TakeFramedMessage(std::span<const std::byte>& rest) {
  const FrameHeader header =
      rest.size() < kFrameHeaderBytes ? FrameHeader{} : ReadFrameHeader(rest);
  if (header.encoding != kFrameEncodingSbe || header.length <= kFrameHeaderBytes ||
      header.length > rest.size()) {
    return {};
  }
  const auto message = rest.first(header.length).subspan(kFrameHeaderBytes);
  rest = rest.subspan(header.length);
  return message;
}

}  // namespace

ReceivedPacket ReceivedPacket::Begin(const sbe::FeedPacket& header) {
  return {.feed_id = header.feedId(),
          .number = header.packetNumber(),
          .member = header.member(),
          .messages = {}};
}

std::optional<ReceivedPacket> ReceivedPacket::Parse(std::span<const std::byte> datagram) {
  const auto header = As<sbe::FeedPacket>(TakeFramedMessage(datagram));
  if (!header) {
    return std::nullopt;
  }
  ReceivedPacket packet = Begin(*header);
  for (auto message = TakeFramedMessage(datagram); !message.empty();
       message = TakeFramedMessage(datagram)) {
    packet.messages.emplace_back(message.begin(), message.end());
  }
  if (!datagram.empty() || packet.messages.size() != header->messageCount()) {
    return std::nullopt;
  }
  return packet;
}

}  // namespace lockstep
