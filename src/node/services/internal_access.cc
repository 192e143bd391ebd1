#include "node/services/internal_access.h"

#include <sodium.h>

#include <algorithm>
#include <string_view>
#include <utility>

#include "admin/operator_request.h"
#include "protocol/events/event_route.h"
#include "protocol/reference_data.h"
#include "sequencer/members/node_status.h"

namespace lockstep {
namespace {

class PublicStatusResponder final : public HttpResponder {
 public:
  explicit PublicStatusResponder(std::shared_ptr<HttpResponder> client)
      : client_(std::move(client)) {}

  void Send(HttpReply reply) override {
    if (reply.status == kHttpOk) {
      reply.body = ToPublicJson(ParseNodeStatus(reply.body).value_or(NodeStatus()));
    }
    client_->Send(std::move(reply));
  }

 private:
  std::shared_ptr<HttpResponder> client_;
};

}  // namespace

InternalAccess::InternalAccess(InternalAddresses addresses, const KeyStore& keys,
                               const Clock& clock, std::vector<std::string> status_tokens)
    : addresses_(std::move(addresses)),
      authorization_(keys, clock),
      status_tokens_(std::move(status_tokens)) {}

bool InternalAccess::IsOperator(const HttpRequest& request) const {
  const ReferenceData no_symbols;
  const auto roles = request.path() == kEventStreamPath ? kPermissionEvents : kReadingRoles;
  return OperatorRequest(request, {}, 0, authorization_, no_symbols, roles).identity().has_value();
}

bool InternalAccess::IsMember(const HttpRequest& request) const {
  const std::string_view token = request.Header("X-MBX-APIKEY");
  return std::ranges::any_of(status_tokens_, [token](const std::string& known) {
    return token.size() == known.size() &&
           sodium_memcmp(token.data(), known.data(), token.size()) == 0;
  });
}

void InternalAccess::GuardStatus(std::vector<WebRoute>& routes) {
  for (WebRoute& route : routes) {
    if (route.path == "/cluster" && addresses_.is_restricted()) {
      cluster_ = std::exchange(route.http, static_cast<HttpHandler*>(this));
    }
  }
}

void InternalAccess::Handle(const HttpRequest& request, std::shared_ptr<HttpResponder> responder) {
  if (request.path() == "/cluster/v1/status" && !addresses_.Admits(request) && !IsMember(request) &&
      !IsOperator(request)) {
    responder = std::make_shared<PublicStatusResponder>(std::move(responder));
  }
  cluster_->Handle(request, std::move(responder));
}

}  // namespace lockstep
