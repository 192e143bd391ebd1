// Forwards a request for demo funds to the one cluster that credits them
// (client/routing/demo_routes.h).
//
// All other clusters must first confirm that the account is empty. A cluster without `--dev` never
// confirms, and its error is the client's response.
//
// Threads: the loop thread.
#pragma once

#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "net/web_handler.h"
#include "services/relay/cluster_calls.h"

namespace lockstep {

class DemoFundsRelay final : public HttpHandler {
 public:
  DemoFundsRelay(ClusterCalls& calls, ClusterCalls::State state)
      : calls_(calls), state_(std::move(state)) {}

  void Handle(const HttpRequest& request, std::shared_ptr<HttpResponder> responder) override;

 private:
  // Visits `clusters` from the back. The front one gets the request, and the others a check.
  void Visit(std::vector<std::string> clusters, const RelayedRequest& request,
             const std::shared_ptr<HttpResponder>& responder);

  ClusterCalls& calls_;
  const ClusterCalls::State state_;
};

}  // namespace lockstep
