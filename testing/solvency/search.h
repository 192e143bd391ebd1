// The adversary's search. Each seed gives one episode. Some seeds also hill-climb: they mutate the
// episode repeatedly, and keep each change that brings the colluders closer to a profit.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>

#include "testing/solvency/game.h"

namespace lockstep::solvency {

struct SearchResult {
  // For each failed check: the violation, the seed, and the plays that reproduce it.
  std::map<std::string_view, std::string> faults;
  std::uint64_t episodes = 0;
  std::uint64_t commands = 0;  // excludes price updates and clock ticks
  Tally tally;
};

// Plays consecutive seeds, starting at `first_seed`, until `is_enough` returns true.
[[nodiscard]] SearchResult Search(const Opponent& opponent, std::uint64_t first_seed,
                                  const std::function<bool(const SearchResult&)>& is_enough);

}  // namespace lockstep::solvency
