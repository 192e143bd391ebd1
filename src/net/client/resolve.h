// From the address of a server, as people write it, to addresses that a socket connects to.
//
// Cost: the system looks up a name, which may take seconds.
// Threads: any.
#pragma once

#include <netinet/in.h>
#include <sys/socket.h>

#include <string>
#include <vector>

#include "base/status.h"
#include "net/address.h"

namespace lockstep {

// IPv4 or IPv6.
struct SocketAddress {
  sockaddr_storage storage = {};
  socklen_t length = 0;

  [[nodiscard]] int family() const { return storage.ss_family; }
  [[nodiscard]] const sockaddr* data() const { return reinterpret_cast<const sockaddr*>(&storage); }
};

// "127.0.0.1", "::1": no name has to be looked up.
[[nodiscard]] bool IsNumericHost(const std::string& host);

// All addresses of a host, at least one: IPv4 first, so that "localhost" is 127.0.0.1 for servers
// and clients alike. kInvalidArgument: the name is unknown; kUnavailable: no name server answers.
[[nodiscard]] Result<std::vector<SocketAddress>> ResolveAll(const Address& address);

// The first of them.
[[nodiscard]] Result<SocketAddress> Resolve(const Address& address);

// The same address with a numeric host, for a port to listen on. Where the machine has no IPv6,
// every interface is 0.0.0.0.
[[nodiscard]] Result<Address> ResolveForListening(const Address& address);

}  // namespace lockstep
