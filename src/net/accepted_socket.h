// One connection between accept(2) and the protocol that will be spoken on it.
#pragma once

#include <memory>
#include <string>
#include <string_view>

#include "base/os/posix_file.h"
#include "net/connection_limits.h"
#include "net/tls/tls_session.h"

namespace lockstep {

struct AcceptedSocket {
  FileDescriptor socket;            // does not block
  ConnectionPlace place;            // not granted: past a bound of the port
  std::string peer_address;         // numeric; IPv4 clients of an IPv6 port have their IPv4 address
  std::unique_ptr<TlsSession> tls;  // null: bytes travel as they are
};

// Sends `last_words` and ends the connection. The peer loses them only if it has sent more than
// 64 KiB that nobody has read, or reads nothing itself.
void EndWith(AcceptedSocket connection, std::string_view last_words);

}  // namespace lockstep
