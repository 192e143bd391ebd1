// What nodes and edges must agree on when there are several clusters: which cluster serves a
// request, and how an edge fetches the funds for an order.
//
// Threads: pure.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "client/routing/partition_state.h"
#include "gateway/api/endpoint.h"
#include "gateway/api/parameters.h"

namespace lockstep {

// Formats the value of the `symbols` parameter: ["A","B"].
[[nodiscard]] std::string FormatSymbolList(const std::vector<std::string>& names);

// Groups the names in a `symbols` list by the cluster that owns them. Empty if the list is empty or
// no cluster owns one of the names.
[[nodiscard]] std::map<std::string, std::vector<std::string>> SymbolsByCluster(
    std::string_view list, const PartitionState& state);

// Returns whether the request transfers funds from the spot balance into the futures wallet.
[[nodiscard]] bool FundsFuturesWallet(const Endpoint& endpoint, const Parameters& parameters);

// Returns the partition map's name for the contract whose cluster serves the request, or for any
// contract if the request names none. Empty for a spot request, and if any cluster can serve it.
// `state` may be null.
[[nodiscard]] std::optional<std::string> FindRoutingContract(const Endpoint& endpoint,
                                                             const Parameters& parameters,
                                                             const PartitionState* state);

// Returns whether the endpoint withdraws funds or pays a sub-account. An edge funds both.
[[nodiscard]] constexpr bool PaysOut(const Endpoint& endpoint) {
  return endpoint.id == EndpointId::kApplyWithdrawal ||
         endpoint.id == EndpointId::kSubAccountTransfer;
}

// Returns whether the endpoint concerns payments or a statement, and so belongs to one cluster.
[[nodiscard]] constexpr bool IsWalletEndpoint(const Endpoint& endpoint) {
  return (endpoint.id >= EndpointId::kDepositAddress && endpoint.id <= EndpointId::kStatement) ||
         endpoint.id == EndpointId::kFiatOrders || endpoint.id == EndpointId::kDepositAddressList;
}

// Returns whether the endpoint lists deposits or withdrawals. Any cluster can have manual ones.
[[nodiscard]] constexpr bool ListsPayments(const Endpoint& endpoint) {
  return endpoint.id == EndpointId::kDeposits || endpoint.id == EndpointId::kWithdrawals ||
         endpoint.id == EndpointId::kFiatOrders;
}

// Returns the cluster of such a request: the one that it names, otherwise the custody cluster,
// otherwise the first. Requires a map with a cluster.
[[nodiscard]] const PartitionCluster& FindWalletCluster(const Parameters& parameters,
                                                        const PartitionMap& map);

// Returns whether the endpoint is a command on a spot market, which an edge may have to fund.
[[nodiscard]] constexpr bool TradesSpot(const Endpoint& endpoint) {
  return endpoint.security == Security::kTrade && !IsFutures(endpoint);
}

// Headers that an edge sends to a node. With the first, an underfunded order gets a response with
// the missing amount, and may be resent. With the second, the node does not place the order but
// transfers the account's funds: "B USDT 250000000" sends up to that many units to cluster B. The
// signed order is the user's authorization for the transfer. On the WebSocket API, the request's
// members "mayTransfer" and "fetch" have the same meaning.
inline constexpr std::string_view kMayTransferHeader = "X-Lockstep-May-Transfer";
inline constexpr std::string_view kFetchHeader = "X-Lockstep-Fetch";

// With this header, any cluster responds to a request for a list of payments with its own part:
//     {"skip":10,"limit":5,"depth":15,"times":[…],"rows":[…]}
// The part has the cluster's newest `depth` rows, and their creation times in nanoseconds. The edge
// merges the parts, and takes the page that `skip` and `limit` select from the newest `depth` rows.
inline constexpr std::string_view kPartHeader = "X-Lockstep-Part";

struct FundsFetch {
  std::string to;  // the target cluster
  std::string asset;
  std::int64_t units = 0;
};
// Parses kFetchHeader. Returns null if the value is malformed.
[[nodiscard]] std::shared_ptr<const FundsFetch> ParseFundsFetch(std::string_view text);
[[nodiscard]] std::string ToText(const FundsFetch& fetch);

}  // namespace lockstep
