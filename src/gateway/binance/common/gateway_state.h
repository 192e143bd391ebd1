// The state that all endpoints of one loop share.
//
// Threads: the trading loop.
#pragma once

#include <algorithm>
#include <cstdint>
#include <functional>
#include <map>

#include "base/clock.h"
#include "base/strong_id.h"
#include "client/routing/partition_view.h"
#include "gateway/binance/common/migration_records.h"
#include "gateway/rate_limit/rate_limits.h"
#include "protocol/contract_mark.h"
#include "protocol/contracts.h"
#include "protocol/reference_data.h"

namespace lockstep {

struct GatewayState {
  const Clock& clock;
  ReferenceData reference;        // built from the event ring
  std::int64_t log_position = 0;  // the newest entry whose events have all arrived
  RateLimits limits;
  std::int64_t applied_ns = 0;  // when that entry was sequenced
  // Returns the engine's log position, which may be ahead of this loop. Null if it never is.
  std::function<std::int64_t()> engine_position = nullptr;
  std::map<SymbolId, ContractMark> marks = {};  // the latest mark of each contract
  const PartitionView* partition = nullptr;     // null: there are no other clusters
  std::map<SymbolId, FeedRows> feeds = {};      // the price feeds of each contract
  // Whether an unfillable futures FOK order gets -5021, instead of a response with status EXPIRED.
  bool rejects_unfilled_fok = false;
  MigrationRecords migrations = {};

  [[nodiscard]] ContractMark MarkOf(SymbolId symbol) const {
    const auto known = marks.find(symbol);
    return known == marks.end() ? ContractMark() : known->second;
  }

  [[nodiscard]] bool IsTradedHere(const SymbolInfo& symbol) const {
    return partition == nullptr ||
           partition->Find(symbol.name).place == PartitionView::Place::kHere;
  }

  // Returns the log position that history must reach before a read, so that the result includes
  // everything the client may have seen. Another gateway may have read the events before this loop.
  [[nodiscard]] std::int64_t PositionToRead() const {
    return engine_position == nullptr ? log_position : std::max(log_position, engine_position());
  }
};

}  // namespace lockstep
