// How the perpetual contracts are doing, for metrics.
//
// Threads: Take: the router's. Read: any.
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
    std::uint32_t behind = 0;  // with liquidations
    std::int64_t lowest_fund_equity = 0;
    std::int64_t fund_debts = 0;  // of the funds that hold nothing, so that ADL cannot recover it
    double max_fund_share = 0;    // of a contract's open interest, from 0 to 1
  };

  void Take(SymbolId symbol, const ContractMark& mark);
  // Of the contracts that had a mark in the newest second: closed ones have none.
  [[nodiscard]] Summary Read(std::int64_t engine_ns) const;

 private:
  mutable std::mutex mutex_;
  std::map<SymbolId, ContractMark> marks_;
};

}  // namespace lockstep
