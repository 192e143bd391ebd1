// The messages of the WebSocket API, as an edge reads and rewrites them.
//
// Threads: pure.
#pragma once

#include <rapidjson/document.h>

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "gateway/api/cluster_routing.h"
#include "gateway/api/websocket_request.h"
#include "services/edge/merged_read.h"

namespace lockstep {

// ---- requests ----

// Adds `member`, such as "name":true, to a valid request. A signature covers only the parameters.
[[nodiscard]] std::string WithMember(std::string_view request, std::string_view member);
// Rebuilds a public request with other `symbols`.
[[nodiscard]] std::string WithSymbols(const WebSocketRequest& request,
                                      const std::vector<std::string>& symbols);
// Rebuilds an order as a fetch of its funds, with the JSON token `id`. The method is order.test, so
// that no node places the order.
[[nodiscard]] std::string AsFetch(std::string_view order, const std::string& id,
                                  const FundsFetch& fetch);
// A request for kStreamBalancesMethod.
[[nodiscard]] std::string WriteBalancesRequest(const std::string& id, std::uint64_t account);

// ---- responses ----

struct ResponseHead {
  std::string_view id;  // as the client wrote it; empty: the message is not a response
  bool is_ok = false;
  bool has_crossings = false;  // the message's first inner object begins with this member
};
// Parses only up to the first inner value, and so takes constant time.
[[nodiscard]] ResponseHead ReadResponseHead(std::string_view message);

// Returns the `data` of an error; null if there is none.
[[nodiscard]] rapidjson::Document ReadErrorData(std::string_view response);

// `texts`: the response of each cluster.
[[nodiscard]] std::vector<ClusterResponse> ReadResponses(
    const std::map<std::string, std::string>& texts);
// Puts a merged result or error into the envelope of the response that `merged.like` selects.
[[nodiscard]] std::string WriteMerged(const std::map<std::string, std::string>& texts,
                                      const MergedRead::Merged& merged);

// A response with status 503. `error`: {"code":…,"msg":…}
[[nodiscard]] std::string WriteUnavailable(const std::string& id, const std::string& error);

}  // namespace lockstep
