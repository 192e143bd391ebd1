#include "node/services/service_setup.h"

#include <sys/resource.h>

#include <cstdint>

#include "base/clock.h"
#include "base/time_units.h"
#include "node/config/host_port.h"
#include "sequencer/directory_lock.h"

namespace lockstep {
namespace {

constexpr std::int64_t kServiceLockWaitNs = 5'000'000'000;

}  // namespace

Result<FileDescriptor> ClaimDirectory(const std::string& directory) {
  LOCKSTEP_RETURN_IF_ERROR(MakeDirectories(directory));
  return LockDataDirectory(directory, SystemClock(), kServiceLockWaitNs);
}

void ForbidCoreFiles() {
  const rlimit no_core = {0, 0};
  setrlimit(RLIMIT_CORE, &no_core);
}

Result<WebServerOptions> ToWebOptions(const HttpPortOptions& place) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto parsed, ParseHostPort(place.address, !place.tls.empty()));
  WebServerOptions options;
  options.address = parsed.host;
  options.port = parsed.port;
  options.limits.max_connections_per_address = place.connections_per_address;
  options.limits.idle_timeout_ns = place.idle_timeout_s * kNsPerSecond;
  options.tls = place.tls;
  options.trusted_proxies = place.trusted_proxies;
  options.allowed_origins = place.allowed_origins;
  options.internal_addresses = place.internal_addresses;
  return options;
}

void AddAuthMetrics(Metrics& metrics, const AuthService& service) {
  metrics.AddGauge("lockstep_auth_damaged_records",
                   "Keys that do not work because their records are damaged", {},
                   [&service] { return static_cast<double>(service.vault().DamagedRecords()); });
}

std::optional<std::string> StoreHealth(const Status& problem) {
  return problem.ok() ? std::nullopt : std::optional("store: " + problem.message());
}

}  // namespace lockstep
