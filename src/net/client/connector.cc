#include "net/client/connector.h"

#include <utility>

#include "base/threads/thread_kind.h"

namespace lockstep {
namespace {

constexpr std::int64_t kKnownForNs = 60'000'000'000;
// Names, not connections: those to one host wait together.
constexpr std::size_t kMaxLookUps = 1'000;

}  // namespace

void Connector::Begin(const Address& server, Begun begun) {
  if (IsNumericHost(server.host)) {
    auto found = ResolveAll(server);
    return begun(found ? ClientSocket::Begin(server, std::move(*found))
                       : std::unexpected(found.error()));
  }
  const std::string name = server.HostAndPort();
  if (const auto known = known_.find(name);
      known != known_.end() && known->second.until_ns > clock_.MonotonicNs()) {
    return begun(ClientSocket::Begin(server, known->second.addresses));
  }
  auto& waiting = waiting_[name];
  waiting.push_back({.server = server, .begun = std::move(begun)});
  if (waiting.size() == 1) {
    LookUp(name, server);
  }
}

void Connector::LookUp(const std::string& name, const Address& server) {
  if (!names_) {
    names_.emplace("names", ThreadKind::kPatient, kMaxLookUps);
  }
  const bool is_posted = names_->TryPost([this, name, server] {
    loop_.Post([this, name, found = ResolveAll(server)] { OnFound(name, found); });
  });
  if (!is_posted) {
    loop_.Post([this, name] {
      OnFound(name, Error(StatusCode::kUnavailable, name + ": too many names are looked up"));
    });
  }
}

void Connector::OnFound(const std::string& name, const Result<Addresses>& found) {
  if (found) {
    known_[name] = {.addresses = *found, .until_ns = clock_.MonotonicNs() + kKnownForNs};
  }
  for (const Waiting& one : std::exchange(waiting_[name], {})) {
    one.begun(found ? ClientSocket::Begin(one.server, *found) : std::unexpected(found.error()));
  }
}

}  // namespace lockstep
