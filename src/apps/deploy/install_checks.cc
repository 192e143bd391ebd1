#include "apps/deploy/install_checks.h"

#include <fmt/format.h>
#include <netdb.h>
#include <netinet/in.h>
#include <pwd.h>
#include <sys/socket.h>
#include <unistd.h>

#include <bit>
#include <cstdint>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <memory>
#include <string>
#include <system_error>
#include <utility>

#include "apps/deploy/host_system.h"
#include "apps/deploy/layout/host_bundle.h"
#include "apps/deploy/layout/layout.h"
#include "base/os/posix_file.h"
#include "base/status.h"
#include "base/strings.h"
#include "node/cluster/cluster_survey.h"
#include "node/config/exchange_config.h"
#include "sequencer/members/node_status.h"

namespace lockstep::setup {
namespace {

Status Refuse(std::string reason) { return {StatusCode::kInvalidArgument, std::move(reason)}; }

bool HasData(const std::string& directory) {
  std::error_code ignored;
  for (const auto& entry : std::filesystem::directory_iterator(directory, ignored)) {
    if (entry.path().filename() != "lost+found") {
      return true;
    }
  }
  return false;
}

// Returns the interface of a route that overlaps the network; empty: there is none.
std::string OverlappingInterface(const TunnelNetwork& tunnel) {
  std::ifstream routes("/proc/net/route");
  for (std::string line; std::getline(routes, line);) {
    const auto columns = SplitAt(line, '\t');
    std::uint32_t destination = 0;
    std::uint32_t mask = 0;
    // A VPN replaces the default route with two routes of one bit. "*" marks an unreachable network.
    if (columns.size() > 7 && columns[0] != "lockstep" && columns[0] != "*" &&
        ParseExact(columns[1], destination, 16) && ParseExact(columns[7], mask, 16) &&
        std::popcount(mask) > 1 &&
        ((ntohl(destination) ^ tunnel.first) & ntohl(mask) & TunnelNetwork::kMask) == 0) {
      return std::string(columns[0]);
    }
  }
  return {};
}

}  // namespace

Status CheckPrerequisites() {
  if (geteuid() != 0) {
    return Refuse("only root can install a bundle");
  }
  if (getpwnam(kNodeUser) == nullptr || getpwnam(kAuthUser) == nullptr ||
      !PathExists("/usr/bin/lockstep")) {
    return Refuse("install the package first: apt install ./lockstep_*.deb");
  }
  if (!PathExists("/run/systemd/system")) {
    return Refuse("a bundle needs a host that runs systemd");
  }
  for (const char* program : {"/usr/bin/wg-quick", "/usr/sbin/nft", "/bin/ip"}) {
    if (!PathExists(program)) {
      return Refuse(fmt::format(
          "{} is missing: apt install wireguard-tools wireguard-go nftables iproute2", program));
    }
  }
  return Status::Ok();
}

Status CheckOwnAddress(const HostBundle& bundle) {
  addrinfo* found = nullptr;
  if (getaddrinfo(bundle.site_address.c_str(), nullptr, nullptr, &found) == 0) {
    const std::unique_ptr<addrinfo, decltype(&freeaddrinfo)> owner(found, &freeaddrinfo);
    for (const addrinfo* one = found; one != nullptr; one = one->ai_next) {
      const FileDescriptor probe(socket(one->ai_family, SOCK_DGRAM | SOCK_CLOEXEC, 0));
      if (probe.IsOpen() && bind(probe.get(), one->ai_addr, one->ai_addrlen) == 0) {
        return Status::Ok();
      }
    }
  }
  return Refuse(
      fmt::format("this bundle is for {}, which is not an address of this host. If a router "
                  "forwards that address here, add --behind-nat",
                  bundle.site_address));
}

Status CheckTunnelNetwork(const HostBundle& bundle) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto tunnel, TunnelNetwork::Parse(bundle.tunnel_network));
  const char* const ssh = std::getenv("SSH_CONNECTION");
  const std::string user = ssh != nullptr && tunnel.Contains(std::string(SplitAt(ssh, ' ')[0]))
                               ? "your ssh connection"
                               : OverlappingInterface(tunnel);
  if (!user.empty()) {
    return Refuse(fmt::format(
        "{} already uses addresses in {}: create the bundles with another --tunnel-network", user,
        tunnel.Text()));
  }
  return Status::Ok();
}

Status CheckNoData(const ExchangeConfig& config) {
  for (const std::string& directory : {config.data_directory, std::string(kAuthDataDirectory)}) {
    if (HasData(directory)) {
      return Refuse(directory + " holds data of another installation: move it away first");
    }
  }
  return Status::Ok();
}

Status CheckClusterIsNew(const ExchangeConfig& config) {
  bool has_run = HasData(config.data_directory);
  for (const ClusterMember& member : config.members) {
    if (!has_run && member.id != config.member) {
      MemberAddresses addresses;  // only the public address, because the tunnel is not up yet
      addresses.rest = member.rest;
      const SurveyedNode seen = QueryNode(addresses);
      const auto& status = seen.status ? seen.status : seen.public_part;
      has_run = status && (status->applied > 0 || (status->log && status->log->end.position > 0));
    }
  }
  if (has_run) {
    return Refuse(fmt::format(
        "the cluster has run before, but this host lacks the Auth service's store. Install with "
        "--no-start, restore auth.db and master.key to {}, and install again",
        kAuthDataDirectory));
  }
  return Status::Ok();
}

}  // namespace lockstep::setup
