#include "net/client/resolve.h"

#include <netdb.h>
#include <netinet/in.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <chrono>
#include <cstdint>
#include <cstdlib>
#include <cstring>
#include <expected>
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <string_view>
#include <thread>
#include <utility>
#include <vector>

#include "base/os/numeric_host.h"
#include "base/status.h"
#include "base/strings.h"
#include "base/threads/condition.h"
#include "net/address.h"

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

std::vector<SocketAddress> WithPort(std::vector<SocketAddress> addresses, std::uint16_t port) {
  for (SocketAddress& address : addresses) {
    (address.family() == AF_INET ? reinterpret_cast<sockaddr_in&>(address.storage).sin_port
                                 : reinterpret_cast<sockaddr_in6&>(address.storage).sin6_port) =
        htons(port);
  }
  return addresses;
}

class KnownNames {
 public:
  static KnownNames& OfProcess() {
    static KnownNames& known = *new KnownNames();  // a lookup may outlast main
    return known;
  }

  Resolved Find(const Address& address) {
    // A healthy name server responds within this time, so a moved server is found at once.
    constexpr std::chrono::milliseconds kPatience{50};
    std::unique_lock lock(mutex_);
    const auto known = names_.find(address.host);
    if (known == names_.end()) {
      lock.unlock();
      Resolved found = AskSystem(address);
      if (found) {
        lock.lock();
        names_.try_emplace(address.host, Name{.last = *found});
      }
      return found;
    }
    Name& name = known->second;
    if (!std::exchange(name.is_asked, true)) {
      std::thread([this, address, &name] { Refresh(address, name); }).detach();
      refreshed_.WaitFor(lock, kPatience, [&name] { return !name.is_asked; });
    }
    return name.gone.ok() ? Resolved(WithPort(name.last, address.port))
                          : std::unexpected(name.gone);
  }

  std::string Text() {
    const std::scoped_lock lock(mutex_);
    std::string text;
    for (const auto& [host, name] : names_) {
      for (const SocketAddress& address : name.last) {
        text += host + "=" + NumericHostOf(address.data()) + " ";
      }
    }
    return text;
  }

 private:
  struct Name {
    std::vector<SocketAddress> last;
    Status gone{};  // an error: a name server has since said that the name is unknown
    bool is_asked = false;
  };

  KnownNames() {
    const char* const inherited = std::getenv(kKnownNamesVariable);
    for (const std::string_view entry : SplitAt(inherited == nullptr ? "" : inherited, ' ')) {
      const std::size_t equals = entry.find('=');
      const std::string numeric(equals == std::string_view::npos ? "" : entry.substr(equals + 1));
      if (const auto found = IsNumericHost(numeric) ? AskSystem({.host = numeric}) : Resolved();
          found && !found->empty()) {
        names_[std::string(entry.substr(0, equals))].last.push_back(found->front());
      }
    }
  }

  void Refresh(const Address& address, Name& name) {
    Resolved found = AskSystem(address);
    const std::scoped_lock lock(mutex_);
    if (found) {
      name = {.last = std::move(*found)};
    } else if (found.error().code() != StatusCode::kUnavailable) {
      name.gone = found.error();
    }
    name.is_asked = false;
    refreshed_.NotifyAll();
  }

  std::mutex mutex_;
  Condition refreshed_;
  std::map<std::string, Name> names_;  // only settings name servers, so there are few
};

}  // namespace

std::string NumericHostOf(const sockaddr* address) {
  if (address == nullptr || (address->sa_family != AF_INET && address->sa_family != AF_INET6)) {
    return {};
  }
  std::array<char, NI_MAXHOST> text{};
  const socklen_t length =
      address->sa_family == AF_INET ? sizeof(sockaddr_in) : sizeof(sockaddr_in6);
  getnameinfo(address, length, text.data(), text.size(), nullptr, 0, NI_NUMERICHOST);
  return text.data();
}

std::string KnownNamesText() { return KnownNames::OfProcess().Text(); }

Result<std::vector<SocketAddress>> ResolveAll(const Address& address) {
  return IsNumericHost(address.host) ? AskSystem(address) : KnownNames::OfProcess().Find(address);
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
  numeric.host = NumericHostOf(found.data());
  return numeric;
}

}  // namespace lockstep
