#include "net/client/resolve.h"

#include <netdb.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <chrono>
#include <condition_variable>
#include <cstring>
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <thread>
#include <utility>

#include "base/os/numeric_host.h"

namespace lockstep {
namespace {

struct FreeResolved {
  void operator()(addrinfo* found) const { freeaddrinfo(found); }
};

bool HasIpv6() {
  const int fd = socket(AF_INET6, SOCK_STREAM | SOCK_CLOEXEC, 0);
  if (fd >= 0) {
    close(fd);
  }
  return fd >= 0;
}

using Resolved = Result<std::vector<SocketAddress>>;

Resolved AskSystem(const Address& address) {
  addrinfo hints{};
  hints.ai_family = AF_UNSPEC;
  hints.ai_socktype = SOCK_STREAM;
  hints.ai_flags = AI_NUMERICSERV;
  addrinfo* response = nullptr;
  const std::string port = std::to_string(address.port);
  int failed = 0;
  do {
    failed = getaddrinfo(address.host.c_str(), port.c_str(), &hints, &response);
  } while (failed == EAI_SYSTEM && errno == EINTR);
  const std::unique_ptr<addrinfo, FreeResolved> found(response);
  std::vector<SocketAddress> addresses;
  for (const int family : {AF_INET, AF_INET6}) {
    for (const addrinfo* entry = response; entry != nullptr; entry = entry->ai_next) {
      if (entry->ai_family == family) {
        SocketAddress& added = addresses.emplace_back();
        added.length = entry->ai_addrlen;
        std::memcpy(&added.storage, entry->ai_addr, entry->ai_addrlen);
      }
    }
  }
  if (!addresses.empty()) {
    return addresses;
  }
  if (failed == EAI_AGAIN) {
    return Error(StatusCode::kUnavailable,
                 address.HostAndPort() + ": no name server responded for '" + address.host + "'");
  }
  return Error(StatusCode::kInvalidArgument, address.HostAndPort() + ": the name '" + address.host +
                                                 "' is unknown: " + gai_strerror(failed));
}

class KnownNames {
 public:
  Resolved Find(const Address& address) {
    // A healthy name server responds within this time, so a moved server is found at once.
    constexpr std::chrono::milliseconds kPatience{50};
    std::unique_lock lock(mutex_);
    const auto known = names_.find(address.HostAndPort());
    if (known == names_.end()) {
      lock.unlock();
      Resolved found = AskSystem(address);
      if (found) {
        lock.lock();
        names_.try_emplace(address.HostAndPort(), Name{.last = found});
      }
      return found;
    }
    Name& name = known->second;
    if (!std::exchange(name.is_asked, true)) {
      std::thread([this, address, &name] { Refresh(address, name); }).detach();
      refreshed_.wait_for(lock, kPatience, [&name] { return !name.is_asked; });
    }
    return name.last;
  }

 private:
  struct Name {
    Resolved last;  // an error: a name server has said that the name is gone
    bool is_asked = false;
  };

  void Refresh(const Address& address, Name& name) {
    Resolved found = AskSystem(address);
    const std::scoped_lock lock(mutex_);
    if (found || found.error().code() != StatusCode::kUnavailable) {
      name.last = std::move(found);
    }
    name.is_asked = false;
    refreshed_.notify_all();
  }

  std::mutex mutex_;
  std::condition_variable refreshed_;
  std::map<std::string, Name> names_;  // by host and port; only settings name servers, so few
};

}  // namespace

Result<std::vector<SocketAddress>> ResolveAll(const Address& address) {
  static KnownNames& known = *new KnownNames();  // a lookup may outlast main
  return IsNumericHost(address.host) ? AskSystem(address) : known.Find(address);
}

Result<SocketAddress> Resolve(const Address& address) {
  const auto found = ResolveAll(address);
  return found ? Result<SocketAddress>(found->front()) : std::unexpected(found.error());
}

Result<Address> ResolveForListening(const Address& address) {
  Address numeric = address;
  if (address.host == "::" && !HasIpv6()) {
    numeric.host = "0.0.0.0";
    return numeric;
  }
  LOCKSTEP_ASSIGN_OR_RETURN(const auto found, Resolve(address));
  std::array<char, NI_MAXHOST> host{};
  const int code =
      getnameinfo(found.data(), found.length, host.data(), host.size(), nullptr, 0, NI_NUMERICHOST);
  if (code != 0) {
    return Error(StatusCode::kIoError, address.HostAndPort() + ": " + gai_strerror(code));
  }
  numeric.host = host.data();
  return numeric;
}

}  // namespace lockstep
