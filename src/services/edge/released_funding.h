// Keeps requests funded during an upgrade, on a cluster whose nodes still run release 0.4. Such a
// leader fetches no funds for REST or the WebSocket API, but reports the shortfall:
// kMayTransferHeader in cluster_routing.h.
//
// Threads: the loop thread.
#pragma once

#include <rapidjson/document.h>

#include <cstdint>
#include <functional>
#include <string>

#include "client/routing/partition_state.h"
#include "gateway/api/cluster_routing.h"
#include "net/io_thread.h"

namespace lockstep {

// Attempts count from 0. The last sends the client's request unchanged, to get the usual rejection.
inline constexpr int kLastFundingAttempt = 10;

struct ReleasedShortfall {
  std::string owner;  // the cluster that has responded
  int attempt = 0;
  // Sends the request to `source` as a fetch, and passes on the result.
  std::function<void(const std::string& source, const FundsFetch& fetch,
                     std::function<void(const std::string& result)> done)>
      fetch;
  std::function<void(int attempt)> resend;
};

// If `errors`, an object or an array of objects, has a member "missing": asks the other clusters
// for the funds, calls `resend` later, and returns true.
[[nodiscard]] bool FetchShortfall(IoThread& loop, const PartitionState& state,
                                  const rapidjson::Value& errors, ReleasedShortfall request);

}  // namespace lockstep
