// HTTP port options, shared by every command that serves clients.
#pragma once

#include <CLI/CLI.hpp>
#include <cstdint>
#include <string>
#include <utility>

#include "net/tls/server_certificate.h"
#include "net/web/allowed_origins.h"
#include "net/web/internal_addresses.h"
#include "net/web/trusted_proxies.h"
#include "net/web/web_limits.h"
#include "node/services/service_setup.h"

namespace lockstep {

inline void AddTlsOptions(CLI::App& command, CertificateFiles& files) {
  CLI::Option* const certificate =
      command.add_option("--tls-cert", files.chain,
                         "Use TLS 1.3 on the HTTP port, with this certificate and its chain (PEM)");
  CLI::Option* const key =
      command.add_option("--tls-key", files.key, "The certificate's private key (PEM)");
  certificate->needs(key);
  key->needs(certificate);
  command.add_flag("--allow-tls12", files.allows_tls12,
                   "Also accept clients that speak only TLS 1.2");
}

// `value` is a Value, or an optional<Value> that stays empty if the option is absent.
template <class Value>
CLI::Option* AddParsedOption(CLI::App& command, const std::string& name, auto& value,
                             const std::string& help) {
  return command.add_option_function<std::string>(
      name,
      [name, &value](const std::string& text) {
        auto parsed = Value::Parse(text);
        if (!parsed) {
          throw CLI::ValidationError(name, parsed.error().message());
        }
        value = std::move(*parsed);
      },
      help);
}

// `origins` is an AllowedOrigins or an optional<AllowedOrigins>.
void AddClientOptions(CLI::App& command, CertificateFiles& tls, TrustedProxies& proxies,
                      auto& origins) {
  AddTlsOptions(command, tls);
  AddParsedOption<TrustedProxies>(command, "--trusted-proxies", proxies,
                                  "Comma-separated addresses and networks of proxies and edges "
                                  "whose X-Forwarded-For header is trusted; default: none");
  AddParsedOption<AllowedOrigins>(
      command, "--allowed-origins", origins,
      "Origins of web pages that may send requests: *, or a comma-separated list such as "
      "https://trade.example.com; other pages may only read public data; default: *");
}

inline void AddHttpOptions(CLI::App& command, HttpPortOptions& place) {
  command.add_option("--listen", place.address, "HTTP address:port (port 0: any)")
      ->capture_default_str();
  AddClientOptions(command, place.tls, place.trusted_proxies, place.allowed_origins);
  AddParsedOption<InternalAddresses>(
      command, "--internal-addresses", place.internal_addresses,
      "Comma-separated addresses and networks that may read /metrics; default: *, all")
      ->envname("LOCKSTEP_INTERNAL_ADDRESSES");
  command
      .add_option("--connections-per-address", place.connections_per_address,
                  "Maximum connections from one address; trusted proxies are exempt")
      ->capture_default_str()
      ->check(CLI::PositiveNumber);
  command
      .add_option("--idle-timeout-seconds", place.idle_timeout_s,
                  "Close an HTTP connection that sends no request for this long")
      ->capture_default_str()
      ->check(CLI::Range(std::int64_t{1}, kMaxIdleTimeoutSeconds));
}

inline void AddSignedRoutesOption(CLI::App& command, bool& is_required) {
  command
      .add_flag("--require-signed-routes", is_required,
                "Refuse an operator's signed request unless it names its method and path")
      ->envname("LOCKSTEP_REQUIRE_SIGNED_ROUTES");
}

}  // namespace lockstep
