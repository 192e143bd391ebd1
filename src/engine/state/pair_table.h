// What one account has open on one symbol, as its limits count it. Not part of snapshots or the digest: it
// follows from the open orders.
#pragma once

#include <cstdint>

#include "base/int128.h"

namespace lockstep {

struct OpenCounts {
  // Of all purchases. Only counted while the symbol has a maximum position. Orders that have locked nothing
  // yet may be of any size, so 64 bits are not enough.
  Int128 bought_lots;
  std::uint32_t trigger_orders;
  std::uint32_t icebergs;
  std::uint32_t lists;
  std::uint32_t reserved;

  friend bool operator==(const OpenCounts&, const OpenCounts&) = default;
};
static_assert(sizeof(OpenCounts) == 32);

}  // namespace lockstep
