#include "engine/snapshot/snapshot_header.h"

#include <algorithm>
#include <cstddef>
#include <span>
#include <string>

#include "engine/state/list_table.h"
#include "engine/state/snapshot_io.h"

namespace lockstep {
namespace {

constexpr std::uint32_t kNewestVersion = 10;
constexpr std::size_t kFirstHeaderBytes = offsetof(SnapshotHeader, sizes);
static_assert(kFirstHeaderBytes == 88);
constexpr std::size_t HeaderBytes(std::uint32_t version) {
  return version == 1   ? kFirstHeaderBytes
         : version == 2 ? offsetof(SnapshotHeader, sequenced_slots)
         : version == 3 ? offsetof(SnapshotHeader, transfer_pairs)
         : version == 4 ? offsetof(SnapshotHeader, migrations)
         : version == 5 ? offsetof(SnapshotHeader, extended_orders)
         : version == 6 ? offsetof(SnapshotHeader, last_list_id)
         : version == 7 ? offsetof(SnapshotHeader, auctions)
         : version == 8 ? offsetof(SnapshotHeader, fee_asset)
         : version == 9 ? offsetof(SnapshotHeader, has_records)
                        : sizeof(SnapshotHeader);
}
static_assert(HeaderBytes(2) == 120 && HeaderBytes(3) == 128 && HeaderBytes(4) == 144 &&
              HeaderBytes(5) == 152 && HeaderBytes(6) == 160 && HeaderBytes(7) == 176 &&
              HeaderBytes(8) == 184 && HeaderBytes(9) == 208);

}  // namespace

bool WriteSnapshotHeader(SnapshotWriter& writer, const SnapshotHeader& header) {
  return writer.Write(BytesOf(header).first(HeaderBytes(header.version)));
}

Status ReadSnapshotHeader(SnapshotReader& reader, std::uint32_t newest_rules,
                          SnapshotHeader& header) {
  header = {};
  const auto bytes = std::as_writable_bytes(std::span<SnapshotHeader, 1>(&header, 1));
  LOCKSTEP_RETURN_IF_ERROR(reader.Read(bytes.first(kFirstHeaderBytes)));
  if (header.magic != SnapshotHeader::kMagic) {
    return Corrupt("this is not a snapshot (wrong magic number)");
  }
  if (header.version == 0 || header.version > kNewestVersion) {
    return {StatusCode::kUnimplemented,
            "engine snapshot: version " + std::to_string(header.version) +
                "; this program can read up to version " + std::to_string(kNewestVersion)};
  }
  LOCKSTEP_RETURN_IF_ERROR(
      reader.Read(bytes.first(HeaderBytes(header.version)).subspan(kFirstHeaderBytes)));
  if (header.rules > newest_rules) {
    return {StatusCode::kUnimplemented, "engine snapshot: it has rules " +
                                            std::to_string(header.rules) +
                                            "; this program knows rules up to " +
                                            std::to_string(newest_rules) + ". Use a newer program"};
  }
  const PoolSizes needed = header.NeededSizes();
  for (std::size_t i = 0; i < kPools; ++i) {
    if (needed[i] > kLargestLibraryPools[i]) {
      return Corrupt("it needs larger pools than an engine can have");
    }
  }
  return Status::Ok();
}

PoolSizes SnapshotHeader::NeededSizes() const {
  // The pools of accounts and of sources also limit the transfers and the peer clusters.
  const std::uint64_t held[kPools] = {
      std::max(
          {account_count, open_transfers, refused_transfers, custody_accounts, session_accounts}),
      asset_count,
      std::max(symbol_count, migrations),
      std::max(order_count + waiting_orders, ListTable::OrdersFor(lists)),
      pair_count,
      request_count + sequenced_slots,
      std::max(source_count, transfer_pairs)};
  PoolSizes needed{};
  for (std::size_t i = 0; i < kPools; ++i) {
    needed[i] = static_cast<std::uint32_t>(
        std::min(std::max(std::uint64_t{sizes[i]}, held[i]), std::uint64_t{UINT32_MAX}));
  }
  return needed;
}

}  // namespace lockstep
