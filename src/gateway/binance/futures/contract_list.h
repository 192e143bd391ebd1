// Selects the perpetual contracts that a request covers.
#pragma once

#include <vector>

#include "base/strong_id.h"
#include "protocol/reference_data.h"

namespace lockstep {

// Returns `one`, or all contracts sorted by id if it is null.
inline std::vector<const SymbolInfo*> ListContracts(const ReferenceData& reference,
                                                    const SymbolInfo* one = nullptr) {
  if (one != nullptr) {
    return {one};
  }
  std::vector<const SymbolInfo*> contracts;
  for (const auto& [id, symbol] : reference.symbols()) {
    if (symbol.perpetual) {
      contracts.push_back(&symbol);
    }
  }
  return contracts;
}

inline std::vector<SymbolId> ListContractIds(const ReferenceData& reference,
                                             const SymbolInfo* one) {
  std::vector<SymbolId> ids;
  for (const SymbolInfo* symbol : ListContracts(reference, one)) {
    ids.push_back(symbol->id);
  }
  return ids;
}

}  // namespace lockstep
