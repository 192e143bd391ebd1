#include "node/services/auth_server.h"

#include <utility>
#include <vector>

#include "auth/crypto/master_key.h"
#include "node/config/host_port.h"
#include "node/metrics/web_metrics.h"

namespace lockstep {

Result<std::unique_ptr<AuthServer>> AuthServer::Start(const AuthServerConfig& config) {
  ForbidCoreFiles();
  LOCKSTEP_ASSIGN_OR_RETURN(auto lock, ClaimDirectory(config.place.directory));
  std::unique_ptr<AuthServer> server(new AuthServer(config, std::move(lock)));
  LOCKSTEP_RETURN_IF_ERROR(server->Run());
  return server;
}

Status AuthServer::Run() {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto options, ToWebOptions(config_.http));
  std::optional<MasterKey> secret;
  if (!config_.feed_secret.empty()) {
    LOCKSTEP_ASSIGN_OR_RETURN(secret, MasterKey::LoadShared(config_.feed_secret));
  }
  LOCKSTEP_ASSIGN_OR_RETURN(service_, AuthService::Open(config_.place, config_.users, clock_));
  service_->signed_routes().SetRequired(config_.requires_signed_routes);
  handler_ = std::make_unique<AuthHandler>(*service_, loop_, std::move(secret));
  auto web = WebServer::Start(
      options,
      {.clock = web_clock_,
       .trading = loop_,
       .stream = loop_,
       .metrics = metrics_,
       .trouble = [this] { return StoreHealth(service_->vault().Problem()); },
       .refuse = [this](const HttpRequest& request) { return guard_.Refuse(request); }},
      {{.path = "/auth", .http = handler_.get()},
       {.path = "/.well-known", .http = handler_.get()}});
  if (!web) {
    return web.error();
  }
  web_ = std::move(*web);
  AddAuthMetrics(metrics_, *service_);
  AddWebMetrics(metrics_, web_->counters());
  guard_.AddMetrics(metrics_);
  loop_.Start();
  web_->SetServing(true);
  return Status::Ok();
}

AuthServer::~AuthServer() {
  if (handler_ != nullptr) {
    handler_->Stop();
  }
  loop_.Stop();
  web_.reset();
}

std::string AuthServer::ReadyLine() const {
  return "ready http=" + WithPort(config_.http.address, web_->port()) +
         " data=" + config_.place.directory;
}

}  // namespace lockstep
