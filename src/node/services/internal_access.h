// Decides who may read metrics and a node's whole status: the internal addresses, the other
// members, and operators with a reading role.
//
// Lifetime: `keys` and `clock` outlive this object, and this object outlives the web server.
// Threads: any.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "auth/key_store.h"
#include "base/clock.h"
#include "gateway/api/authorization.h"
#include "net/web/internal_addresses.h"
#include "net/web/route_table.h"
#include "net/web_handler.h"

namespace lockstep {

class InternalAccess final : private HttpHandler {
 public:
  // `status_tokens`: see member_secret.h.
  InternalAccess(InternalAddresses addresses, const KeyStore& keys, const Clock& clock,
                 std::vector<std::string> status_tokens = {});

  // For WebServices::is_operator.
  [[nodiscard]] bool IsOperator(const HttpRequest& request) const;
  // Puts this object in front of the route /cluster, so that outsiders see only the public status.
  void GuardStatus(std::vector<WebRoute>& routes);

 private:
  void Handle(const HttpRequest& request, std::shared_ptr<HttpResponder> responder) override;
  [[nodiscard]] bool IsMember(const HttpRequest& request) const;

  const InternalAddresses addresses_;
  const Authorization authorization_;
  const std::vector<std::string> status_tokens_;
  HttpHandler* cluster_ = nullptr;
};

}  // namespace lockstep
