// A position's running totals, which follow the HoldingUpdate block as a TrailingRecord.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>

#include "protocol/trailing_record.h"

namespace lockstep {

struct PositionTotals {
  std::int64_t realised;  // realised PnL since the position opened, before fees and funding

  friend bool operator==(const PositionTotals&, const PositionTotals&) = default;
};

// Requires a well-formed HoldingUpdate.
template <class Codec>
PositionTotals TotalsOf(Codec& update) {
  return TrailingRecord<PositionTotals>(
      std::as_bytes(std::span(update.buffer(), update.bufferLength())), 0);
}

// Appends the totals to an otherwise complete message. Omits the field if they are all zero.
template <class Codec>
void PutTotals(Codec& update, const PositionTotals& totals) {
  if (totals != PositionTotals{}) {
    update.putTotals(reinterpret_cast<const char*>(&totals), sizeof(totals));
  }
}

}  // namespace lockstep
