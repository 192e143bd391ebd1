// Reads the client addresses of a cluster's members from the settings.
#pragma once

#include <vector>

#include "base/status.h"
#include "gateway/cluster_addresses.h"
#include "node/config/exchange_config.h"

namespace lockstep {

// `rest` and `sbe` use the formats of ParseAddress; https:// in `rest` means TLS. Returns
// kInvalidArgument, naming the member and the error.
[[nodiscard]] Result<ClusterAddresses> ReadMemberAddresses(
    const std::vector<ClusterMember>& members);

}  // namespace lockstep
