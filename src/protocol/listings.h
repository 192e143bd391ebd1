// What the engine and its readers share about renamed assets and delisted spot symbols.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>

#include "protocol/symbol_limits.h"
#include "protocol/trailing_record.h"

namespace lockstep {

// An asset keeps every name that it has had, in a record of fixed size.
inline constexpr std::size_t kMaxFormerNames = 4;

// The TrailingRecord of a SymbolDefinition. Without a delisting, it ends after the limits.
struct DefinitionTrailer {
  SymbolLimits limits;
  std::int64_t delist_ns;
};

inline std::int64_t DelistNsOf(std::span<const std::byte> symbol_definition) {
  return TrailingRecord<DefinitionTrailer>(symbol_definition, 0).delist_ns;
}

// Appends the record to an otherwise complete SymbolDefinition.
template <class Codec>
void PutDefinitionTrailer(Codec& codec, const DefinitionTrailer& trailer) {
  if (trailer.delist_ns == 0) {
    PutLimits(codec, trailer.limits);
  } else {
    codec.putLimits(reinterpret_cast<const char*>(&trailer), sizeof(trailer));
  }
}

}  // namespace lockstep
