#include "testing/continuity/service_programs.h"

#include <fmt/format.h>

#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "apps/demo/custody/json_api.h"
#include "apps/demo/custody/play_chain.h"
#include "apps/demo/custody/play_connector.h"
#include "auth/audit/audit_log.h"
#include "auth/embedded_key_store.h"
#include "base/clock.h"
#include "base/logging.h"
#include "base/strong_id.h"
#include "base/time_units.h"
#include "engine/state/record_terms.h"
#include "net/client/http_client.h"
#include "net/http_request.h"
#include "net/io_thread.h"
#include "net/web/route_table.h"
#include "net/web_handler.h"
#include "services/auth/auth_service.h"
#include "services/auth/http/auth_handler.h"
#include "services/auth/user_service.h"
#include "services/coordinator/coordinator.h"
#include "services/edge/edge_handler.h"
#include "services/relay/auth_relay.h"
#include "services/relay/cluster_calls.h"
#include "services/store/log_store.h"
#include "services/store/open_store.h"
#include "testing/continuity/api_calls.h"
#include "testing/continuity/http_network.h"
#include "testing/continuity/scheduler.h"
#include "testing/support/one_key.h"

namespace lockstep::continuity {
namespace {

class VaultHealth final : public HttpHandler {
 public:
  explicit VaultHealth(const AuthService& service) : service_(service) {}

  void Handle(const HttpRequest& /*request*/, std::shared_ptr<HttpResponder> responder) override {
    responder->Send(
        {.status = service_.vault().Problem().ok() ? kHttpOk : kHttpUnavailable, .body = {}});
  }

 private:
  const AuthService& service_;
};

// Also installs the secret, which is the Auth service's master key too.
Result<LogLocation> HomeLog(const Host& host, RecordService service) {
  LogLocation log{.secret_file = host.directory().Path("master.key"), .service = service};
  for (int site = 1; site <= kMaxSites; ++site) {
    log.nodes.push_back(fmt::format("a{}:80", site));
  }
  LOCKSTEP_RETURN_IF_ERROR(SharedSecret().Save(log.secret_file));
  return log;
}

}  // namespace

MasterKey SharedSecret() { return *MasterKey::FromHex(std::string(2 * MasterKey::kBytes, '7')); }

const KeyStore& OperatorKeys() {
  static const testing_support::OneKey keys(
      kOperatorKey.api_key, AccountId(kHouseAccount),
      kPermissionAdmin | kPermissionRead | kPermissionTrade | kPermissionTransfer | kPermissionFeed,
      kOperatorKey.api_secret);
  static const testing_support::OneKey feed2("feed2", AccountId(2), kPermissionFeed, "secret");
  static const testing_support::OneKey feed3("feed3", AccountId(3), kPermissionFeed, "secret");
  static const LayeredKeyStore feeds(feed2, feed3);
  static const LayeredKeyStore all(keys, feeds);
  return all;
}

PartitionFollower::Options FollowerOptions(const Host& host, PartitionView& view) {
  return {.coordinators = {"coordinator1:80", "coordinator2:80"},
          .copy_path = host.directory().Path("partition-map"),
          .log_line = [](LogLevel level, const std::string& line) { WriteLog(level, "map", line); },
          .on_change = [&view](auto state) { view.Set(std::move(state)); }};
}

Status RunAuthService(Host& host) {
  const SystemClock clock;
  UserSettings settings;
  settings.password_cost = {.passes = 1, .memory_bytes = 8'192};
  settings.attempts = {.by_address_per_minute = 1'000,
                       .by_name_per_minute = 1'000,
                       .by_name_per_hour = 1'000,
                       .registrations_per_hour = 1'000};
  LOCKSTEP_ASSIGN_OR_RETURN(const auto log, HomeLog(host, RecordService::kAuth));
  const AuthPlace place{.directory = host.directory().path(), .log = log};
  LOCKSTEP_ASSIGN_OR_RETURN(const auto service, AuthService::Open(place, settings, clock));
  IoThread loop;
  AuthHandler handler(*service, loop, SharedSecret());
  loop.Start();
  VaultHealth health(*service);
  Net().Serve({{.path = "/auth", .http = &handler}, {.path = "/healthz", .http = &health}});
  handler.Stop();
  return Status::Ok();
}

Status RunCoordinator(Host& host) {
  const SystemClock clock;
  LOCKSTEP_ASSIGN_OR_RETURN(const auto log, HomeLog(host, RecordService::kCoordinator));
  const StoreLocation place{
      .directory = host.directory().path(), .file = "coordinator.db", .log = log};
  LOCKSTEP_ASSIGN_OR_RETURN(const auto store, OpenRecordStore(place, clock));
  LOCKSTEP_ASSIGN_OR_RETURN(const auto audit,
                            AuditLog::Open(host.directory().Path("audit.log"), clock));
  const NamedKey key{kOperatorKey.api_key, OperatorKeys().Find(kOperatorKey.api_key)};
  IoThread loop;
  Coordinator coordinator({.clock = clock,
                           .keys = OperatorKeys(),
                           .audit = *audit,
                           .loop = loop,
                           .store = *store,
                           .operator_key = [&key] { return std::optional(key); }});
  Status started = coordinator.Start();
  if (started.ok()) {
    std::vector<WebRoute> routes = coordinator.Routes();
    routes.push_back({.path = "/admin", .http = &coordinator.admin()});
    loop.Start();
    Net().Serve(std::move(routes));
  }
  Net().Kill(Sim().process());
  coordinator.Stop();
  audit->Stop();
  return started;
}

Status RunEdge(Host& host) {
  const SystemClock clock;
  PartitionView view("");
  const ClusterCalls::State state = [&view] { return view.state(); };
  IoThread loop;
  HttpClient client(loop);
  ClusterCalls calls(loop, client, clock, state, {});
  EdgeHandler rest(loop, calls, state, true);
  AuthRelay auth(loop, {"auth1:80", "auth2:80"});
  LOCKSTEP_ASSIGN_OR_RETURN(const auto follower,
                            PartitionFollower::Start(FollowerOptions(host, view), clock));
  loop.Start();
  Net().Serve({{.path = "/auth", .http = &auth}, {.path = "", .http = &rest}});
  return Status::Ok();
}

Status RunConnector(const std::string& chain_path) {
  LOCKSTEP_ASSIGN_OR_RETURN(auto chain, PlayChain::Open(chain_path, PlayChain::IfMissing::kFail));
  JsonApi api("custody:80", kOperatorKey);
  PlayConnector connector(api, chain);
  for (const Process& process = Sim().process(); process.is_alive;) {
    static_cast<void>(connector.RunRound());
    Sim().Wait(&process, process.is_alive ? Sim().Between(100, 500) * kNsPerMs : 0);
  }
  return Status::Ok();
}

}  // namespace lockstep::continuity
