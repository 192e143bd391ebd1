// What a holding has brought so far. It follows the block of HoldingUpdate as a TrailingRecord.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>

#include "protocol/trailing_record.h"

namespace lockstep {

struct PositionTotals {
  std::int64_t realised;  // profits since the holding was opened, without fees and funding

  friend bool operator==(const PositionTotals&, const PositionTotals&) = default;
};

// Requires a HoldingUpdate with the shape of its template.
template <class Codec>
PositionTotals TotalsOf(Codec& update) {
  return TrailingRecord<PositionTotals>(
      std::as_bytes(std::span(update.buffer(), update.bufferLength())), 0);
}

// Appends the totals to a message whose other fields are set. Without any it has no such field.
template <class Codec>
void PutTotals(Codec& update, const PositionTotals& totals) {
  if (totals != PositionTotals{}) {
    update.putTotals(reinterpret_cast<const char*>(&totals), sizeof(totals));
  }
}

}  // namespace lockstep
