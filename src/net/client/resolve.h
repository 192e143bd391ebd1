// Resolves a server's Address to socket addresses.
//
// Cost: the first lookup of a name blocks, and may take seconds. From then on, the last known
// addresses stand in for a name server that is slow or down.
// Threads: any.
#pragma once

#include <netinet/in.h>
#include <sys/socket.h>

#include <string>
#include <vector>

#include "base/status.h"
#include "net/address.h"

namespace lockstep {

struct SocketAddress {
  sockaddr_storage storage = {};
  socklen_t length = 0;

  [[nodiscard]] int family() const { return storage.ss_family; }
  [[nodiscard]] const sockaddr* data() const { return reinterpret_cast<const sockaddr*>(&storage); }
};

// Returns an empty text for null, and for an address that is neither IPv4 nor IPv6.
[[nodiscard]] std::string NumericHostOf(const sockaddr* address);

// A process that restarts itself passes KnownNamesText on in this variable, so that it needs no
// name server. KnownNames.java reads it too.
inline constexpr char kKnownNamesVariable[] = "LOCKSTEP_KNOWN_NAMES";
// Each name's last addresses, as "NAME=ADDRESS NAME=ADDRESS ".
[[nodiscard]] std::string KnownNamesText();

// Returns all of a host's addresses (at least one), IPv4 first, so that "localhost" is 127.0.0.1
// for servers and clients alike. kInvalidArgument: unknown name. kUnavailable: no name server
// responds.
[[nodiscard]] Result<std::vector<SocketAddress>> ResolveAll(const Address& address);

// Returns the first address from ResolveAll.
[[nodiscard]] Result<SocketAddress> Resolve(const Address& address);

// Returns the address with a numeric host, ready to listen on. On a machine without IPv6, "::"
// becomes 0.0.0.0.
[[nodiscard]] Result<Address> ResolveForListening(const Address& address);

}  // namespace lockstep
