#include "apps/deploy/layout/layout.h"

#include <arpa/inet.h>
#include <fmt/format.h>
#include <netinet/in.h>
#include <sys/socket.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <expected>
#include <iterator>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "base/status.h"
#include "base/strings.h"
#include "net/address.h"

namespace lockstep::setup {
namespace {

constexpr std::uint32_t kStandbyOffset = 14;

std::string TunnelAddressOf(const PlannedHost& host, const TunnelNetwork& tunnel,
                            std::int64_t moves) {
  const std::uint32_t offset =
      host.IsStandby() ? kStandbyOffset : static_cast<std::uint32_t>(host.member + 1);
  return tunnel.AddressAt(moves % 2 == 0 ? offset : kStandbyOffset + 1 - offset);
}

std::optional<std::uint32_t> ParseIpv4(const std::string& text) {
  in_addr address{};
  return inet_pton(AF_INET, text.c_str(), &address) == 1 ? std::optional(ntohl(address.s_addr))
                                                         : std::nullopt;
}

bool IsUnicast(std::uint32_t address) {
  const std::uint32_t top = address >> 24U;
  return top != 0 && top != 127 && top < 224;
}

bool IsLabel(std::string_view text) {
  return !text.empty() && text.size() < 64 && !text.starts_with('-') &&
         std::ranges::all_of(
             text,
             [](char one) {
               return (one >= 'a' && one <= 'z') || (one >= 'A' && one <= 'Z') ||
                      (one >= '0' && one <= '9') || one == '-';
             });
}

Result<PlannedHost> ParsePlannedHost(std::string_view text, const TunnelNetwork& tunnel) {
  const std::size_t equals = text.find('=');
  LOCKSTEP_ASSIGN_OR_RETURN(const auto name, ParseRemoteHost(text.substr(0, equals)));
  LOCKSTEP_ASSIGN_OR_RETURN(
      const auto site,
      ParseRemoteHost(equals == std::string_view::npos ? text : text.substr(equals + 1)));
  if (tunnel.Contains(name) || tunnel.Contains(site)) {
    return Error(StatusCode::kInvalidArgument,
                 fmt::format("{} is inside the tunnel's network: choose another network", text));
  }
  return PlannedHost{.name = name, .site_address = site};
}

std::vector<PlannedHost> HostsIf(const std::vector<PlannedHost>& hosts, const auto& is_wanted) {
  std::vector<PlannedHost> wanted;
  std::ranges::copy_if(hosts, std::back_inserter(wanted), is_wanted);
  return wanted;
}

}  // namespace

Result<std::string> ParseRemoteHost(std::string_view text) {
  auto host = ParseHost(text);
  if (!host) {
    return host;
  }
  if (in6_addr address{}; inet_pton(AF_INET6, host->c_str(), &address) == 1) {
    // The first byte excludes loopback, link-local and multicast addresses.
    if (address.s6_addr[0] != 0 && address.s6_addr[0] < 0xFE) {
      std::array<char, INET6_ADDRSTRLEN> canonical{};
      inet_ntop(AF_INET6, &address, canonical.data(), INET6_ADDRSTRLEN);
      return std::string(canonical.data());
    }
  } else if (host->find_first_not_of("0123456789.") == std::string::npos) {
    if (IsUnicast(ParseIpv4(*host).value_or(0))) {
      return host;
    }
  } else if (*host != "localhost" && std::ranges::all_of(SplitAt(*host, '.'), IsLabel)) {
    return host;
  }
  return Error(StatusCode::kInvalidArgument,
               fmt::format("'{}' is not a name or address that other machines can reach", text));
}

bool IsStoreLocation(std::string_view text) {
  return (text.starts_with('/') || text.starts_with("s3://")) &&
         std::ranges::all_of(text, [](char letter) {
           return letter >= ' ' && letter <= '~' && letter != '"' && letter != '\\';
         });
}

bool IsIpAddress(const std::string& host) { return host.contains(':') || ParseIpv4(host); }

Result<TunnelNetwork> TunnelNetwork::Parse(const std::string& text) {
  const std::uint32_t address =
      text.ends_with("/28") ? ParseIpv4(text.substr(0, text.size() - 3)).value_or(0) : 0;
  if (!IsUnicast(address) || (address & ~kMask) != 0) {
    return Error(StatusCode::kInvalidArgument,
                 "the tunnel's network must be an IPv4 /28, such as 192.168.77.16/28");
  }
  return TunnelNetwork{.first = address};
}

std::string TunnelNetwork::AddressAt(std::uint32_t offset) const {
  return fmt::format("{}.{}.{}.{}", first >> 24U, (first >> 16U) & 0xFFU, (first >> 8U) & 0xFFU,
                     (first & 0xFFU) + offset);
}

bool TunnelNetwork::Contains(const std::string& host) const {
  return (ParseIpv4(host).value_or(0) & kMask) == first;
}

std::string PlannedHost::Role() const {
  return IsStandby() ? "the standby" : fmt::format("member {}", member);
}

std::string PlannedHost::Url(std::string_view scheme, int port) const {
  return fmt::format("{}{}{}:{}", scheme, scheme.empty() ? "" : "://", InBrackets(name), port);
}

const PlannedCluster* Layout::FindCluster(std::string_view name) const {
  const auto found = std::ranges::find(clusters, name, &PlannedCluster::name);
  return found == clusters.end() ? nullptr : &*found;
}

const PlannedHost* Layout::FindHost(std::string_view name) const {
  const auto found = std::ranges::find(hosts, name, &PlannedHost::name);
  return found == hosts.end() ? nullptr : &*found;
}

std::vector<PlannedHost> Layout::NodesOf(std::string_view cluster) const {
  return HostsIf(hosts, [&](const PlannedHost& host) { return host.cluster == cluster; });
}

std::vector<PlannedHost> Layout::MembersOf(std::string_view cluster) const {
  return HostsIf(NodesOf(cluster), [](const PlannedHost& host) { return !host.IsStandby(); });
}

std::vector<PlannedHost> Layout::HostsWith(bool PlannedHost::* service) const {
  return HostsIf(hosts, [service](const PlannedHost& host) { return host.*service; });
}

bool Layout::HasCoordinators() const {
  return std::ranges::any_of(hosts, &PlannedHost::runs_coordinator);
}

Status Layout::AddCluster(PlannedCluster cluster, std::size_t members) {
  std::string problem;
  if (members != 3 && members != 5) {
    problem = fmt::format("a cluster needs 3 or 5 hosts, not {}", members);
  } else if (!IsLabel(cluster.name)) {
    problem = "a cluster's name has up to 63 letters, digits and hyphens";
  } else if (FindCluster(cluster.name) != nullptr) {
    problem = "the cluster " + cluster.name + " appears twice";
  } else if (!cluster.offsite_store.empty() && !IsStoreLocation(cluster.offsite_store)) {
    problem =
        "the off-site store is an absolute path or s3://BUCKET/PREFIX, in ASCII without quotes";
  } else {
    clusters.push_back(std::move(cluster));
    return Status::Ok();
  }
  return {StatusCode::kInvalidArgument, cluster.where + problem};
}

Status Layout::AddNode(std::string_view text, int member, const std::string& line) {
  auto host = ParsePlannedHost(text, tunnel);
  if (!host) {
    return {StatusCode::kInvalidArgument, line + host.error().message()};
  }
  host->where = line;
  host->cluster = clusters.back().name;
  host->member = member;
  host->tunnel_address = TunnelAddressOf(*host, tunnel, 0);
  for (const PlannedHost& other : hosts) {
    // Another site may use the same private addresses.
    if (other.name == host->name || (!host->IsStandby() && other.cluster == host->cluster &&
                                     other.site_address == host->site_address)) {
      return {StatusCode::kInvalidArgument,
              fmt::format("{}the host {} appears twice, but has only one node", line, text)};
    }
  }
  hosts.push_back(std::move(*host));
  return Status::Ok();
}

void Layout::SetMoves(PlannedCluster& cluster, std::int64_t moves) {
  cluster.moves = moves;
  for (PlannedHost& host : hosts) {
    if (host.cluster == cluster.name) {
      host.tunnel_address = TunnelAddressOf(host, tunnel, moves);
    }
  }
}

Result<PlannedHost*> Layout::HostNamed(std::string_view text, const std::string& line) {
  auto host = ParsePlannedHost(text, tunnel);
  if (!host) {
    return Error(StatusCode::kInvalidArgument, line + host.error().message());
  }
  const auto known = std::ranges::find(hosts, host->name, &PlannedHost::name);
  if (known == hosts.end()) {
    host->where = line;
    return &hosts.emplace_back(std::move(*host));
  }
  if (text.contains('=') && known->site_address != host->site_address) {
    return Error(StatusCode::kInvalidArgument,
                 line + host->name + " already has the address " + known->site_address);
  }
  return &*known;
}

Result<Layout> LayoutOfOneCluster(const InitOptions& options) {
  Layout layout;
  LOCKSTEP_ASSIGN_OR_RETURN(layout.tunnel, TunnelNetwork::Parse(options.tunnel_network));
  layout.has_jumbo_frames = options.has_jumbo_frames;
  layout.is_closed = options.is_closed;
  layout.separate_duties = !options.has_one_operator;
  layout.internal_addresses = SplitAddresses(options.internal_addresses);
  LOCKSTEP_RETURN_IF_ERROR(layout.AddCluster(
      {.name = options.name, .offsite_store = options.offsite_store}, options.hosts.size()));
  for (const std::string& host : options.hosts) {
    LOCKSTEP_RETURN_IF_ERROR(layout.AddNode(host, static_cast<int>(layout.hosts.size()), {}));
  }
  if (!options.standby.empty()) {
    LOCKSTEP_RETURN_IF_ERROR(layout.AddNode(options.standby, PlannedHost::kStandby, {}));
  }
  for (PlannedHost& host : layout.hosts) {
    host.runs_auth = true;
  }
  return layout;
}

}  // namespace lockstep::setup
