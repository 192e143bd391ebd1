// The common start of services that are separate processes: a directory that no other process uses,
// and an HTTP port.
#pragma once

#include <cstddef>
#include <optional>
#include <string>

#include "auth_service/auth_service.h"
#include "base/os/posix_file.h"
#include "base/status.h"
#include "net/tls/server_certificate.h"
#include "net/web/allowed_origins.h"
#include "net/web/metrics.h"
#include "net/web/trusted_proxies.h"
#include "net/web/web_limits.h"
#include "net/web/web_server.h"

namespace lockstep {

// Creates the directory if it is missing. It belongs to this process as long as the descriptor is
// open. kAlreadyExists: another process uses it; kIoError.
[[nodiscard]] Result<FileDescriptor> ClaimDirectory(const std::string& directory);

// Excludes this process's memory, with its keys and passwords, from core files.
void ForbidCoreFiles();

// The options of a service's HTTP port.
struct HttpPlace {
  std::string address = {};             // address:port
  CertificateFiles tls = {};            // empty: no TLS
  TrustedProxies trusted_proxies = {};  // proxies that may name the client of a request
  AllowedOrigins allowed_origins = {};  // origins whose pages may use the port
  std::size_t connections_per_address = WebLimits().max_connections_per_address;
};

// kInvalidArgument.
[[nodiscard]] Result<WebServerOptions> WebOptionsAt(const HttpPlace& place);

// Adds the metrics of an Auth service in any process. The service must outlive the last scrape.
void AddAuthMetrics(Metrics& metrics, const AuthService& service);

// The WebServices::trouble of a service that needs its store.
[[nodiscard]] std::optional<std::string> TroubleOfStore(const Status& problem);

}  // namespace lockstep
