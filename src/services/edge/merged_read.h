// Makes one response out of the responses of several clusters, on REST and on the WebSocket API.
//
// A failed cluster makes the response an error, unless partial responses are allowed. A request
// about an account is repeated until the responses fit together (crossings_check.h).
//
// Threads: one loop.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "gateway/api/endpoint.h"
#include "services/edge/crossings_check.h"
#include "services/edge/response_merge.h"

namespace lockstep {

struct ClusterResponse {
  std::string cluster;
  unsigned status = 0;
  std::string body;            // the result or the error
  std::string crossings = {};  // as JSON; empty: the cluster has sent none
};

// Returns whether a request that names no symbol goes to all clusters.
[[nodiscard]] bool IsMerged(const Endpoint& endpoint);

class MergedRead {
 public:
  static constexpr int kMaxRounds = 8;

  struct Request {
    const Endpoint& endpoint;
    bool allows_partial;
    ResponseMerge merge = nullptr;  // null: the endpoint's, or else MergeArrays
    bool needs_first = false;       // even a partial response needs the first cluster
  };
  struct Merged {
    std::size_t like = 0;  // the response whose envelope or headers the client gets
    unsigned status = 0;
    std::string body;
    std::string missing = {};  // the clusters that a success leaves out, separated by commas
  };

  // Construct it before the first round is sent.
  MergedRead(const Request& request, KnownMigrations& known);

  // Whether each round must ask for the clusters' crossings.
  [[nodiscard]] bool wants_crossings() const;

  // Takes a round's responses, of which there is at least one. Empty: send the request again.
  [[nodiscard]] std::optional<Merged> Take(std::vector<ClusterResponse> responses);

 private:
  // The error for the client, if the responses cannot make a success.
  [[nodiscard]] std::optional<Merged> FindError(
      const std::vector<ClusterResponse>& responses) const;
  void RemoveStaleRows(ClusterResponse& response) const;

  Request request_;
  CrossingsCheck check_;
  int rounds_ = 0;
};

}  // namespace lockstep
