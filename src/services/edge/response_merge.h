// Merges the JSON responses of several clusters into one.
//
// A response that cannot be parsed is skipped, since the other clusters' responses are still
// correct.
// Threads: any.
#pragma once

#include <string>
#include <vector>

#include "gateway/api/endpoint.h"

namespace lockstep {

using ResponseMerge = std::string (*)(const std::vector<std::string>&);

// Returns the merge function for an endpoint, or null if any single response is complete.
[[nodiscard]] ResponseMerge FindMerge(EndpointId id);

// Returns the first successful response: the other clusters do not have the requested object.
[[nodiscard]] std::string TakeFirst(const std::vector<std::string>& responses);

// For a command that every cluster must have executed, so all responses are equal.
[[nodiscard]] std::string TakeCommon(const std::vector<std::string>& responses);

// Concatenates arrays.
[[nodiscard]] std::string MergeArrays(const std::vector<std::string>& responses);
// Returns an object with the members of all responses. The first response with a name wins.
[[nodiscard]] std::string MergeObjects(const std::vector<std::string>& responses);

// GET account: the first response, with each asset's balances summed and the latest updateTime.
[[nodiscard]] std::string MergeAccounts(const std::vector<std::string>& responses);

// GET delist-schedule: one row for each time, the earliest first.
[[nodiscard]] std::string MergeDelistSchedules(const std::vector<std::string>& responses);

// POST getUserAsset: one row for each asset, with the sums of `free` and `locked`.
[[nodiscard]] std::string MergeUserAssets(const std::vector<std::string>& responses);

// GET exchangeInfo: the first response, with the symbols of all clusters.
[[nodiscard]] std::string MergeExchangeInfo(const std::vector<std::string>& responses);

// Merges WebSocket API responses, {"id":…,"status":200,"result":…}: returns the first, with the
// results merged by `merge` (null: unchanged). A cluster's rejection takes precedence.
[[nodiscard]] std::string MergeResults(const std::vector<std::string>& responses,
                                       ResponseMerge merge);

}  // namespace lockstep
