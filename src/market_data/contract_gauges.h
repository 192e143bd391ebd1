// Health gauges of the perpetual contracts, for metrics.
//
// Threads: Take runs on the router thread, Read on any thread.
#pragma once

#include <cstdint>
#include <map>
#include <mutex>

#include "base/strong_id.h"
#include "protocol/contract_mark.h"

namespace lockstep {

class ContractGauges {
 public:
  struct Summary {
    std::uint32_t contracts = 0;
    std::uint32_t stale = 0;
    std::uint32_t behind = 0;  // contracts with a liquidation backlog
    std::int64_t lowest_fund_equity = 0;
    std::int64_t fund_debts = 0;  // debts of flat insurance funds, which ADL cannot recover
    double max_fund_share = 0;    // of a contract's open interest, from 0 to 1
  };

  void Take(SymbolId symbol, const ContractMark& mark);
  // Covers the contracts with a mark price in the latest second, which excludes closed contracts.
  [[nodiscard]] Summary Read(std::int64_t engine_ns) const;

 private:
  mutable std::mutex mutex_;
  std::map<SymbolId, ContractMark> marks_;
};

}  // namespace lockstep
