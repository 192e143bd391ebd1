// An exchange's hosts, clusters, services and markets, validated. Nothing here resolves a name.
//
// Errors: kInvalidArgument. A message starts with the `where` field: "FILE:LINE: ", or empty.
#pragma once

#include <toml++/toml.h>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "apps/deploy/layout/market_terms.h"
#include "base/status.h"

namespace lockstep::setup {

inline constexpr int kRestPort = 8080;
inline constexpr int kBinaryPort = 9001;
inline constexpr int kAuthPort = 8070;
inline constexpr int kCoordinatorPort = 8060;
inline constexpr int kBackupPort = 8050;
inline constexpr int kEdgePort = 8000;
inline constexpr int kMemberHttpPort = 9110;

// The IPv4 network inside a tunnel: always a /28. A host has one node, so all clusters can use it.
struct TunnelNetwork {
  static constexpr std::uint32_t kMask = 0xFFFF'FFF0;
  std::uint32_t first = 0;  // in host byte order

  // Parses "198.19.0.0/28".
  [[nodiscard]] static Result<TunnelNetwork> Parse(const std::string& text);
  [[nodiscard]] std::string AddressAt(std::uint32_t offset) const;
  [[nodiscard]] std::string Text() const { return AddressAt(0) + "/28"; }
  // False for a name or an IPv6 address.
  [[nodiscard]] bool Contains(const std::string& host) const;
};

// From the range for benchmarks (RFC 2544), which few sites route.
inline constexpr char kDefaultTunnelNetwork[] = "198.19.0.0/28";

struct PlannedHost {
  static constexpr int kStandby = -1;

  std::string name;          // the name or address that clients use
  std::string site_address;  // used within the host's site; by default `name`
  std::string where{};
  std::string cluster{};  // empty: the host has no node
  int member = 0;
  std::string tunnel_address{};
  bool runs_auth = false;
  bool runs_coordinator = false;
  bool runs_edge = false;

  [[nodiscard]] bool HasNode() const { return !cluster.empty(); }
  [[nodiscard]] bool IsStandby() const { return member == kStandby; }
  // "member 1" or "the standby".
  [[nodiscard]] std::string Role() const;
  // "https://[::1]:8080"; `scheme` may be empty.
  [[nodiscard]] std::string Url(std::string_view scheme, int port) const;
};

// A file on the operator's machine, which goes into a bundle.
struct NamedFile {
  std::string path;  // empty: none
  std::string where;
};

struct PlannedBackup {
  std::string store;
  std::string host;
  std::string keep;  // empty: the default
  NamedFile s3_settings;
};

struct PlannedCluster {
  std::string name;
  std::string where{};
  std::string offsite_store{};  // empty: none
  std::optional<PlannedBackup> backup{};
  toml::table settings{};  // sections of node.toml
  std::int64_t moves = 0;  // how often a standby has become member 0; read from the bundles
};

struct PlannedFeed {
  std::string host;
  std::string source;
  bool is_own = false;
};

struct PlannedMarket {
  MarketTerms terms;
  std::string cluster;
  std::string where{};
  // Only a perpetual contract has the following.
  std::vector<PlannedFeed> feeds{};
  std::string first_mark{};
  std::string tiers{};

  [[nodiscard]] bool IsContract() const { return !feeds.empty(); }
  [[nodiscard]] std::string Symbol() const { return terms.Symbol() + (IsContract() ? ".P" : ""); }
};

// Raising a number makes `cluster apply` replace the secrets of that kind.
struct Generations {
  std::int64_t certificates = 1;
  std::int64_t wireguard = 1;
  std::int64_t feed = 1;
  std::int64_t backup = 1;
};

struct Layout {
  std::string where;  // of the file's first line
  TunnelNetwork tunnel = *TunnelNetwork::Parse(kDefaultTunnelNetwork);
  bool has_jumbo_frames = false;
  bool is_closed = false;
  bool is_strict = true;  // has the stricter defaults of a new installation
  // Nullopt in these two: not in the file. A new exchange then follows is_strict, and an existing
  // one keeps its setting.
  std::optional<bool> separate_duties;
  std::optional<bool> whole_responses;
  // False: the hosts were set up without these limits, and do not get them.
  bool has_limits_of_rules_10 = true;
  bool encrypts_backups = true;
  bool allows_tls12 = false;
  std::int64_t idle_timeout_s = 0;              // 0: the default
  std::vector<std::string> internal_addresses;  // besides the loopback addresses
  std::vector<std::string> trusted_proxies;     // besides the edges and Coordinators
  std::string address;                          // the name that all edges share; empty: none
  NamedFile edge_certificate;
  NamedFile edge_key;
  Generations secrets;
  std::int64_t service_keys_generation = 1;
  std::string secrets_where;
  std::vector<PlannedCluster> clusters;  // the home cluster first
  std::vector<PlannedHost> hosts;        // each cluster's members by id, then its standby
  std::vector<PlannedMarket> markets;

  [[nodiscard]] const std::string& home() const { return clusters.front().name; }
  // Both return null for an unknown name.
  [[nodiscard]] const PlannedCluster* FindCluster(std::string_view name) const;
  [[nodiscard]] const PlannedHost* FindHost(std::string_view name) const;
  [[nodiscard]] std::vector<PlannedHost> NodesOf(std::string_view cluster) const;
  [[nodiscard]] std::vector<PlannedHost> MembersOf(std::string_view cluster) const;
  [[nodiscard]] std::vector<PlannedHost> HostsWith(bool PlannedHost::* service) const;
  [[nodiscard]] bool HasCoordinators() const;
  [[nodiscard]] bool SeparatesDuties() const { return separate_duties.value_or(is_strict); }

  Status AddCluster(PlannedCluster cluster, std::size_t members);
  // Adds a node to the last cluster. A host is written NAME or NAME=SITE_ADDRESS.
  Status AddNode(std::string_view text, int member, const std::string& line);
  // Each move reverses the order of the tunnel addresses. So the standby keeps its address when it
  // becomes member 0, and the new members get other addresses than the old ones.
  void SetMoves(PlannedCluster& cluster, std::int64_t moves);
  // Adds the host unless it is known. The pointer lasts until the next addition.
  [[nodiscard]] Result<PlannedHost*> HostNamed(std::string_view text, const std::string& line);
};

// The options of `cluster init` for one cluster.
struct InitOptions {
  std::vector<std::string> hosts;
  std::string standby;        // empty: none
  std::string offsite_store;  // empty: none
  std::string name = "A";
  std::string tunnel_network = kDefaultTunnelNetwork;
  bool has_jumbo_frames = false;
  bool is_closed = false;
  bool has_one_operator = false;
  std::string internal_addresses;
};

[[nodiscard]] Result<Layout> LayoutOfOneCluster(const InitOptions& options);

// The result is safe in a file name, in a certificate and in every file of a bundle.
[[nodiscard]] Result<std::string> ParseRemoteHost(std::string_view text);
[[nodiscard]] bool IsIpAddress(const std::string& host);
// Whether the text is a store's location, and needs no escapes in TOML or in a systemd unit.
[[nodiscard]] bool IsStoreLocation(std::string_view text);

}  // namespace lockstep::setup
