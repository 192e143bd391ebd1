// The parameter `symbols`, a JSON list of names, in requests whose symbols may belong to several
// clusters.
//
// Threads: pure.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "routing/partition_state.h"

namespace lockstep {

// ["A","B"]
[[nodiscard]] std::string SymbolListOf(const std::vector<std::string>& names);

// The names in the list, by the clusters that own them. Empty: the list is empty, or has a name
// that no cluster owns.
[[nodiscard]] std::map<std::string, std::vector<std::string>> SymbolsByCluster(
    std::string_view list, const PartitionState& state);

}  // namespace lockstep
