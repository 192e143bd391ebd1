// Tells one build of the program from another.
#pragma once

#include <cstdint>

namespace lockstep {

// The first four bytes of the running program's ELF build id, as `readelf -n` prints them.
// 0 if the program has none.
[[nodiscard]] std::uint32_t ShortBuildId();

}  // namespace lockstep
