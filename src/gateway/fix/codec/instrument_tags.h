// Checks the tags that describe an instrument besides its Symbol (55).
//
// Threads: any.
#pragma once

#include <string>
#include <string_view>

#include "gateway/fix/codec/message.h"
#include "protocol/reference_data.h"

namespace lockstep::fix {

// The value of SecurityType (167).
[[nodiscard]] inline std::string_view SecurityTypeOf(const SymbolInfo& symbol) {
  return symbol.perpetual ? "FUT" : "FOR";
}

// Names the first tag that contradicts the symbol; empty if none does. A null `symbol` means all
// symbols. A tag that would then act as a filter is refused, because the exchange applies none.
[[nodiscard]] std::string WhyOtherInstrument(const Fields& fields, const SymbolInfo* symbol);

}  // namespace lockstep::fix
