// Reads the addresses of a cluster's members from the settings.
#pragma once

#include <string>
#include <vector>

#include "base/status.h"
#include "gateway/cluster_addresses.h"
#include "node/config/exchange_config.h"

namespace lockstep {

// `rest` and `sbe` use the formats of ParseAddress; https:// in `rest` means TLS. Returns
// kInvalidArgument, naming the member and the error.
[[nodiscard]] Result<ClusterAddresses> ReadMemberAddresses(
    const std::vector<ClusterMember>& members);

// Where the other members send their HTTP requests: the member's peer port, or else `rest`.
[[nodiscard]] std::string PeerAddressOf(const ClusterMember& member);

}  // namespace lockstep
