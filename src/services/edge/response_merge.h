// Merges the JSON responses of several clusters into one.
//
// A malformed response is skipped, since the other clusters' responses are still correct.
// Threads: any.
#pragma once

#include <string>
#include <vector>

#include "gateway/api/endpoint.h"
#include "services/edge/balance_sums.h"

namespace lockstep {

using ResponseMerge = std::string (*)(const std::vector<std::string>&);

// Returns the merge function for an endpoint, or null if any single response is complete. The
// endpoints of MergeBalances have none.
[[nodiscard]] ResponseMerge FindMerge(EndpointId id);

// Returns the first successful response: the other clusters do not have the requested object.
[[nodiscard]] std::string TakeFirst(const std::vector<std::string>& responses);

// For a command that every cluster must have executed, so all responses are equal.
[[nodiscard]] std::string TakeCommon(const std::vector<std::string>& responses);

// Concatenates arrays.
[[nodiscard]] std::string MergeArrays(const std::vector<std::string>& responses);
// Returns an object with the members of all responses. The first response with a name wins.
[[nodiscard]] std::string MergeObjects(const std::vector<std::string>& responses);

// Merges the responses of an endpoint that ShowsBalances, and adds `corrections` to the sums. For
// config/getall, the first response is the custody cluster's, and null `corrections` make each
// balance null.
[[nodiscard]] std::string MergeBalances(EndpointId id, const std::vector<std::string>& responses,
                                        const BalanceSums* corrections);

// GET delist-schedule: one row for each time, the earliest first.
[[nodiscard]] std::string MergeDelistSchedules(const std::vector<std::string>& responses);

// GET exchangeInfo: the first response, with the symbols of all clusters.
[[nodiscard]] std::string MergeExchangeInfo(const std::vector<std::string>& responses);

}  // namespace lockstep
