// The hosts and addresses of a new cluster, validated.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/status.h"

namespace lockstep::setup {

inline constexpr int kRestPort = 8080;
inline constexpr int kAuthPort = 8070;

// The IPv4 network inside the tunnel: always a /28.
struct TunnelNetwork {
  static constexpr std::uint32_t kMask = 0xFFFF'FFF0;
  std::uint32_t first = 0;  // in host byte order

  // Parses "198.19.0.0/28". kInvalidArgument.
  [[nodiscard]] static Result<TunnelNetwork> Parse(const std::string& text);
  [[nodiscard]] std::string AddressAt(std::uint32_t offset) const;
  [[nodiscard]] std::string Text() const { return AddressAt(0) + "/28"; }
  // False for a name or an IPv6 address.
  [[nodiscard]] bool Contains(const std::string& host) const;
};

struct PlannedHost {
  static constexpr int kStandby = -1;

  int member = 0;
  std::string name;          // the name or address that clients use
  std::string site_address;  // the one that hosts at the same site use; by default `name`
  std::string tunnel_address;

  [[nodiscard]] bool IsStandby() const { return member == kStandby; }
  // "member 1" or "the standby".
  [[nodiscard]] std::string Role() const;
  // "https://[::1]:8080"; `scheme` may be empty.
  [[nodiscard]] std::string Url(std::string_view scheme, int port) const;
};

struct InitOptions {
  std::vector<std::string> hosts;  // each is NAME or NAME=SITE_ADDRESS
  std::string standby;             // the same form; empty: none
  std::string offsite_store;       // empty: none
  std::string directory = "cluster";
  std::string name = "A";
  std::string operator_name;
  // From the range for benchmarks (RFC 2544), which few sites route.
  std::string tunnel_network = "198.19.0.0/28";
  bool has_jumbo_frames = false;
  bool is_closed = false;
  std::string internal_addresses;  // besides the loopback addresses
};

struct ClusterPlan {
  InitOptions options;
  TunnelNetwork tunnel;
  std::vector<PlannedHost> hosts;  // the members by id, then the standby
};

// Resolves no names. kInvalidArgument says which option is wrong.
[[nodiscard]] Result<ClusterPlan> PlanCluster(const InitOptions& options);

[[nodiscard]] bool IsIpAddress(const std::string& host);

}  // namespace lockstep::setup
