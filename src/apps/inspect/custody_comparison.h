// Compares the books with the custody's figures: a table with the columns asset and amount.
#pragma once

#include <span>
#include <string>

#include "apps/inspect/cut/consolidation.h"
#include "base/status.h"

namespace lockstep {

// Prints a row for each asset. kInvalidArgument: the file cannot be read; the message names the
// line. kCorruption: the custody holds too little of an asset, or does not list one that it needs.
[[nodiscard]] Status CompareWithCustody(std::span<const ConsolidatedAsset> assets,
                                        const std::string& path);

}  // namespace lockstep
