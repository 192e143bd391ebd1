// One loop's copy of the log's migration records, from which it reports crossings to an edge. The
// copy follows the event ring, so it is exact at each response of the engine.
//
// Threads: the trading loop.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <span>

#include "base/strong_id.h"
#include "client/routing/partition_view.h"
#include "gateway/api/crossings.h"
#include "lockstep_sbe/SymbolRole.h"
#include "protocol/reference_data.h"

namespace lockstep {

struct QueryResponse;

class MigrationRecords {
 public:
  void OnMoveReport(std::span<const std::byte> report);

  // See Crossings::migrations.
  [[nodiscard]] std::uint64_t version() const { return version_; }
  // Whether a symbol that has migrated away still has orders here. Balance events then include the
  // funds that those orders lock.
  [[nodiscard]] bool has_orders_to_drop() const { return dropping_ != 0; }

  // The crossings for a read of orders, and for the response to EngineQueries::QueryWallet.
  [[nodiscard]] Crossings Report(const ReferenceData& reference, const PartitionView* partition);
  [[nodiscard]] Crossings Report(const ReferenceData& reference, const PartitionView* partition,
                                 const QueryResponse& wallet);

 private:
  struct Record {
    std::uint64_t number = 0;
    sbe::SymbolRole::Value role = sbe::SymbolRole::OPEN;
    // AWAY: orders remain to be removed. OPEN: the map has not shown the end of the migration.
    bool is_unfinished = false;

    [[nodiscard]] bool IsDropping() const { return role == sbe::SymbolRole::AWAY && is_unfinished; }
  };

  void Set(SymbolId symbol, const Record& record);

  std::map<SymbolId, Record> records_;
  std::set<SymbolId> crossing_;  // frozen, or open and unfinished
  std::uint64_t version_ = 0;
  int dropping_ = 0;
};

}  // namespace lockstep
