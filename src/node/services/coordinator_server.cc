#include "node/services/coordinator_server.h"

#include <algorithm>
#include <iterator>
#include <thread>
#include <utility>

#include "base/logging.h"
#include "base/os/data_directory.h"
#include "base/threads/pending_stop.h"
#include "node/config/host_port.h"
#include "node/metrics/web_metrics.h"
#include "services/store/open_store.h"

namespace lockstep {
namespace {

Status AwaitHomeCluster(RecordStore& store) {
  for (bool is_first = true;; is_first = false) {
    const auto last = store.Last();
    if (last || last.error().code() != StatusCode::kUnavailable || IsStopSignalPending()) {
      return last ? Status::Ok() : last.error();
    }
    if (is_first) {
      LogWarning("coordinator", "waiting for the store: {}", last.error().message());
    }
    std::this_thread::sleep_for(store.PollInterval());
  }
}

}  // namespace

StoreLocation StorePlaceOf(const CoordinatorServerConfig& config) {
  StoreLocation place{.directory = config.data_directory,
                      .file = data_part::kCoordinatorStore.name,
                      .etcd = config.etcd,
                      .log = config.log,
                      .later_file = "audit.log",  // all versions create it after the store
                      .begin_anew = config.begin_anew,
                      .sign_of_use = "partition-map"};
  if (place.log.secret_file.empty()) {
    place.log.secret_file = config.auth.secret;
  }
  return place;
}

Result<std::unique_ptr<CoordinatorServer>> CoordinatorServer::Start(
    const CoordinatorServerConfig& config) {
  ForbidCoreFiles();
  LOCKSTEP_ASSIGN_OR_RETURN(auto lock, ClaimDirectory(config.data_directory));
  std::unique_ptr<CoordinatorServer> server(new CoordinatorServer(config, std::move(lock)));
  LOCKSTEP_RETURN_IF_ERROR(server->Run());
  return server;
}

Status CoordinatorServer::Run() {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto options, ToWebOptions(config_.http));
  ExchangeConfig for_keys;
  for_keys.data_directory = config_.data_directory;
  for_keys.key_directory = config_.key_directory;
  for_keys.auth = config_.auth;
  for_keys.requires_signed_routes = config_.requires_signed_routes;
  LOCKSTEP_ASSIGN_OR_RETURN(keys_, NodeKeys::Open(for_keys));
  access_.emplace(config_.http.internal_addresses, keys_->store(), clock_);
  const StoreLocation place = StorePlaceOf(config_);
  LOCKSTEP_ASSIGN_OR_RETURN(store_, OpenRecordStore(place, clock_));
  LOCKSTEP_RETURN_IF_ERROR(place.log.IsUsed() ? AwaitHomeCluster(*store_) : Status::Ok());
  LOCKSTEP_RETURN_IF_ERROR(RegisterRecordStore(place, *store_));
  LOCKSTEP_ASSIGN_OR_RETURN(
      audit_, AuditLog::Open(data_part::kAuditLog.In(config_.data_directory), clock_));
  coordinator_ = std::make_unique<Coordinator>(
      Coordinator::Dependencies{.clock = clock_,
                                .keys = keys_->store(),
                                .audit = *audit_,
                                .loop = loop_,
                                .store = *store_,
                                .operator_key = [this] { return keys_->OperatorKey(); },
                                .auth_service = config_.auth.service});
  LOCKSTEP_RETURN_IF_ERROR(coordinator_->Start());
  if (place.log.IsUsed()) {  // on the home cluster's hosts, its disk goes back with theirs
    keys_->HoldWhile([this] { return coordinator_->MayLackRevocations(); });
  }
  keys_->AddMetrics(metrics_);
  coordinator_->AddMetrics(metrics_);
  std::vector<WebRoute> routes = coordinator_->Routes();
  std::ranges::move(RoutesOf(*page_), std::back_inserter(routes));
  routes.push_back({.path = "/admin", .http = &coordinator_->admin()});
  auto web = WebServer::Start(
      options,
      {.clock = clock_,
       .trading = loop_,
       .stream = loop_,
       .metrics = metrics_,
       .trouble = [this] { return StoreHealth(coordinator_->Problem()); },
       .refuse = [this](const HttpRequest& request) { return guard_.Refuse(request); },
       .is_operator = [this](const HttpRequest& request) { return access_->IsOperator(request); }},
      std::move(routes));
  if (!web) {
    return web.error();
  }
  web_ = std::move(*web);
  AddWebMetrics(metrics_, web_->counters());
  guard_.AddMetrics(metrics_);
  loop_.Start();
  web_->SetServing(true);
  return Status::Ok();
}

CoordinatorServer::~CoordinatorServer() {
  if (coordinator_ != nullptr) {
    coordinator_->Stop();
  }
  if (keys_ != nullptr) {
    keys_->Stop();
  }
  loop_.Stop();
  if (audit_ != nullptr) {
    audit_->Stop();
  }
  web_.reset();
}

std::string CoordinatorServer::ReadyLine() const {
  return "ready http=" + WithPort(config_.http.address, web_->port()) +
         " data=" + config_.data_directory;
}

}  // namespace lockstep
