#include "gateway/cluster_addresses.h"

#include <algorithm>
#include <utility>

#include "base/ascii.h"

namespace lockstep {
namespace {

// Accepts only characters that cannot terminate the host part of a URL or a header field.
bool IsHost(std::string_view host) {
  return !host.empty() && host.size() <= ClusterAddresses::kMaxHostBytes &&
         std::ranges::all_of(host, [](char c) {
           return IsAlphanumeric(c) || c == '.' || c == '-' || c == '_' || c == ':';
         });
}

std::string HostAndPort(const std::string& host, std::uint16_t port) {
  const bool is_v6 = host.contains(':');
  return (is_v6 ? "[" + host + "]" : host) + ":" + std::to_string(port);
}

std::string_view ValidationError(const MemberAddress& address) {
  if (address.member < 0) {
    return "the id must not be negative";
  }
  if (address.scheme != "http" && address.scheme != "https") {
    return "the scheme must be http or https";
  }
  if (!IsHost(address.host) || !IsHost(address.SbeHost())) {
    return "the host must be a name or a numeric address of at most 254 characters";
  }
  if (address.rest_port == 0 || address.sbe_port == 0) {
    return "ports must be 1 to 65535";
  }
  return {};
}

}  // namespace

std::string MemberAddress::RestUrl() const { return scheme + "://" + HostAndPort(host, rest_port); }

std::string MemberAddress::SbeAddress() const { return HostAndPort(SbeHost(), sbe_port); }

Result<ClusterAddresses> ClusterAddresses::Make(std::vector<MemberAddress> members) {
  ClusterAddresses addresses;
  for (MemberAddress& member : members) {
    std::string_view problem = ValidationError(member);
    if (problem.empty() && addresses.Find(member.member) != nullptr) {
      problem = "duplicate id";
    }
    if (!problem.empty()) {
      return Error(StatusCode::kInvalidArgument,
                   "member " + std::to_string(member.member) + ": " + std::string(problem));
    }
    addresses.members_.push_back(std::move(member));
  }
  return addresses;
}

const MemberAddress* ClusterAddresses::Find(std::int32_t member) const {
  const auto found = std::ranges::find(members_, member, &MemberAddress::member);
  return found == members_.end() ? nullptr : &*found;
}

}  // namespace lockstep
