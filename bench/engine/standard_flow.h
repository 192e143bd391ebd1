// Reads a tape: an order flow that several engines can execute, so that they can be compared.
//
// File: 64-byte header "PEERFLW1", then 32-byte records, little-endian; plain or compressed with
// zstd. tapes.py writes such files.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "base/status.h"

namespace lockstep {

struct FlowRecord {
  enum Type : std::uint8_t { kLimit = 1, kImmediate = 2, kCancel = 3, kReprice = 4 };
  static constexpr std::uint32_t kOwners = 1'000;
  static constexpr std::uint32_t kSymbols = 256;

  std::uint8_t type;
  std::uint8_t side;       // 0 ask, 1 bid
  std::uint16_t symbol;    // from 0
  std::uint32_t owner;     // from 1
  std::uint64_t order_id;  // consecutive from 1, in order of placement
  std::int64_t price;
  std::int64_t quantity;
};
static_assert(sizeof(FlowRecord) == 32);

struct StandardFlow {
  std::vector<FlowRecord> records;
  std::size_t prefill = 0;  // records that only fill the book before the measurement
};

// Fails unless all types, symbols, owners and order ids are in range.
[[nodiscard]] Result<StandardFlow> ReadStandardFlow(const std::string& path);

}  // namespace lockstep
