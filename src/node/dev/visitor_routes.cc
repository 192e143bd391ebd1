#include "node/dev/visitor_routes.h"

#include <string>

#include "auth/feed/sealed_messages.h"
#include "client/routing/demo_routes.h"
#include "net/address.h"
#include "net/web/response_head.h"

namespace lockstep {

VisitorRoutes::VisitorRoutes(const ExchangeConfig& config, const DemoFunds::Dependencies& deps) {
  if (!config.dev || SplitAddresses(config.auth.service).empty()) {
    return;
  }
  funds_.emplace(deps);
  if (config.auth.service != AuthConfig::kEmbedded) {
    auth_.emplace(deps.trading, SplitAddresses(config.auth.service));
  }
}

void VisitorRoutes::AddTo(std::vector<WebRoute>& routes) {
  HttpHandler* const absent = this;
  routes.push_back({.path = kDemoFundsPath, .http = funds_ ? &*funds_ : absent});
  if (auth_) {
    routes.push_back({.path = "/auth", .http = &*auth_});
    routes.push_back({.path = "/.well-known", .http = &*auth_});
    // The service exempts the feed from its rate limits, so the public must not reach it.
    routes.push_back({.path = std::string(kFeedPath), .http = absent});
  }
}

void VisitorRoutes::Handle(const HttpRequest& request, std::shared_ptr<HttpResponder> responder) {
  if (request.method() == HttpMethod::kGet && request.path() == kDemoFundsPath) {
    return responder->Send({.status = 204, .body = {}});
  }
  responder->Send(MakeErrorReply(404, -1000, "No such endpoint."));
}

}  // namespace lockstep
