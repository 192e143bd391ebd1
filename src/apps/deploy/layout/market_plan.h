// The `lockstep admin` commands that give an exchange the map and the markets of its layout.
// Threads: pure functions.
#pragma once

#include <string>
#include <vector>

#include "apps/deploy/layout/exchange_directory.h"
#include "apps/deploy/layout/layout.h"
#include "apps/deploy/layout/live_state.h"

namespace lockstep::setup {

using AdminWords = std::vector<std::string>;

// Adds the clusters to the map. If there was no Coordinator, also adds the home cluster's assets
// and symbols.
[[nodiscard]] std::vector<AdminWords> MapCommands(const Layout& layout, const LiveState& live);

// Opens the missing markets, and migrates those that are on another cluster. Never closes one.
// `applied` has the feeds that the contracts were last given.
[[nodiscard]] std::vector<AdminWords> MarketCommands(const Layout& layout, const Layout& applied,
                                                     const ExchangeDirectory& exchange,
                                                     const LiveState& live);

}  // namespace lockstep::setup
