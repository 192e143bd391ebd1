#include "node/config/host_port.h"

#include "net/address.h"
#include "net/client/resolve.h"

namespace lockstep {
namespace {

Result<Address> Find(const std::string& text) {
  const auto address = ParseListenAddress(text);
  return address ? ResolveForListening(*address) : address;
}

}  // namespace

Result<HostPort> ParseHostPort(const std::string& text, std::optional<bool> has_certificate) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto address, Find(text));
  if (has_certificate && !address.scheme.empty() && address.IsSecure() != *has_certificate) {
    return Error(
        StatusCode::kInvalidArgument,
        "'" + text + "': " +
            (*has_certificate ? "with a certificate the port only accepts TLS"
                              : "TLS needs a certificate and its key (--tls-cert and --tls-key, or "
                                "[tls] certificate and key in the settings)") +
            "; write the address without " + address.scheme + "://, or change that");
  }
  return HostPort{.host = address.host, .port = address.port};
}

std::string WithPort(const std::string& text, std::uint16_t port) {
  Address address = Find(text).value_or(Address{.host = text});
  address.port = port;
  return address.HostAndPort();
}

}  // namespace lockstep
