// REST for clients that know only one address. Each request goes unchanged to the cluster that can
// answer it; requests that concern all clusters go to all, and their answers are merged.
//
// A request about a symbol goes to the cluster that owns it, a signed request to that cluster's
// leader. Questions about an account or all symbols are answered with what the clusters answer; the
// header X-Lockstep-Missing names the clusters that did not.
// Threads: the loop's.
#pragma once

#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "edge/order_funding.h"
#include "edge/response_merge.h"
#include "gateway/api/endpoint.h"
#include "net/web_handler.h"
#include "relay/cluster_calls.h"
#include "routing/partition_state.h"

namespace lockstep {

class EdgeHandler final : public HttpHandler {
 public:
  // `funding` null: an order finds only the money of its own cluster.
  EdgeHandler(ClusterCalls& calls, ClusterCalls::State state, OrderFunding* funding = nullptr)
      : calls_(calls), state_(std::move(state)), funding_(funding) {}

  void Handle(const HttpRequest& request, std::shared_ptr<HttpResponder> responder) override;

 private:
  // A cluster that is believed to answer, so that the client does not wait for one that is down.
  [[nodiscard]] std::string AnyCluster() const;
  // One request for each cluster that must answer.
  struct Part {
    std::string cluster;
    std::shared_ptr<const RelayedRequest> request;
  };

  void SendOn(const Part& part, ClusterCalls::Whom whom,
              const std::shared_ptr<HttpResponder>& responder);
  // To one cluster. If it does not answer, a public question goes to the next cluster.
  void SendToAny(const std::shared_ptr<const RelayedRequest>& request, ClusterCalls::Whom whom,
                 const std::shared_ptr<HttpResponder>& responder);
  void SendToAll(const std::vector<Part>& parts, ClusterCalls::Whom whom, ResponseMerge merge,
                 const std::shared_ptr<HttpResponder>& responder);

  ClusterCalls& calls_;
  const ClusterCalls::State state_;
  OrderFunding* const funding_;
};

}  // namespace lockstep
