// Draws the screen of `lockstep top` as lines of text: book, trades and latency.
//
// Shape: a fixed number of lines of about 80 columns. With `colour`, prices are wrapped in ANSI
// escape codes and the text stays the same. Pure functions.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "apps/top/top_model.h"

namespace lockstep {

// Number of lines besides the book's levels: 4 above, the spread, 3 below.
inline constexpr std::size_t kTopOtherLines = 8;

// `levels` is per side. Returns 2 · levels + kTopOtherLines lines.
[[nodiscard]] std::vector<std::string> DrawTop(const TopModel& model, std::size_t levels,
                                               bool colour);

}  // namespace lockstep
