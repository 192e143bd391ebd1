// Merges the clusters' parts of an account's deposits or withdrawals, newest first. kPartHeader in
// cluster_routing.h describes a part.
//
// The first response is the custody cluster's. An earlier release sends the whole page instead of a
// part, and that page is returned unchanged.
// Threads: any.
#pragma once

#include <string>
#include <vector>

namespace lockstep {

// The response of deposit/hisrec and withdraw/history.
[[nodiscard]] std::string MergePayments(const std::vector<std::string>& responses);
// The response of fiat/orders.
[[nodiscard]] std::string MergeFiatOrders(const std::vector<std::string>& responses);

}  // namespace lockstep
