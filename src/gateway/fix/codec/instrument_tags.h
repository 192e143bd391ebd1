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

// Names the first tag that is false of the symbol. Empty if there is none. A null `symbol` stands
// for all symbols; any description would then be a filter, which the exchange does not apply.
[[nodiscard]] std::string WhyOtherInstrument(const Fields& fields, const SymbolInfo* symbol);

}  // namespace lockstep::fix
