// A node's report that another cluster trades a symbol.
//
// Threads: any; the functions have no state.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "base/status.h"
#include "lockstep/client.h"

namespace lockstep {

struct SymbolRedirect {
  std::string cluster;
  std::vector<sdk::NodeAddress> nodes;
  std::uint64_t epoch = 0;  // of the map that contains this
};

// Reads a Redirect that names a cluster. Nothing: this is another message.
[[nodiscard]] std::optional<SymbolRedirect> ReadMove(std::span<const std::byte> redirect);

// Asks a node over REST which cluster has a symbol. Nothing: this node's cluster, or none. Errors:
// those of RestClient; kUnavailable: the node does not know; kCorruption: the answer is invalid.
[[nodiscard]] Result<std::optional<SymbolRedirect>> AskForMove(const std::string& rest_address,
                                                               const std::string& symbol,
                                                               std::int64_t timeout_ms);

}  // namespace lockstep
