// The adversary's search. Each seed gives one episode. Some seeds go on to climb: they change the episode
// again and again, and keep each change that brings the colluders nearer to a profit.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>

#include "testing/solvency/game.h"

namespace lockstep::solvency {

struct SearchResult {
  // For each check that has failed: what has happened, the seed, and the plays that are needed.
  std::map<std::string_view, std::string> faults;
  std::uint64_t episodes = 0;
  std::uint64_t commands = 0;  // without the feeds' prices and the ticks of the clock
  Tally tally;
};

// Plays the seeds from `first_seed` on, until `is_enough` says so.
[[nodiscard]] SearchResult Search(const Opponent& opponent, std::uint64_t first_seed,
                                  const std::function<bool(const SearchResult&)>& is_enough);

}  // namespace lockstep::solvency
