// Selects the perpetual contracts that a request covers.
#pragma once

#include <vector>

#include "base/strong_id.h"
#include "gateway/binance/common/gateway_state.h"
#include "protocol/reference_data.h"

namespace lockstep {

// Returns `one`, or all contracts sorted by id if it is null.
inline std::vector<const SymbolInfo*> ListContracts(const GatewayState& state,
                                                    const SymbolInfo* one = nullptr) {
  if (one != nullptr) {
    return {one};
  }
  std::vector<const SymbolInfo*> contracts;
  // Every contract has an entry in `feeds`, so this loop skips the spot symbols.
  for (const auto& [id, feeds] : state.feeds) {
    if (const SymbolInfo* const symbol = state.reference.FindSymbol(id);
        symbol != nullptr && symbol->perpetual) {
      contracts.push_back(symbol);
    }
  }
  return contracts;
}

inline std::vector<SymbolId> ListContractIds(const GatewayState& state, const SymbolInfo* one) {
  std::vector<SymbolId> ids;
  for (const SymbolInfo* symbol : ListContracts(state, one)) {
    ids.push_back(symbol->id);
  }
  return ids;
}

}  // namespace lockstep
