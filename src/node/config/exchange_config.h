// The settings of `lockstep exchange` and `lockstep node`: defaults, then the TOML file, then the
// command line. Later sources override earlier ones.
//
// deploy/exchange.toml shows every setting with its default, and deploy/node.toml shows the cluster
// settings. An unknown setting is an error, so that a misspelt one is not silently ignored.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <thread>
#include <vector>

#include "admin/actions/second_operator_rule.h"
#include "base/clock.h"
#include "base/status.h"
#include "base/time_units.h"
#include "engine/matching_engine.h"
#include "gateway/gateway_limits.h"
#include "gateway/rate_limit/rate_limits.h"
#include "gateway/shares/customer_limits.h"
#include "net/client/datagram_sender.h"
#include "net/tls/server_certificate.h"
#include "net/web/allowed_origins.h"
#include "net/web/internal_addresses.h"
#include "net/web/trusted_proxies.h"
#include "net/web/web_limits.h"
#include "sequencer/aeron/jvm/aeron_options.h"
#include "sequencer/engine_thread.h"
#include "sequencer/journal/journal_options.h"

namespace lockstep {

// A node of a cluster, as in [[cluster.members]].
struct ClusterMember {
  std::int32_t id = -1;
  // The address for the other members: the first of kAeronPortsPerMember UDP ports.
  std::string host;
  std::uint16_t port = 0;
  // The addresses for clients, address:port.
  std::string rest;
  std::string sbe;
  // The TCP port at `host` for the members' HTTP requests; 0: they use `rest`.
  std::uint16_t peer_port = 0;
};

// Where users' keys come from, in addition to the key directory.
struct AuthConfig {
  static constexpr const char* kEmbedded = "embedded";

  // Empty: no Auth service. kEmbedded: it runs in this process. Otherwise its address:port.
  std::string service;
  std::string secret;  // the file that the service and the gateways share
  // Applies to the embedded service. If false, only operators can create users.
  bool registration_is_open = true;
  bool store_is_in_log = false;   // false: the embedded service keeps its store in a file
  std::uint32_t store_mib = 256;  // the limit for each service's records in the log
  // If the service is unreachable for this long, its keys are rejected.
  std::int64_t max_age_ns = 24 * std::int64_t{3'600'000'000'000};
};

// Which symbols this process serves, if there are several clusters.
struct CoordinatorConfig {
  static constexpr const char* kEmbedded = "embedded";

  // Empty: no Coordinator, every symbol is served here. kEmbedded: it runs in this process.
  // Otherwise the address:port of each Coordinator, separated by commas.
  std::string service;
  std::string cluster = "A";  // name of this process's cluster in the map
};

// See docs/recover/timelines.md.
struct TimelineConfig {
  // Whether a new timeline closes the markets. Unset: only after a promotion.
  std::optional<bool> closes_markets;
  // Whether a copy of the data directory counts as a rollback.
  bool detects_copies = false;
  // Whether starting all nodes skips ids and deposit addresses that lost entries may have used.
  bool guards_starts = false;
  // Max time that such a start keeps the markets closed, waiting for Coordinator and second site.
  std::int64_t witness_wait_ns = 30 * kNsPerSecond;
};

struct FixConfig {
  // address:port; empty: the port is closed.
  std::string order_address;
  std::string market_address;
  bool accepts_passwords = false;  // a Logon may carry the API secret; requires TLS
  std::vector<int> cores;          // like ExchangeConfig::sbe_cores
};

inline constexpr std::size_t kMaxGatewayLoops = 16;

// The number of gateway loops of each kind for a machine with `cores` cores. The other threads of a
// busy exchange need three or four cores.
[[nodiscard]] constexpr std::size_t GatewayLoopsFor(std::size_t cores) {
  return std::clamp<std::size_t>(cores / 4, 1, kMaxGatewayLoops);
}

struct ExchangeConfig {
  // Empty for a standalone exchange with a journal. Otherwise this process is member `member`.
  std::vector<ClusterMember> members;
  std::int32_t member = -1;
  // The node at the second site, with the id -1 (docs/recover/standby.md).
  std::optional<ClusterMember> standby;
  // This process is that node: `member` is -1, and `members` is the cluster that it follows.
  bool is_standby = false;
  // The cluster takes orders for this long after it has last heard from the standby; 0: no limit.
  std::int64_t standby_lease_seconds = 0;
  // The backup store that confirms payments (docs/recover/standby.md#payments-wait); empty: none.
  std::string offsite_store;
  std::string backup_key;  // the file with the key of backup stores; empty: they are not encrypted
  AeronOptions aeron;      // the process sets members, directory, clock and jars
  // The directory of the API keys; empty: the data directory.
  std::string key_directory;
  [[nodiscard]] const std::string& KeyDirectory() const {
    return key_directory.empty() ? data_directory : key_directory;
  }
  AuthConfig auth;
  CoordinatorConfig coordinator;
  TimelineConfig timelines;
  // Whether to start even though part of the data was lost.
  bool begin_anew = false;
  // Whether a majority of members with empty logs may bootstrap the cluster.
  bool founds = false;
  // Members that may be absent or unsure when the cluster votes on skipping an entry (skip_vote.h).
  std::vector<std::int32_t> skip_without{};
  bool has_mtu = false;  // aeron.mtu is configured; otherwise see network_path.h
  std::int64_t tick_interval_ns = 50'000'000;
  // How long the log is kept for an absent member; 0: the log is only purged on request.
  std::int64_t absence_limit_ns = 86'400'000'000'000;
  // Whether a node that has diverged or was absent for too long copies another node's data.
  bool heals = true;
  // cluster.threads = "dedicated", which together with cluster.cores is an alternative to [cores].
  bool dedicated_threads = false;

