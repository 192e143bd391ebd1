// The contents of a perpetual contract's MarkPrice event, in the event's units.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>

#include "lockstep_sbe/MarkPrice.h"
#include "protocol/entry.h"

namespace lockstep {

struct ContractMark {
  std::int64_t time_ns = 0;  // 0: no event yet
  std::int64_t mark = 0;
  std::int64_t index = 0;
  std::int64_t funding_rate = 0;  // predicted rate for the next funding
  std::int64_t next_funding_ns = 0;
  std::int64_t open_interest = 0;
  std::int64_t fund_equity = 0;
  std::int64_t fund_lots = 0;
  bool is_stale = false;
  bool is_behind = false;  // liquidations have a backlog
};

inline ContractMark MarkOf(std::span<const std::byte> event) {
  auto mark = Decode<sbe::MarkPrice>(event);
  return {.time_ns = mark.header().timestampNs(),
          .mark = mark.mark(),
          .index = mark.index(),
          .funding_rate = mark.nextFundingRate(),
          .next_funding_ns = mark.nextFundingNs(),
          .open_interest = mark.openInterest(),
          .fund_equity = mark.fundEquity(),
          .fund_lots = mark.fundQuantity(),
          .is_stale = mark.isStale() != 0,
          .is_behind = mark.isBehind() != 0};
}

}  // namespace lockstep
