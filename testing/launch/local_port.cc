#include "testing/launch/local_port.h"

#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <map>
#include <mutex>
#include <random>
#include <string>
#include <utility>
#include <vector>

#include "base/os/posix_file.h"
#include "base/status.h"
#include "testing/support/loopback.h"

namespace lockstep {

bool ReserveLocalPort(int port) {
  static std::mutex mutex;
  static std::map<int, FileDescriptor> reserved;
  const std::scoped_lock lock(mutex);
  const int ten = port / 10;
  if (reserved.contains(ten)) {
    return true;
  }
  // An abstract socket name is exclusive, and the kernel releases it however the process exits.
  const std::string name = "lockstep-ports-" + std::to_string(ten);
  sockaddr_un address{.sun_family = AF_UNIX, .sun_path = {}};
  // Node.js versions pad short names differently, so use the full length.
  std::ranges::fill(address.sun_path + 1, std::end(address.sun_path), '-');
  std::ranges::copy(name, address.sun_path + 1);
  FileDescriptor holder(socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0));
  if (bind(holder.get(), reinterpret_cast<const sockaddr*>(&address), sizeof(address)) != 0) {
    return false;
  }
  reserved.emplace(ten, std::move(holder));
  return true;
}

bool IsFreeLocalPort(int port, int type) {
  const int fd = socket(AF_INET, type | SOCK_CLOEXEC, 0);
  if (fd < 0) {
    return false;
  }
  const bool free = BindToLoopback(fd, static_cast<std::uint16_t>(port)) != 0;
  close(fd);
  return free;
}

Result<std::vector<std::uint16_t>> ChooseLocalPorts(std::size_t count) {
  constexpr int kTries = 1'000;
  std::mt19937 random(std::random_device{}());
  std::uniform_int_distribution<int> any(kFirstLocalPort, kLastLocalPort);
  std::vector<std::uint16_t> ports;
  for (int tries = 0; tries < kTries && ports.size() < count; ++tries) {
    const auto port = static_cast<std::uint16_t>(any(random));
    if (std::ranges::find(ports, port) == ports.end() && ReserveLocalPort(port) &&
        IsFreeLocalPort(port, SOCK_STREAM)) {
      ports.push_back(port);
    }
  }
  if (ports.size() < count) {
    return Error(StatusCode::kUnavailable, "there are no free ports on 127.0.0.1");
  }
  return ports;
}

}  // namespace lockstep