  std::string data_directory;
  std::string http_address = "127.0.0.1:8080";
  std::string sbe_address = "127.0.0.1:9001";
  FixConfig fix;
  CertificateFiles tls;                  // for all client ports; empty: no TLS
  TrustedProxies trusted_proxies;        // proxies that may forward the client's address
  AllowedOrigins allowed_origins;        // origins whose pages may use the HTTP port
  InternalAddresses internal_addresses;  // who may read metrics and the status without a key
  bool requires_signed_routes = false;   // an operator's signature must cover method and path
  SecondOperatorRule second_operator;
  std::string trusted_ca;  // file of trusted CA certificates; empty: the system's
  // The number of event loops for each of HTTP, market streams, the binary protocol and FIX.
  std::size_t gateway_loops = GatewayLoopsFor(std::thread::hardware_concurrency());
  // The cores on which the loops poll, one for each loop; empty: the loops sleep when idle. The
  // cores of the other threads are in aeron.cores, also for a standalone exchange.
  std::vector<int> sbe_cores;
  std::vector<int> http_cores;
  bool dev = false;
  std::string dev_symbols = "BTCUSDT,ETHUSDT";  // the symbols that `dev` creates
  bool dev_feeds = false;  // `dev` also creates three accounts and keys for price feeds

  // How long history retains closed orders, fills and trades; 0: forever.
  std::int64_t history_keep_seconds = 0;
  // The event stream: how much log is kept for its readers, and the max number of replays for them.
  std::int64_t event_keep_bytes = 0;
  std::size_t event_replays = 2;
  JournalOptions journal;  // the process sets directory and clock
  bool fast_path = true;   // see sequencer/fast_path.h
  EngineThreadOptions engine_thread;
  EngineLimits engine;
  RateLimitSettings rate_limits;
  CustomerLimits customers;
  GatewayLimits binary_limits;
  bool rejects_unfilled_fok = false;  // -5021 instead of an expired futures order
  // Applies to the HTTP port. Behind an untrusted proxy, all clients count as one address.
  std::size_t connections_per_address = WebLimits().max_connections_per_address;
  std::int64_t idle_timeout_s = kDefaultIdleTimeoutSeconds;  // of the HTTP port
  std::size_t ingress_ring_bytes = std::size_t{4} << 20U;
  std::size_t query_ring_bytes = std::size_t{1} << 20U;
  std::size_t event_ring_bytes = std::size_t{64} << 20U;
  std::int64_t event_stall_limit_ns = 1'000'000'000;
  DatagramRoute udp_feed = {};  // no address: no UDP feed
};

// Reads `path` into `config`. Names are case-insensitive. Returns the errors of ReadSettings, or
// kInvalidArgument with the setting and its allowed values, or with the most similar name.
[[nodiscard]] Status ReadConfigFile(const std::string& path, ExchangeConfig& config);

// kInvalidArgument: each of several nodes would embed an Auth service of its own, and all would
// issue the same account ids.
[[nodiscard]] Status CheckAuthPlacement(const ExchangeConfig& config);

// The Aeron options of the member that `config` describes. No hook is set.
[[nodiscard]] AeronOptions AeronOptionsOf(const ExchangeConfig& config, const Clock& clock);

}  // namespace lockstep
