#include "sequencer/aeron/jvm/socket_buffers.h"

#include <sys/socket.h>

#include <algorithm>
#include <string>

#include "base/os/posix_file.h"

namespace lockstep {
namespace {

int GrantedBytes(int socket, int which, int wanted_bytes) {
  int given_bytes = 0;
  socklen_t size = sizeof(given_bytes);
  if (setsockopt(socket, SOL_SOCKET, which, &wanted_bytes, sizeof(wanted_bytes)) != 0 ||
      getsockopt(socket, SOL_SOCKET, which, &given_bytes, &size) != 0) {
    return 0;
  }
  return given_bytes / 2;  // Linux doubles the size for bookkeeping (socket(7))
}

}  // namespace

int GrantedSocketBytes(int wanted_bytes) {
  const FileDescriptor socket(::socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0));
  return std::min(GrantedBytes(socket.get(), SO_RCVBUF, wanted_bytes),
                  GrantedBytes(socket.get(), SO_SNDBUF, wanted_bytes));
}

Status CheckSocketBuffers() {
  const int given = GrantedSocketBytes(kRequestedSocketBytes);
  return given >= kRequestedSocketBytes
             ? Status::Ok()
             : Status(StatusCode::kUnavailable, "the kernel gives the sockets between members " +
                                                    std::to_string(given) + " of " +
                                                    std::to_string(kRequestedSocketBytes) +
                                                    " bytes: set net.core.rmem_max and wmem_max "
                                                    "(deploy/sysctl-lockstep.conf)");
}

}  // namespace lockstep
