// Which requests belong to the cluster that has the perpetual contracts. Nodes and edges agree on this.
#pragma once

#include <optional>
#include <string>

#include "gateway/api/endpoint.h"
#include "gateway/api/parameters.h"
#include "routing/partition_state.h"

namespace lockstep {

// Whether the request moves money from the free balance into the futures wallet.
[[nodiscard]] bool FillsFuturesWallet(const Endpoint& endpoint, const Parameters& parameters);

// The name in the partition map of the contract whose cluster answers the request; if the request names
// none, that of any contract. Nothing: it is a request of spot, or every cluster can answer it.
// `state` may be null.
[[nodiscard]] std::optional<std::string> ContractOf(const Endpoint& endpoint,
                                                    const Parameters& parameters,
                                                    const PartitionState* state);

}  // namespace lockstep
