// The header of the engine's part of a snapshot. docs/formats/snapshot.md describes what follows it.
#pragma once

#include <cstdint>

#include "base/state_machine.h"
#include "base/status.h"
#include "engine/config/pool_sizes.h"

namespace lockstep {

// The first bytes of the engine's part of a snapshot.
struct SnapshotHeader {
  std::uint64_t magic;
  std::uint32_t version;
  std::uint32_t asset_count;
  std::uint32_t symbol_count;
  std::uint32_t account_count;
  std::uint32_t pair_count;
  std::uint32_t source_count;
  std::uint64_t order_count;
  std::uint64_t request_count;
  std::uint64_t balance_count;
  std::int64_t now_ns;
  std::int64_t position;
  std::int64_t term;
  std::uint64_t digest;
  // ---- only since version 2 ----
  PoolSizes sizes;      // in force; all 0: the log has not named any
  std::uint32_t rules;  // in force; 0 in version 2
  // ---- only since version 3 ----
  std::uint64_t counted_places;  // of the results of counted requests
  // ---- only since version 4 ----
  std::uint32_t transfer_pairs;
  std::uint32_t open_transfers;
  std::uint32_t refused_transfers;
  std::uint32_t reserved;
  // ---- only since version 5 ----
  std::uint32_t moves;  // symbols that a move between clusters has named
  std::uint32_t reserved2;
  // ---- only since version 6 ----
  std::uint32_t triggers;  // open orders with a trigger, or in a list, icebergs, and pegged ones
  std::uint32_t waiting;   // of those: orders that are not in the book
  // ---- only since version 7 ----
  std::uint64_t last_list_id;
  std::uint32_t lists;
  std::uint32_t reserved3;
  // ---- only since version 8 ----
  std::uint32_t auctions;  // symbols with a price range, or with a call
  std::uint32_t countdowns;
  // ---- only since version 9 ----
  std::uint32_t fee_asset;      // slot of the asset in which volume counts; 0: none
  std::uint32_t fee_series;     // how often that has changed
  std::uint32_t account_terms;  // accounts that have any
  std::uint32_t symbol_limits;  // symbols that have any
  std::uint32_t contracts;      // perpetual ones
  std::uint32_t reserved4;

  // Sizes of pools that have room for the state and for whatever the following log may add.
  [[nodiscard]] PoolSizes NeededSizes() const;
};
static_assert(sizeof(SnapshotHeader) == 208);

// kUnimplemented: the state has rules above `newest_rules`, or a newer program wrote the snapshot.
[[nodiscard]] Status ReadSnapshotHeader(SnapshotReader& reader, std::uint32_t newest_rules,
                                        SnapshotHeader& header);

}  // namespace lockstep
