#include "testing/launch/private_network.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <sched.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstdio>
#include <cstring>
#include <expected>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "base/os/posix_file.h"
#include "base/status.h"
#include "testing/launch/local_cluster.h"

namespace lockstep {
namespace {

constexpr const char* kOwnAddress = "10.0.0.254";
constexpr const char* kOutsiderAddress = "10.0.0.99";
// One nftables table per kind of fault, so that each kind can be removed separately.
constexpr const char* kCut = "cut";
constexpr const char* kDeaf = "deaf";

Result<FileDescriptor> NetworkOfThisThread() {
  return OpenFile("/proc/thread-self/ns/net", O_RDONLY);
}

Status Failed(const std::string& what) {
  return {StatusCode::kUnavailable, what + ": " + std::strerror(errno)};
}

Result<FileDescriptor> MakeNamespace() {
  if (unshare(CLONE_NEWNET) != 0) {
    return std::unexpected(Failed("cannot create a network namespace"));
  }
  return NetworkOfThisThread();
}

// On failure, the error contains the command's full output.
Status RunHere(const std::string& command, const FileDescriptor& network_afterwards) {
  std::FILE* output = popen(("{ " + command + "\n} 2>&1").c_str(), "re");  // NOLINT: ours, no input
  setns(network_afterwards.get(), CLONE_NEWNET);
  if (output == nullptr) {
    return Failed("popen");
  }
  std::string printed;
  std::array<char, 4'096> buffer{};
  while (std::fgets(buffer.data(), static_cast<int>(buffer.size()), output) != nullptr) {
    printed += buffer.data();
  }
  const int outcome = pclose(output);
  return outcome == 0 ? Status::Ok() : Status(StatusCode::kUnavailable, command + ": " + printed);
}

}  // namespace

Result<std::unique_ptr<PrivateNetwork>> PrivateNetwork::Make(int members) {
  std::unique_ptr<PrivateNetwork> network(new PrivateNetwork());
  auto before = NetworkOfThisThread();
  if (!before) {
    return std::unexpected(before.error());
  }
  network->before_ = std::move(*before);
  Status status = network->MakeNamespaces(members);
  if (status.ok()) {
    status = network->Join();
  }
  if (!status.ok()) {
    return std::unexpected(status);
  }
  return network;
}

PrivateNetwork::~PrivateNetwork() { setns(before_.get(), CLONE_NEWNET); }

Status PrivateNetwork::MakeNamespaces(int members) {
  for (int host = 0; host <= members; ++host) {
    auto created = MakeNamespace();
    if (!created) {
      return created.error();
    }
    hosts_.push_back({.address = host < members ? "10.0.0." + std::to_string(host + 1)
                                                : std::string(kOutsiderAddress),
                      .network = std::move(*created)});
  }
  auto own = MakeNamespace();
  if (!own) {
    return own.error();
  }
  own_ = std::move(*own);
  return Status::Ok();
}

Status PrivateNetwork::Join() {
  std::string commands = fmt::format(
      "set -e; ip link set lo up; ip link add hub type bridge; ip address add {}/24 dev hub; "
      "ip link set hub up",
      kOwnAddress);
  for (std::size_t host = 0; host < hosts_.size(); ++host) {
    commands += fmt::format(
        "; ip link add port{0} type veth peer name eth0 netns /proc/{1}/fd/{2}; "
        "ip link set port{0} master hub up",
        host, getpid(), hosts_[host].network.get());
  }
  Status status = RunHere(commands, own_);
  for (std::size_t host = 0; status.ok() && host < hosts_.size(); ++host) {
    status = RunOn(static_cast<int>(host), "set -e; ip link set lo up; ip address add " +
                                               hosts_[host].address +
                                               "/24 dev eth0; ip link set eth0 up gso_max_segs 1");
  }
  return status;
}

std::vector<LocalHost> PrivateNetwork::members() const {
  std::vector<LocalHost> members;
  members.reserve(hosts_.size());
  for (const Host& host : hosts_) {
    members.push_back({.address = host.address, .network = host.network.get()});
  }
  members.pop_back();
  return members;
}

Status PrivateNetwork::RunOn(int host, const std::string& command) const {
  if (setns(hosts_[static_cast<std::size_t>(host)].network.get(), CLONE_NEWNET) != 0) {
    return Failed("setns");
  }
  return RunHere(command, own_);
}

std::string PrivateNetwork::OthersThan(int member) const {
  std::string addresses;
  for (int host = 0; host < outsider(); ++host) {
    if (host != member) {
      addresses += (addresses.empty() ? "" : ", ") + hosts_[static_cast<std::size_t>(host)].address;
    }
  }
  return addresses;
}

Status PrivateNetwork::Drop(int host, const std::string& table, const std::string& what) const {
  return RunOn(host, fmt::format("nft 'add table inet {0}; add chain inet {0} input "
                                 "{{ type filter hook input priority -10; }}; "
                                 "add rule inet {0} input {1} drop'",
                                 table, what));
}

Status PrivateNetwork::RemoveEverywhere(const std::string& table) const {
  Status status;
  for (int host = 0; status.ok() && host < outsider(); ++host) {
    status = RunOn(host, fmt::format("nft 'add table inet {0}; delete table inet {0}'", table));
  }
  return status;
}

Status PrivateNetwork::CutOff(int member) {
  Status status;
  for (int host = 0; status.ok() && host < outsider(); ++host) {
    if (host != member) {
      status = Drop(host, kCut, "ip saddr " + hosts_[static_cast<std::size_t>(member)].address);
    }
  }
  return status.ok() ? Drop(member, kCut, "ip saddr { " + OthersThan(member) + " }") : status;
}

Status PrivateNetwork::BlockInbound(int member) {
  return Drop(member, kDeaf, "ip saddr { " + OthersThan(member) + " } udp dport 9100-9105");
}

Status PrivateNetwork::DropLogEntries(int member) {
  // Aeron's setup frame has 40 bytes and its heartbeat 32, plus the 8-byte UDP header.
  return Drop(member, kDeaf, "udp dport 9103 udp length gt 48");
}

Status PrivateNetwork::Drop(int member, const std::string& match) {
  return Drop(member, kDeaf, match);
}

Status PrivateNetwork::EndCuts() { return RemoveEverywhere(kCut); }

Status PrivateNetwork::Heal() {
  Status status = EndCuts();
  return status.ok() ? RemoveEverywhere(kDeaf) : status;
}

}  // namespace lockstep
