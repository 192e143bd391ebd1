#include "apps/setup/cluster_plan.h"

#include <arpa/inet.h>
#include <fmt/format.h>
#include <netinet/in.h>
#include <sys/socket.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <expected>
#include <optional>
#include <string>
#include <string_view>

#include "base/status.h"
#include "base/strings.h"
#include "net/address.h"

namespace lockstep::setup {
namespace {

constexpr std::uint32_t kStandbyOffset = 14;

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

// The result is safe in a file name, in a certificate and in every file of a bundle.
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

Status AddHost(std::string_view text, int member, ClusterPlan& plan) {
  const std::size_t equals = text.find('=');
  const auto name = ParseRemoteHost(text.substr(0, equals));
  const auto site =
      equals == std::string_view::npos ? name : ParseRemoteHost(text.substr(equals + 1));
  if (!name || !site) {
    return name ? site.error() : name.error();
  }
  const bool is_standby = member == PlannedHost::kStandby;
  for (const PlannedHost& other : plan.hosts) {
    // Another site may use the same private addresses.
    if (other.name == *name || (!is_standby && other.site_address == *site)) {
      return {StatusCode::kInvalidArgument, fmt::format("the host {} appears twice", text)};
    }
  }
  if (plan.tunnel.Contains(*name) || plan.tunnel.Contains(*site)) {
    return {
        StatusCode::kInvalidArgument,
        fmt::format("{} is inside the tunnel's network: choose another --tunnel-network", text)};
  }
  const std::uint32_t offset = is_standby ? kStandbyOffset : static_cast<std::uint32_t>(member + 1);
  plan.hosts.push_back({.member = member,
                        .name = *name,
                        .site_address = *site,
                        .tunnel_address = plan.tunnel.AddressAt(offset)});
  return Status::Ok();
}

// Also requires that the text needs no escapes in TOML.
bool IsStoreLocation(std::string_view text) {
  return (text.starts_with('/') || text.starts_with("s3://")) &&
         std::ranges::all_of(text, [](char letter) {
           return letter >= ' ' && letter <= '~' && letter != '"' && letter != '\\';
         });
}

}  // namespace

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

Result<ClusterPlan> PlanCluster(const InitOptions& options) {
  if (options.hosts.size() != 3 && options.hosts.size() != 5) {
    return Error(StatusCode::kInvalidArgument,
                 fmt::format("a cluster needs 3 or 5 hosts, not {}", options.hosts.size()));
  }
  if (!IsLabel(options.name)) {
    return Error(StatusCode::kInvalidArgument, "--name takes up to 63 letters, digits and hyphens");
  }
  if (!options.offsite_store.empty() && !IsStoreLocation(options.offsite_store)) {
    return Error(
        StatusCode::kInvalidArgument,
        "--offsite-store takes an absolute path or s3://BUCKET/PREFIX, in ASCII without quotes");
  }
  LOCKSTEP_ASSIGN_OR_RETURN(const auto tunnel, TunnelNetwork::Parse(options.tunnel_network));
  ClusterPlan plan{.options = options, .tunnel = tunnel, .hosts = {}};
  for (const std::string& host : options.hosts) {
    LOCKSTEP_RETURN_IF_ERROR(AddHost(host, static_cast<int>(plan.hosts.size()), plan));
  }
  if (!options.standby.empty()) {
    LOCKSTEP_RETURN_IF_ERROR(AddHost(options.standby, PlannedHost::kStandby, plan));
  }
  return plan;
}

}  // namespace lockstep::setup
