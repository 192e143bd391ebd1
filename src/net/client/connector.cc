#include "net/client/connector.h"

#include <utility>

#include "base/os/numeric_host.h"

namespace lockstep {
namespace {

constexpr std::int64_t kCacheTtlNs = 60'000'000'000;

}  // namespace

void Connector::Begin(const Address& server, Callback callback) {
  if (IsNumericHost(server.host)) {
    auto found = ResolveAll(server);
    return callback(found ? ClientSocket::Begin(server, std::move(*found))
                          : std::unexpected(found.error()));
  }
  const std::string name = server.HostAndPort();
  if (const auto cached = cache_.find(name);
      cached != cache_.end() && cached->second.until_ns > clock_.MonotonicNs()) {
    return callback(ClientSocket::Begin(server, cached->second.addresses));
  }
  auto& waiting = waiting_[name];
  waiting.push_back({.server = server, .callback = std::move(callback)});
  if (waiting.size() == 1) {
    LookUp(name, server);
  }
}

void Connector::LookUp(const std::string& name, const Address& server) {
  const bool is_posted = resolver_.TryPost([this, name, server] {
    loop_.Post([this, name, found = ResolveAll(server)] { OnResolved(name, found); });
  });
  if (!is_posted) {
    loop_.Post([this, name] {
      OnResolved(name, Error(StatusCode::kUnavailable, name + ": too many pending DNS lookups"));
    });
  }
}

void Connector::OnResolved(const std::string& name, const Result<Addresses>& found) {
  if (found) {
    cache_[name] = {.addresses = *found, .until_ns = clock_.MonotonicNs() + kCacheTtlNs};
  }
  for (const PendingConnect& request : std::exchange(waiting_[name], {})) {
    request.callback(found ? ClientSocket::Begin(request.server, *found)
                           : std::unexpected(found.error()));
  }
}

}  // namespace lockstep
