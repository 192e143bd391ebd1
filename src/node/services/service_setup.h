// Startup code shared by the standalone services: an exclusive data directory and an HTTP port.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>

#include "base/os/posix_file.h"
#include "base/status.h"
#include "net/tls/server_certificate.h"
#include "net/web/allowed_origins.h"
#include "net/web/internal_addresses.h"
#include "net/web/metrics.h"
#include "net/web/trusted_proxies.h"
#include "net/web/web_limits.h"
#include "net/web/web_server.h"
#include "services/auth/auth_service.h"

namespace lockstep {

// Creates the directory if it is missing, and locks it for as long as the descriptor is open.
// Errors: kAlreadyExists if another process uses it, or kIoError.
[[nodiscard]] Result<FileDescriptor> ClaimDirectory(const std::string& directory);

// Disables core files, because this process's memory holds keys and passwords.
void ForbidCoreFiles();

struct HttpPortOptions {
  std::string address = {};                   // address:port
  CertificateFiles tls = {};                  // empty: no TLS
  TrustedProxies trusted_proxies = {};        // proxies that may forward the client's address
  AllowedOrigins allowed_origins = {};        // origins whose pages may use the port
  InternalAddresses internal_addresses = {};  // who may read the metrics
  std::size_t connections_per_address = WebLimits().max_connections_per_address;
  std::int64_t idle_timeout_s = kDefaultIdleTimeoutSeconds;
};

// May fail with kInvalidArgument.
[[nodiscard]] Result<WebServerOptions> ToWebOptions(const HttpPortOptions& place);

// Adds the metrics of an Auth service in any process. The service must outlive the last scrape.
void AddAuthMetrics(Metrics& metrics, const AuthService& service);

// Implements WebServices::trouble for a service that depends on its store.
[[nodiscard]] std::optional<std::string> StoreHealth(const Status& problem);

}  // namespace lockstep
