// REST for clients that know only one address. Each request is forwarded to the cluster that can
// serve it; requests that span clusters go to all, and the responses are merged.
//
// A request for a symbol goes to the owning cluster, and to its leader if the request is signed.
// Account-wide and all-symbol queries return whatever the clusters respond; the X-Lockstep-Missing
// header lists the clusters that did not.
//
// Public lists of all symbols can take megabytes each, so only a few are fetched at a time.
//
// A signed request is never changed. A command with a token and neither `nonce` nor `timestamp`
// gets a nonce, so that the edge's own retries execute it only once.
//
// Threads: the loop thread.
#pragma once

#include <cstddef>
#include <deque>
#include <functional>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "client/routing/partition_state.h"
#include "gateway/api/endpoint.h"
#include "net/web_handler.h"
#include "services/edge/order_funding.h"
#include "services/edge/response_merge.h"
#include "services/relay/cluster_calls.h"

namespace lockstep {

class EdgeHandler final : public HttpHandler {
 public:
  // The total over all lists that are being fetched: about 100 MB of exchangeInfo.
  static constexpr std::size_t kMaxSymbolsInFlight = 65'536;
  static constexpr std::size_t kMaxWaitingLists = 8'192;

  // With a null `funding`, an order can use only the funds on its own cluster.
  EdgeHandler(ClusterCalls& calls, ClusterCalls::State state, OrderFunding* funding = nullptr)
      : calls_(calls), state_(std::move(state)), funding_(funding) {}

  // The first segments of all REST endpoints' paths, such as "/api". Route them to this handler.
  [[nodiscard]] static std::set<std::string> Roots();

  void Handle(const HttpRequest& request, std::shared_ptr<HttpResponder> responder) override;

 private:
  class ListResponder;

  // Picks a cluster that appears healthy, so that the client does not wait for one that is down.
  [[nodiscard]] std::string AnyCluster() const;
  // The request for one of the clusters that must respond.
  struct Part {
    std::string cluster;
    std::shared_ptr<const RelayedRequest> request;
    bool is_required = false;  // if true, a merged response fails without this cluster
  };

  void Forward(const Part& part, ClusterCalls::Recipient recipient,
               const std::shared_ptr<HttpResponder>& responder);
  // Forwards a request that may need funds from the account's other wallets.
  void Fund(const Part& part, const HttpRequest& request, bool is_batch,
            const std::shared_ptr<HttpResponder>& responder);
  // Sends to one cluster. If that cluster does not respond, a public query goes to the next.
  void SendToAny(const std::shared_ptr<const RelayedRequest>& request,
                 ClusterCalls::Recipient recipient,
                 const std::shared_ptr<HttpResponder>& responder);
  void SendToAll(const std::vector<Part>& parts, ClusterCalls::Recipient recipient,
                 ResponseMerge merge, const std::shared_ptr<HttpResponder>& responder);
  // Merges a list of payments from the custody cluster, `wallet`, and from the other clusters.
  void ListPayments(const Part& wallet, EndpointId endpoint,
                    const std::shared_ptr<HttpResponder>& responder);
  // `endpoint` is null for an unknown path.
  void SendWithoutSymbol(const std::shared_ptr<const RelayedRequest>& request,
                         const Endpoint* endpoint, ClusterCalls::Recipient recipient,
                         std::shared_ptr<HttpResponder> responder);
  void FetchWaitingLists();

  ClusterCalls& calls_;
  const ClusterCalls::State state_;
  OrderFunding* const funding_;
  std::size_t lists_in_flight_ = 0;
  std::deque<std::function<void()>> waiting_lists_;
};

}  // namespace lockstep
