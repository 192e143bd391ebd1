// The Coordinator as a separate process with one HTTP port: docs/operate/clusters.md.
#pragma once

#include <memory>
#include <optional>
#include <string>

#include "auth/audit/audit_log.h"
#include "base/clock.h"
#include "base/os/posix_file.h"
#include "base/status.h"
#include "net/io_thread.h"
#include "net/web/metrics.h"
#include "net/web/web_server.h"
#include "node/config/exchange_config.h"
#include "node/services/internal_access.h"
#include "node/services/node_keys.h"
#include "node/services/service_guard.h"
#include "node/services/service_setup.h"
#include "node/services/web_page.h"
#include "services/coordinator/coordinator.h"
#include "services/store/etcd_store.h"
#include "services/store/log_store.h"
#include "services/store/open_store.h"
#include "services/store/record_store.h"

namespace lockstep {

struct CoordinatorServerConfig {
  std::string data_directory = "coordinator";
  EtcdLocation etcd = {.prefix = "lockstep/coordinator/"};     // stores the map, if configured
  LogLocation log = {.service = RecordService::kCoordinator};  // the alternative to etcd
  HttpPortOptions http = {.address = "127.0.0.1:8060"};
  std::string key_directory;  // holds the operators' keys; empty: the data directory
  AuthConfig auth;            // additional keys from the Auth service
  bool requires_signed_routes = false;
  bool begin_anew = false;  // whether an empty map may replace one that was lost
};

[[nodiscard]] StoreLocation StorePlaceOf(const CoordinatorServerConfig& config);

class CoordinatorServer {
 public:
  // Returns a component's error, or kAlreadyExists if another process uses the directory.
  // Waits until a store in the log has a leader, or a stop signal is pending.
  [[nodiscard]] static Result<std::unique_ptr<CoordinatorServer>> Start(
      const CoordinatorServerConfig& config);
  ~CoordinatorServer();
  CoordinatorServer(const CoordinatorServer&) = delete;
  CoordinatorServer& operator=(const CoordinatorServer&) = delete;

  // "ready http=… data=…"
  [[nodiscard]] std::string ReadyLine() const;

 private:
  CoordinatorServer(const CoordinatorServerConfig& config, FileDescriptor lock)
      : config_(config), lock_(std::move(lock)) {}
  [[nodiscard]] Status Run();

  const CoordinatorServerConfig config_;
  const FileDescriptor lock_;
  SystemClock clock_;
  Metrics metrics_;
  std::unique_ptr<NodeKeys> keys_;
  std::optional<InternalAccess> access_;
  std::unique_ptr<RecordStore> store_;
  std::unique_ptr<AuditLog> audit_;
  IoThread loop_{"coordinator"};
  std::unique_ptr<Coordinator> coordinator_;
  std::unique_ptr<PageHandler> page_ = MakeClustersPage();
  ServiceGuard guard_;
  std::unique_ptr<WebServer> web_;
};

}  // namespace lockstep
