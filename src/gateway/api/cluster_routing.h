// What nodes and edges must agree on when there are several clusters: which cluster serves a
// request, and the headers that they exchange.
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

// Returns the partition map's name for the contract whose cluster serves the request, or for any
// contract if the request names none. Empty for a spot request, and if any cluster can serve it.
// `state` may be null.
[[nodiscard]] std::optional<std::string> FindRoutingContract(const Endpoint& endpoint,
                                                             const Parameters& parameters,
                                                             const PartitionState* state);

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

// Returns the cluster that serves a wallet request: the one that it names, otherwise the custody
// cluster, otherwise the first. Requires a map with a cluster.
[[nodiscard]] const PartitionCluster& FindWalletCluster(const Parameters& parameters,
                                                        const PartitionMap& map);

// Returns whether the endpoint shows an account's spot balances.
[[nodiscard]] constexpr bool ShowsBalances(const Endpoint& endpoint) {
  return endpoint.id == EndpointId::kAccount || endpoint.id == EndpointId::kUserAssets ||
         endpoint.id == EndpointId::kCoins;
}

// The value of Via in a request that an edge or a Coordinator relays (RFC 9110 §7.6.3).
inline constexpr std::string_view kViaRelay = "1.1 lockstep";

// "true" or "false" in the response to a command: see ApiResponse::is_decided.
inline constexpr std::string_view kDecidedHeader = "X-Lockstep-Decided";

// In a request, asks for the cluster's crossings (crossings.h). In a response, gives their length:
// they precede the body. On the WebSocket API, requests and responses have the member "crossings".
inline constexpr std::string_view kCrossingsHeader = "X-Lockstep-Crossings";
// A method of the WebSocket API that reads the balances and the crossings of `account`, which the
// connection must have subscribed to. Otherwise its result is null.
inline constexpr std::string_view kStreamBalancesMethod = "userDataStream.balances";

// With this header, any cluster responds to a request for a list of payments with its own part:
//     {"skip":10,"limit":5,"depth":15,"times":[…],"rows":[…]}
// The part has the cluster's newest `depth` rows, and their creation times in nanoseconds. The edge
// merges the parts, and takes the page that `skip` and `limit` select from the newest `depth` rows.
inline constexpr std::string_view kPartHeader = "X-Lockstep-Part";

// ---- release 0.4, whose leaders fetch no funds for REST or the WebSocket API ----

// Returns whether the cluster is known to have no node of release 0.4: it has reported rules 10.
[[nodiscard]] inline bool FetchesOwnFunds(const PartitionState& state, std::string_view cluster) {
  constexpr std::uint32_t kRulesOfFundedRequests = 10;
  return state.RulesOf(cluster) >= kRulesOfFundedRequests;
}

// Returns whether a node of release 0.4 may report that the request lacks funds.
[[nodiscard]] bool MayNeedFunds(const Endpoint& endpoint, const Parameters& parameters);

// With kMayTransferHeader, a 0.4 node responds to an underfunded request with the missing amount,
// and allows a retry. With kFetchHeader, a node does not execute the request, but transfers the
// account's funds: "B USDT 250000000" sends up to that many units to cluster B, unless B has rules
// 10. On the WebSocket API, the request's members "mayTransfer" and "fetch" have the same meaning.
inline constexpr std::string_view kMayTransferHeader = "X-Lockstep-May-Transfer";
inline constexpr std::string_view kFetchHeader = "X-Lockstep-Fetch";

struct FundsFetch {
  std::string to;  // the target cluster
  std::string asset;
  std::int64_t units = 0;
};
// Parses kFetchHeader. Returns null if the value is malformed.
[[nodiscard]] std::shared_ptr<const FundsFetch> ParseFundsFetch(std::string_view text);
[[nodiscard]] std::string ToText(const FundsFetch& fetch);

}  // namespace lockstep
