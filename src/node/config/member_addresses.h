// The addresses of a cluster's members for clients, from the settings.
#pragma once

#include <vector>

#include "base/status.h"
#include "gateway/cluster_addresses.h"
#include "node/config/exchange_config.h"

namespace lockstep {

// `rest` and `sbe` have the forms of ParseAddress; https:// in `rest` means TLS. kInvalidArgument:
// the text names the member and the error.
[[nodiscard]] Result<ClusterAddresses> ReadMemberAddresses(
    const std::vector<ClusterMember>& members);

}  // namespace lockstep
