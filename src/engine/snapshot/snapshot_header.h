// The header of the engine's part of a snapshot: see docs/reference/formats/snapshot.md.
#pragma once

#include <cstdint>

#include "base/state_machine.h"
#include "base/status.h"
#include "engine/config/pool_sizes.h"

namespace lockstep {

// A snapshot uses the oldest version that can hold the state, so an older release can read it
// whenever that release could also have applied the log. What requires each version:
//   1  Nothing: the log has set no pool sizes. The header ends after the digest.
//   2  The log has set pool sizes.
//   3  The state has a rules number.
//   4  The rules include transfers between clusters.
//   5  A symbol has migrated between clusters, or is migrating.
//   6  An open order has a trigger.
//   7  The same under rules with trailing stops; or there has been an order list.
//   8  An open order is an iceberg, a symbol has a price range or an auction, or a countdown runs.
//   9  There have been fee tiers, an account has a profile, a symbol has limits, an open order is
//      pegged, a perpetual contract exists, there has been a durable session, an account has an
//      owner, there is a guard table, or work is pending or suspended.
//  10  A service has kept records in the log, or there is a timeline table.
struct SnapshotHeader {
  static constexpr std::uint64_t kMagic = 0x3145'4e49'474e'454cULL;  // "LENGINE1", little-endian

  std::uint64_t magic;
  std::uint32_t version;
  std::uint32_t asset_count;
  std::uint32_t symbol_count;
  std::uint32_t account_count;
  std::uint32_t pair_count;
  std::uint32_t source_count;
  std::uint64_t order_count;  // resting in the books
  std::uint64_t request_count;
  std::uint64_t balance_count;
  std::int64_t now_ns;
  std::int64_t log_position;
  std::int64_t term;
  std::uint64_t digest;
  // ---- since version 2 ----
  PoolSizes sizes;      // in force; all 0: the log has set none
  std::uint32_t rules;  // in force; 0 in version 2
  // ---- since version 3 ----
  std::uint64_t sequenced_slots;  // result slots that sequenced requests hold
  // ---- since version 4 ----
  std::uint32_t transfer_pairs;
  std::uint32_t open_transfers;
  std::uint32_t refused_transfers;
  // Since rules 8: 0, or the pool of accounts that the custody tables need, at least 1.
  std::uint32_t custody_accounts;
  // ---- since version 5 ----
  std::uint32_t migrations;    // symbols that have been part of a migration
  std::uint32_t sub_accounts;  // since rules 9: accounts with a known owner
  // ---- since version 6 ----
  std::uint32_t extended_orders;  // open orders with a row in the AttributeTable
  std::uint32_t waiting_orders;   // extended orders outside the books
  // ---- since version 7 ----
  std::uint64_t last_list_id;
  std::uint32_t lists;
  std::uint8_t has_pending_work;  // since rules 9: 0 or 1
  std::uint8_t has_guards;        // since rules 9: 0 or 1
  std::uint16_t suspended_work;   // since rules 9: a SuspendedWork
  // ---- since version 8 ----
  std::uint32_t auctions;  // symbols with a price range or an auction
  std::uint32_t countdowns;
  // ---- since version 9 ----
  std::uint32_t fee_asset;         // slot of the asset in which volume is counted; 0: none
  std::uint32_t fee_series;        // how often that asset has changed
  std::uint32_t account_profiles;  // accounts with a profile
  std::uint32_t symbol_limits;     // symbols with limits
  std::uint32_t contracts;         // perpetual contracts
  // Since rules 8: 0, or the pool of accounts that the session table needs, at least 1.
  std::uint32_t session_accounts;
  // ---- since version 10 ----
  std::uint32_t has_records;   // 0 or 1
  std::uint32_t has_timeline;  // 0 or 1

  // Pool sizes that can hold the state and whatever the rest of the log may add.
  [[nodiscard]] PoolSizes NeededSizes() const;
};
static_assert(sizeof(SnapshotHeader) == 216);

// Writes only the fields that the header's version has.
[[nodiscard]] bool WriteSnapshotHeader(SnapshotWriter& writer, const SnapshotHeader& header);

// Zeroes the fields that the version lacks. Returns kUnimplemented if the state's rules
// number is above `newest_rules`, or if a newer release wrote the snapshot.
[[nodiscard]] Status ReadSnapshotHeader(SnapshotReader& reader, std::uint32_t newest_rules,
                                        SnapshotHeader& header);

}  // namespace lockstep
