// Reads the standard order flow, a single-symbol tape for comparing engines, and converts it to log
// entries.
//
// File: 64-byte header "PEERFLW1", then 32-byte records, little-endian; plain or compressed with
// zstd.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "base/status.h"

namespace lockstep {

struct FlowRecord {
  std::uint8_t type;  // 1 limit, 2 immediate-or-cancel, 3 cancel, 4 reprice, 5 reduce
  std::uint8_t side;  // 0 ask, 1 bid
  std::uint16_t reserved;
  std::uint32_t owner;  // 1 to 1,000
  // Consecutive from 1 in order of placement, like the ids that our engine assigns.
  std::uint64_t order_id;
  std::int64_t price;
  std::int64_t quantity;
};
static_assert(sizeof(FlowRecord) == 32);

struct StandardFlow {
  std::vector<FlowRecord> records;
  std::size_t prefill = 0;  // records that only fill the book before the measurement
};

[[nodiscard]] Result<StandardFlow> ReadStandardFlow(const std::string& path);

// Log entries, stored back to back in one block.
struct EncodedEntries {
  std::vector<std::byte> bytes;
  std::vector<std::size_t> offsets;  // entry i is bytes[offsets[i], offsets[i + 1])
  std::vector<std::uint32_t> commands;
};

// Encodes the commands that create the market: symbol 1 and `accounts` funded accounts.
[[nodiscard]] EncodedEntries EncodeMarket(std::uint32_t accounts, std::uint32_t rules);

struct FlowStyle {
  bool client_ids = false;  // commands name their orders by client order id, as FIX clients do
  bool sessions = false;    // each owner sends through a durable session, which record 0 opens
};

// Encodes records [from, to) as entries of at most `batch_bytes`; 0 gives one command per entry.
[[nodiscard]] EncodedEntries EncodeFlow(const StandardFlow& flow, std::size_t from, std::size_t to,
                                        std::size_t batch_bytes, FlowStyle style = {});

}  // namespace lockstep
