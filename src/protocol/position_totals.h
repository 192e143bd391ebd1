// What a holding has brought so far. It follows the block of HoldingUpdate as a TrailingRecord.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>

#include "protocol/trailing_record.h"

namespace lockstep {

inline constexpr std::uint32_t kRulesOfHoldingTotals = 7;

struct HoldingTotals {
  std::int64_t realised;  // profits since the holding was opened, without fees and funding

  friend bool operator==(const HoldingTotals&, const HoldingTotals&) = default;
};

// Requires a HoldingUpdate with the shape of its template.
template <class Codec>
HoldingTotals TotalsOf(Codec& update) {
  return TrailingRecord<HoldingTotals>(
      std::as_bytes(std::span(update.buffer(), update.bufferLength())), 0);
}

// Appends the totals to a message whose other fields are set. Without any it has no such field.
template <class Codec>
void PutTotals(Codec& update, const HoldingTotals& totals) {
  if (totals != HoldingTotals{}) {
    update.putTotals(reinterpret_cast<const char*>(&totals), sizeof(totals));
  }
}

}  // namespace lockstep
