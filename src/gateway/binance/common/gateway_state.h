// State that all endpoints of the dialect share.
//
// Threads: the trading loop.
#pragma once

#include <algorithm>
#include <cstdint>
#include <functional>
#include <map>

#include "base/clock.h"
#include "base/strong_id.h"
#include "gateway/rate_limit/rate_limits.h"
#include "protocol/contract_mark.h"
#include "protocol/reference_data.h"
#include "routing/partition_view.h"

namespace lockstep {

struct GatewayState {
  const Clock& clock;
  ReferenceData reference;    // from the events of the ring
  std::int64_t position = 0;  // of the newest log entry whose events have all come
  RateLimits limits;
  std::int64_t applied_ns = 0;  // when that entry was sequenced
  // The engine's position, which may be ahead of what this loop has seen. Null: it is not.
  std::function<std::int64_t()> engine_position = nullptr;
  std::map<SymbolId, ContractMark> marks = {};  // the last one of each perpetual contract
  const PartitionView* partition = nullptr;     // null: there are no other clusters

  [[nodiscard]] ContractMark MarkOf(SymbolId symbol) const {
    const auto known = marks.find(symbol);
    return known == marks.end() ? ContractMark() : known->second;
  }

  // The position up to which history must have recorded before it answers, so that it includes
  // everything that a client can know. The client may have learned it from another gateway, which
  // has read the events before this loop.
  [[nodiscard]] std::int64_t PositionToRead() const {
    return engine_position == nullptr ? position : std::max(position, engine_position());
  }
};

}  // namespace lockstep
