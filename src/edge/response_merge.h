// Merges the answers of several clusters into one. Each answer is the JSON text of a node.
//
// An answer that cannot be parsed is left out: the answers of the other clusters are still correct.
// Threads: any.
#pragma once

#include <string>
#include <vector>

#include "gateway/api/endpoint.h"

namespace lockstep {

using ResponseMerge = std::string (*)(const std::vector<std::string>&);

// Merges several clusters' answers to the same question. Null: any one of the answers is complete.
[[nodiscard]] ResponseMerge MergeOf(EndpointId id);

// The first answer without an error: the other clusters do not know what was asked for.
[[nodiscard]] std::string TakeFirst(const std::vector<std::string>& responses);

// All answers are equal. Of a command, which every cluster must have executed.
[[nodiscard]] std::string TakeCommon(const std::vector<std::string>& responses);

// Joins arrays.
[[nodiscard]] std::string MergeArrays(const std::vector<std::string>& responses);

// GET account: the first answer, with the sum of each asset's balances and the newest updateTime.
[[nodiscard]] std::string MergeAccounts(const std::vector<std::string>& responses);

// GET exchangeInfo: the first answer, with the symbols of all clusters.
[[nodiscard]] std::string MergeExchangeInfo(const std::vector<std::string>& responses);

// Answers of the WebSocket API, {"id":…,"status":200,"result":…}: the first answer, with the results
// merged by `merge` (null: its own result). If a cluster refuses, its answer is returned instead.
[[nodiscard]] std::string MergeResults(const std::vector<std::string>& responses,
                                       ResponseMerge merge);

}  // namespace lockstep
