// A packet of the UDP feed, split into its messages.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "lockstep_sbe/FeedPacket.h"

namespace lockstep {

struct ReceivedPacket {
  std::uint64_t feed_id = 0;
  std::uint64_t number = 0;
  std::int32_t member = 0;
  std::vector<std::vector<std::byte>> messages;  // without their framing headers

  // A packet that still lacks its messages.
  [[nodiscard]] static ReceivedPacket Begin(const sbe::FeedPacket& header);
  // Returns nullopt unless the datagram is one whole packet.
  [[nodiscard]] static std::optional<ReceivedPacket> Parse(std::span<const std::byte> datagram);

  friend bool operator==(const ReceivedPacket&, const ReceivedPacket&) = default;
};

}  // namespace lockstep
