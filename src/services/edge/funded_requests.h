// The two transports of an order that may need funds from other clusters (order_funding.h): REST
// and the WebSocket API. Both resend the order only after its cluster has reported a shortfall.
//
// Threads: the loop thread.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <string_view>

#include "services/edge/order_funding.h"
#include "services/relay/cluster_calls.h"

namespace lockstep {

// `request` must have the same request id each time it is sent, so that the orders of a batch that
// an earlier attempt placed are not placed again. `done` gets the response for the client.
[[nodiscard]] std::shared_ptr<FundedRequest> MakeRestOrder(
    ClusterCalls& calls, std::string owner, std::shared_ptr<const RelayedRequest> request,
    ClusterCalls::Done done);

// What an order on the WebSocket API needs from its client's connection.
struct SocketOrderLink {
  // `cluster` has responded: after a redirect, it is not the one that was asked.
  using Done = std::function<void(const std::string& cluster, const std::string& response)>;
  // Sends a message with the given id to a cluster. Returns false, and sends nothing, if the client
  // has left or the order's credentials no longer apply.
  std::function<bool(const std::string& cluster, const std::string& id, std::string message,
                     Done done)>
      send;
  std::function<void(const std::string& response)> respond;  // to the client
};

// `message`: the client's request, which must be valid. `id`: its id, as a JSON token.
[[nodiscard]] std::shared_ptr<FundedRequest> MakeSocketOrder(SocketOrderLink link,
                                                             std::string owner, std::string id,
                                                             std::string message);

// Returns the cluster to which a response of the WebSocket API redirects, if it does.
[[nodiscard]] std::string ReadSocketRedirect(std::string_view response);

// Returns the shortfall that a response of the WebSocket API reports, if any.
[[nodiscard]] Shortfalls ReadSocketShortfalls(std::string_view response);

}  // namespace lockstep
