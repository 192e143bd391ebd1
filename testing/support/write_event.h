// Writes an event into a ring, for tests and benchmarks of the ring's readers.
#pragma once

#include <algorithm>
#include <cstddef>
#include <utility>

#include "base/threads/event_ring.h"
#include "protocol/commands.h"
#include "protocol/entry.h"

namespace lockstep::testing_support {

// Calls `fill` with the codec. Does not publish the event. The `data_bytes` of variable-length data
// stay zero, which decodes as empty strings.
template <class Codec, class Fill>
void WriteEvent(EventRing& ring, Fill&& fill, std::size_t data_bytes = 0) {
  const std::size_t bytes = kMessageHeaderBytes + Codec::sbeBlockLength() + data_bytes;
  std::byte* at = ring.Claim(bytes);
  std::fill(at, at + bytes, std::byte{0});
  auto codec = Encode<Codec>(at, bytes);
  std::forward<Fill>(fill)(codec);
  ring.Commit(bytes);
}

}  // namespace lockstep::testing_support
