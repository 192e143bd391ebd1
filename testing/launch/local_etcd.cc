#include "testing/launch/local_etcd.h"

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "base/status.h"
#include "testing/launch/local_node.h"
#include "testing/launch/local_port.h"
#include "testing/launch/logged_process.h"

namespace lockstep {
namespace {

constexpr char kExecutable[] = "etcd";
// etcd 3.4, 3.5 and 3.6 all log this text. The client port is already listening by then.
constexpr char kReadyText[] = "ready to serve client requests";
// etcd finishes in-flight requests before it exits.
constexpr std::int64_t kStopTimeoutMs = 60'000;

std::string Url(std::uint16_t port) { return "http://127.0.0.1:" + std::to_string(port); }
std::string NameOf(std::size_t member) { return "member" + std::to_string(member); }

}  // namespace

Result<std::unique_ptr<LocalEtcd>> LocalEtcd::Start(std::string directory, std::size_t members) {
  std::unique_ptr<LocalEtcd> etcd(new LocalEtcd(std::move(directory)));
  const auto ports = ChooseLocalPorts(2 * members);
  if (!ports) {
    return std::unexpected(ports.error());
  }
  for (std::size_t i = 0; i < members; ++i) {
    etcd->members_.push_back(
        {.client_port = (*ports)[2 * i], .peer_port = (*ports)[2 * i + 1], .running = nullptr});
  }
  Status status;
  for (std::size_t i = 0; status.ok() && i < members; ++i) {
    status = etcd->Launch(i);
  }
  for (std::size_t i = 0; status.ok() && i < members; ++i) {
    status = etcd->AwaitServing(i);
  }
  if (!status.ok()) {
    return std::unexpected(status);
  }
  return etcd;
}

Status LocalEtcd::Launch(std::size_t number) {
  Member& member = members_[number];
  std::string cluster;
  for (std::size_t i = 0; i < members_.size(); ++i) {
    cluster.append(i == 0 ? "" : ",").append(NameOf(i)).append("=");
    cluster += Url(members_[i].peer_port);
  }
  const std::string client = Url(member.client_port);
  const std::string peer = Url(member.peer_port);
  const std::string data = directory_ + "/" + NameOf(number);
  auto running =
      LoggedProcess::Start(kExecutable,
                           {"--name", NameOf(number), "--data-dir", data, "--listen-client-urls",
                            client, "--advertise-client-urls", client, "--listen-peer-urls", peer,
                            "--initial-advertise-peer-urls", peer, "--initial-cluster", cluster},
                           data + ".log");
  if (!running) {
    return running.error();
  }
  member.running = std::move(*running);
  return Status::Ok();
}

Status LocalEtcd::AwaitServing(std::size_t member) {
  const auto line = members_[member].running->AwaitLine(kReadyText);
  return line ? Status::Ok()
              : Status(line.error().code(),
                       std::string(kExecutable) + ": " + line.error().message());
}

Status LocalEtcd::Stop(std::size_t member) {
  LocalNode& process = members_[member].running->process();
  process.RequestStop();
  const auto ended = process.AwaitExit(kStopTimeoutMs);
  return ended ? Status::Ok() : ended.error();
}

Status LocalEtcd::Restart(std::size_t member) {
  Status launched = Launch(member);
  return launched.ok() ? AwaitServing(member) : launched;
}

std::vector<std::string> LocalEtcd::addresses() const {
  std::vector<std::string> addresses;
  addresses.reserve(members_.size());
  for (const Member& member : members_) {
    addresses.push_back("127.0.0.1:" + std::to_string(member.client_port));
  }
  return addresses;
}

std::string LocalEtcd::AddressList() const {
  std::string list;
  for (const std::string& address : addresses()) {
    list.append(list.empty() ? "" : ",").append(address);
  }
  return list;
}

}  // namespace lockstep
