// The routes that give each visitor of a `--dev` exchange an account: demo funds, and a relay to a
// separate Auth service, which the web page cannot reach itself.
//
// Without `--dev`, GET /dev/funds responds 204, and nothing here can reach the log.
// Lifetime and threads: same as DemoFunds.
#pragma once

#include <memory>
#include <optional>
#include <vector>

#include "admin/demo_funds.h"
#include "net/web/route_table.h"
#include "net/web_handler.h"
#include "node/config/exchange_config.h"
#include "services/relay/auth_relay.h"

namespace lockstep {

class VisitorRoutes final : private HttpHandler {
 public:
  VisitorRoutes(const ExchangeConfig& config, const DemoFunds::Dependencies& deps);

  void AddTo(std::vector<WebRoute>& routes);

 private:
  // Responds on the paths that this node does not serve.
  void Handle(const HttpRequest& request, std::shared_ptr<HttpResponder> responder) override;

  std::optional<DemoFunds> funds_;
  std::optional<AuthRelay> auth_;
};

}  // namespace lockstep
