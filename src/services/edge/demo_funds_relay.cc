#include "services/edge/demo_funds_relay.h"

#include "client/routing/demo_routes.h"
#include "gateway/api/api_call.h"
#include "gateway/api/api_error.h"
#include "net/http_request.h"

namespace lockstep {
namespace {

void RespondWithError(HttpResponder& responder, ErrorKind kind) {
  ApiResponse response = ErrorResponse(MakeError(kind));
  responder.Send({.status = response.status, .body = std::move(response.body)});
}

}  // namespace

void DemoFundsRelay::Handle(const HttpRequest& request, std::shared_ptr<HttpResponder> responder) {
  const bool is_claim = request.method() == HttpMethod::kPost;
  if (request.path() != kDemoFundsPath || (!is_claim && request.method() != HttpMethod::kGet)) {
    return RespondWithError(*responder, ErrorKind::kNotFound);
  }
  const auto state = state_();
  if (state == nullptr || state->map().clusters.empty()) {
    return RespondWithError(*responder, ErrorKind::kOwnerUnknown);
  }
  std::vector<std::string> clusters = {DemoFundsCluster(state->map())};
  for (const PartitionCluster& cluster : state->map().clusters) {
    if (is_claim && cluster.name != clusters.front()) {
      clusters.push_back(cluster.name);
    }
  }
  Visit(std::move(clusters), ToRelayedRequest(request), responder);
}

void DemoFundsRelay::Visit(std::vector<std::string> clusters, const RelayedRequest& request,
                           const std::shared_ptr<HttpResponder>& responder) {
  const std::string cluster = std::move(clusters.back());
  clusters.pop_back();
  const auto sent = std::make_shared<RelayedRequest>(request);
  if (!clusters.empty()) {
    sent->target.replace(0, sent->target.find('?'), kDemoCheckPath);  // the path is not signed
  }
  using Recipient = ClusterCalls::Recipient;
  calls_.Send(cluster, request.method == HttpMethod::kGet ? Recipient::kAny : Recipient::kLeader,
              sent, [this, clusters, request, responder](HttpResult response) {
                if (clusters.empty() || response.status != kHttpOk) {
                  responder->Send({.status = response.status, .body = std::move(response.body)});
                } else if (response.body == kDemoAccountEmpty) {
                  Visit(clusters, request, responder);
                } else {
                  responder->Send({.status = kHttpOk, .body = std::string(kDemoFundsDenied)});
                }
              });
}

}  // namespace lockstep
