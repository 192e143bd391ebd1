// Per-account limits on a symbol: the filters MAX_POSITION, MAX_NUM_ALGO_ORDERS,
// MAX_NUM_ICEBERG_ORDERS and MAX_NUM_ORDER_LISTS. CreateSymbol, SetSymbolRules and SymbolDefinition
// carry them as a TrailingRecord, which in a SymbolDefinition also has the time of a delisting.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>

#include "protocol/trailing_record.h"

namespace lockstep {

// 0 disables a limit.
struct SymbolLimits {
  std::int64_t max_position;  // lots: the account's balance plus its open buy orders
  std::uint32_t max_trigger_orders;
  std::uint32_t max_icebergs;
  std::uint32_t max_order_lists;
  std::uint32_t reserved;

  friend bool operator==(const SymbolLimits&, const SymbolLimits&) = default;
};
static_assert(sizeof(SymbolLimits) == 24);

constexpr bool AreValid(const SymbolLimits& limits) { return limits.max_position >= 0; }

inline SymbolLimits LimitsOf(std::span<const std::byte> message) {
  auto limits = TrailingRecord<SymbolLimits>(message, 0);
  limits.reserved = 0;
  return limits;
}

// Appends the limits to an otherwise complete message. Omits the field if they are all zero.
template <class Codec>
void PutLimits(Codec& codec, const SymbolLimits& limits) {
  if (limits != SymbolLimits{}) {
    codec.putLimits(reinterpret_cast<const char*>(&limits), sizeof(limits));
  }
}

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
