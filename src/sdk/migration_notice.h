// A node's redirect to the cluster that owns a symbol.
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
  std::uint64_t epoch = 0;  // of the partition map that assigns the symbol
};

// Parses a Redirect that names a cluster. Returns nullopt for any other message.
[[nodiscard]] std::optional<SymbolRedirect> ParseSymbolRedirect(
    std::span<const std::byte> redirect);

// Asks a node over REST which cluster owns a symbol. Returns nullopt if the node's own cluster
// does, or none. Errors: as for RestClient; kUnavailable: the node does not know; kCorruption: the
// response is invalid.
[[nodiscard]] Result<std::optional<SymbolRedirect>> QuerySymbolRedirect(
    const std::string& rest_address, const std::string& symbol, std::int64_t timeout_ms);

}  // namespace lockstep
