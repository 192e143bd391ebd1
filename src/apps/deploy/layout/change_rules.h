// Refuses a change that would lose a majority, strand money or drop an operator's edit.
// Threads: pure functions.
#pragma once

#include <set>
#include <string>

#include "apps/deploy/layout/exchange_directory.h"
#include "apps/deploy/layout/layout.h"
#include "apps/deploy/layout/live_state.h"
#include "base/status.h"

namespace lockstep::setup {

struct Change {
  const Layout& layout;
  const Layout& applied;  // after an interruption, some bundles may be newer than this
  const ExchangeDirectory& exchange;
};

// Both return kInvalidArgument with the line in the layout. The first needs no running exchange.
[[nodiscard]] Status CheckChange(const Change& change);
[[nodiscard]] Status CheckChange(const Change& change, const LiveState& live);

// kUnavailable: without the node of `host`, fewer than a majority of its cluster would serve.
[[nodiscard]] Status CheckMajorityWithout(const Layout& layout, const PlannedHost& host,
                                          const std::set<std::string>& serving);

}  // namespace lockstep::setup
