#include "net/accepted_socket.h"

#include <sys/socket.h>
#include <sys/uio.h>

#include <array>
#include <cstddef>
#include <span>

namespace lockstep {
namespace {

constexpr std::size_t kUnreadBytes = std::size_t{64} << 10U;

}  // namespace

void CloseWithMessage(AcceptedSocket connection, std::string_view message) {
  const int socket = connection.socket.get();
  TlsSession* const tls = connection.tls.get();
  // Closing a socket with unread bytes resets the connection, and the peer would lose the message.
  std::array<char, kUnreadBytes> unread;  // NOLINT(cppcoreguidelines-pro-type-member-init)
  if (tls != nullptr) {
    static_cast<void>(tls->Read(unread));
    const iovec part{const_cast<char*>(message.data()), message.size()};
    static_cast<void>(tls->Write(std::span(&part, 1)));
    tls->SendCloseNotify();
  } else {
    recv(socket, unread.data(), unread.size(), MSG_DONTWAIT);
    send(socket, message.data(), message.size(), MSG_DONTWAIT | MSG_NOSIGNAL);
  }
  shutdown(socket, SHUT_WR);
}

}  // namespace lockstep
