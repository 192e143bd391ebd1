// The Auth service as a separate process with one HTTP port: docs/operate/auth.md.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>

#include "base/clock.h"
#include "base/os/posix_file.h"
#include "base/os/smooth_clock.h"
#include "base/status.h"
#include "net/io_thread.h"
#include "net/web/metrics.h"
#include "net/web/web_server.h"
#include "node/services/service_guard.h"
#include "node/services/service_setup.h"
#include "services/auth/auth_service.h"
#include "services/auth/http/auth_handler.h"

namespace lockstep {

struct AuthServerConfig {
  AuthPlace place;
  HttpPortOptions http = {.address = "127.0.0.1:8070"};
  // The secret file shared with the gateways. Empty if no gateway runs in another process.
  std::string feed_secret;
  UserSettings users;
  bool requires_signed_routes = false;
};

class AuthServer {
 public:
  // Returns a component's error, or kAlreadyExists if another process uses the directory.
  [[nodiscard]] static Result<std::unique_ptr<AuthServer>> Start(const AuthServerConfig& config);
  ~AuthServer();
  AuthServer(const AuthServer&) = delete;
  AuthServer& operator=(const AuthServer&) = delete;

  // "ready http=… data=…"
  [[nodiscard]] std::string ReadyLine() const;

 private:
  AuthServer(const AuthServerConfig& config, FileDescriptor lock)
      : config_(config), lock_(std::move(lock)) {}
  [[nodiscard]] Status Run();

  const AuthServerConfig config_;
  const FileDescriptor lock_;
  SystemClock clock_;  // for the service, whose timestamps other machines compare with their clocks
  SmoothClock web_clock_;
  Metrics metrics_;
  IoThread loop_{"auth http"};
  std::unique_ptr<AuthService> service_;
  std::unique_ptr<AuthHandler> handler_;
  ServiceGuard guard_;
  std::unique_ptr<WebServer> web_;
};

}  // namespace lockstep
