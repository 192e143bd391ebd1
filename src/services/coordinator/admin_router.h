// Serves the clusters' admin API at a Coordinator, by the scope of each endpoint.
//
// A request for one cluster is forwarded unchanged, and that cluster authorizes and audits it. An
// action for all clusters is authorized, validated and audited here, and then queued.
// Threads: the loop thread.
// Lifetime: the dependencies outlive this object.
#pragma once

#include <memory>
#include <string>
#include <string_view>
#include <utility>

#include "admin/api/admin_endpoint.h"
#include "admin/audited_actions.h"
#include "auth/key_store.h"
#include "base/clock.h"
#include "gateway/api/parameters.h"
#include "net/client/http_client.h"
#include "net/web_handler.h"
#include "services/coordinator/action_driver.h"
#include "services/coordinator/map/map_keeper.h"
#include "services/relay/cluster_calls.h"
#include "services/relay/service_choice.h"

namespace lockstep {

// Returns the request as a node must receive it, at `path`.
[[nodiscard]] std::shared_ptr<RelayedRequest> ToNodeRequest(const HttpRequest& request,
                                                            std::string_view path);

class AdminRouter {
 public:
  struct Dependencies {
    const Clock& clock;
    const KeyStore& keys;
    const MapKeeper& keeper;
    ClusterCalls& calls;
    ClusterCalls& report_calls;  // with time limits that allow for a scan of the ledger
    AuditedActions& actions;
    ActionDriver& driver;
    HttpClient& client;
    std::string auth_service;  // its addresses; empty: none
  };
  explicit AdminRouter(Dependencies deps);

  // `path` is the same request's path on a node.
  void Handle(const HttpRequest& request, std::string_view path,
              const std::shared_ptr<HttpResponder>& responder);
  void ShowActions(const HttpRequest& request, const std::shared_ptr<HttpResponder>& responder);
  // Responds with the sender's own permissions. Needs no cluster.
  void ShowOperator(const HttpRequest& request, HttpResponder& responder);
  // Forwards the request to `path` of the Auth service, which authorizes it.
  void ForwardToAuth(const HttpRequest& request, std::string_view path,
                     const std::shared_ptr<HttpResponder>& responder);

 private:
  void Forward(const AdminEndpoint& endpoint, const HttpRequest& request, Parameters& parameters,
               const std::shared_ptr<HttpResponder>& responder);
  void Queue(const AdminEndpoint& endpoint, const HttpRequest& request, Parameters& parameters,
             const std::shared_ptr<HttpResponder>& responder);

  const Dependencies deps_;
  ServiceChoice auth_services_;
};

}  // namespace lockstep
