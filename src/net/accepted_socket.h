// A connection that has been accepted but not yet handed to its protocol handler.
#pragma once

#include <memory>
#include <string>
#include <string_view>

#include "base/os/posix_file.h"
#include "net/connection_limits.h"
#include "net/tls/tls_session.h"

namespace lockstep {

struct AcceptedSocket {
  FileDescriptor socket;            // non-blocking
  ConnectionSlot slot;              // not granted if the port is over a limit
  std::string peer_address;         // numeric; IPv4-mapped addresses appear as plain IPv4
  std::unique_ptr<TlsSession> tls;  // null for plaintext
};

// Sends `message` and closes the connection. The peer misses the message only if it has sent more
// than 64 KiB of unread data, or is not reading.
void CloseWithMessage(AcceptedSocket connection, std::string_view message);

}  // namespace lockstep
