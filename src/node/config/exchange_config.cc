#include "node/config/exchange_config.h"

#include <toml++/toml.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/clock.h"
#include "base/status.h"
#include "base/time_units.h"
#include "gateway/gateway_limits.h"
#include "gateway/rate_limit/rate_limits.h"
#include "gateway/shares/customer_limits.h"
#include "net/address.h"
#include "net/web/allowed_origins.h"
#include "net/web/internal_addresses.h"
#include "net/web/web_limits.h"
#include "node/config/settings_file.h"
#include "node/config/value_readers.h"
#include "sequencer/aeron/jvm/aeron_jars.h"
#include "sequencer/aeron/jvm/aeron_options.h"

namespace lockstep {
namespace {

constexpr std::int64_t kMebibyte = 1 << 20;

struct Key {
  std::string_view section;
  std::string_view name;
  setting::ValueReader take;
};

std::vector<Key> ClusterKeysOf(ExchangeConfig& config) {
  const auto milliseconds = [](std::int64_t& to, std::int64_t low, std::int64_t high) {
    return setting::Number(low, high, [&to](std::int64_t value) { to = value * kNsPerMs; });
  };
  const auto mebibytes = [](std::size_t& to, std::int64_t high) {
    return setting::Number(
        1, high, [&to](std::int64_t value) { to = static_cast<std::size_t>(value) << 20U; });
  };
  AeronTimeouts& times = config.aeron.timeouts;
  return {
      {"cluster", "member", setting::OwnMember(config)},
      {"cluster", "members", setting::Members(config.members)},
      {"cluster", "java_home", setting::Text(config.aeron.java.java_home)},
      {"cluster", "java_heap_mib", mebibytes(config.aeron.java.heap_bytes, 65'536)},
      {"cluster", "driver_directory", setting::Text(config.aeron.driver_directory)},
      {"cluster", "mtu",
       setting::Number(1'408, 8'192,
                       [&config](std::int64_t value) {
                         config.aeron.mtu = static_cast<std::size_t>(value);
                         config.has_mtu = true;
                       })},
      {"cluster", "threads", setting::Threads(config.dedicated_threads)},
      {"cluster", "cores", setting::Cores(config.aeron.cores)},
      {"cluster", "log_term_mib", mebibytes(config.aeron.log_term_bytes, 1'024)},
      {"cluster", "segment_mib", mebibytes(config.aeron.segment_bytes, 1'024)},
      {"cluster", "file_sync",
       setting::Number(0, 1,
                       [&config](std::int64_t value) {
                         config.aeron.file_sync_level = static_cast<int>(value);
                       })},
      {"cluster", "heartbeat_timeout_ms", milliseconds(times.heartbeat_timeout_ns, 20, 60'000)},
      {"cluster", "heartbeat_interval_ms", milliseconds(times.heartbeat_interval_ns, 1, 10'000)},
      {"cluster", "election_timeout_ms", milliseconds(times.election_timeout_ns, 5, 60'000)},
      {"cluster", "election_status_ms", milliseconds(times.election_status_ns, 1, 10'000)},
      {"cluster", "canvass_timeout_ms", milliseconds(times.canvass_timeout_ns, 40, 600'000)},
      {"cluster", "halt_at_entry",
       setting::Number(0, INT64_MAX,
                       [&config](std::int64_t value) { config.aeron.halt_at_entry = value; })},
      {"cluster", "skip_without", setting::MemberIds(config.skip_without)},
      {"cluster", "skip_entry",
       setting::Number(0, INT64_MAX,
                       [&config](std::int64_t value) { config.aeron.skip_entry = value; })},
      {"cluster", "absence_limit_seconds",
       setting::Number(
           0, 100'000'000,
           [&config](std::int64_t value) { config.absence_limit_ns = value * kNsPerSecond; })},
      {"cluster", "heal", setting::Flag(config.heals)},
      {"cluster", "tick_interval_ms", milliseconds(config.tick_interval_ns, 1, 1'000)},
  };
}

std::vector<Key> StandbyKeysOf(ExchangeConfig& config, ClusterMember& standby) {
  const auto port = [](std::uint16_t& to, std::int64_t last) {
    return setting::Number(1, last,
                           [&to](std::int64_t value) { to = static_cast<std::uint16_t>(value); });
  };
  return {
      {"cluster", "offsite_store", setting::Text(config.offsite_store)},
      {"cluster", "backup_key", setting::Text(config.backup_key)},
      {"standby", "host", setting::Text(standby.host)},
      {"standby", "port", port(standby.port, setting::kLastPort)},
      {"standby", "peer_port", port(standby.peer_port, UINT16_MAX)},
      {"standby", "rest", setting::Text(standby.rest)},
      {"standby", "sbe", setting::Text(standby.sbe)},
      {"standby", "lease_seconds",
       setting::Number(0, 3'600,
                       [&config](std::int64_t value) { config.standby_lease_seconds = value; })},
  };
}

std::vector<Key> ShareKeysOf(CustomerLimits& customers, GatewayLimits& binary) {
  const auto count = []<class Value>(Value& to, std::int64_t low, std::int64_t high) {
    return setting::Number(low, high,
                           [&to](std::int64_t value) { to = static_cast<Value>(value); });
  };
  constexpr std::int64_t kMaxRate = 1'000'000'000;
  return {
      {"customers", "orders_per_10_seconds", count(customers.orders_per_10_seconds, 0, kMaxRate)},
      {"customers", "orders_per_day", count(customers.orders_per_day, 0, 1'000 * kMaxRate)},
      {"customers", "free_commands_per_day", count(customers.free_commands_per_day, 0, kMaxRate)},
      {"customers", "messages_per_second", count(customers.messages_per_second, 0, kMaxRate)},
      {"customers", "overhead_per_second", count(customers.overhead_per_second, 0, kMaxRate)},
      {"customers", "ring_percent", count(customers.ring_percent, 0, 50)},
      {"customers", "sessions", count(customers.sessions, 0, 1'000'000)},
      {"customers", "unread_mib", count(customers.unread_mib, 0, 1'000'000)},
      {"customers", "disk_reserve_mib", count(customers.disk_reserve_mib, 0, kMaxRate)},
      {"customers", "auth_changes_per_hour", count(customers.auth_changes_per_hour, 0, kMaxRate)},
      {"customers", "share_market_streams", setting::Flag(customers.shares_market_streams)},
      {"customers", "trade_moves_funds", setting::Flag(binary.trade_moves_funds)},
      {"customers", "max_position_per_cluster",
       setting::Flag(customers.allows_max_position_per_cluster)},
      {"customers", "market_makers", setting::AccountIds(customers.market_makers)},
      {"customers", "market_maker_factor", count(customers.market_maker_factor, 1, 10'000)},
      {"limits", "binary_connections", count(binary.max_connections, 16, 1'000'000)},
      {"limits", "binary_connections_per_address",
       count(binary.max_connections_per_address, 1, 1'000'000)},
      {"limits", "binary_messages_per_second", count(binary.max_messages_per_second, 0, kMaxRate)},
  };
}

// An order limit that the operator has changed in [limits] holds on all ports, unless [customers]
// sets it to 0. If both sections choose one, the lower holds. exchangeInfo publishes the result.
void JoinOrderLimits(const std::vector<const Key*>& taken, ExchangeConfig& config) {
  const auto join = [&](std::string_view name, std::uint64_t RateLimitSettings::* field,
                        std::uint64_t& shared) {
    std::uint64_t& published = config.rate_limits.*field;
    const bool is_set = std::ranges::any_of(
        taken, [name](const Key* key) { return key->section == "customers" && key->name == name; });
    if (published != 0 && published != RateLimitSettings().*field) {
      shared = is_set ? std::min(shared, published) : published;
    }
    published = shared != 0 ? shared : published;
  };
  join("orders_per_10_seconds", &RateLimitSettings::orders_per_10_seconds,
       config.customers.orders_per_10_seconds);
  join("orders_per_day", &RateLimitSettings::orders_per_day, config.customers.orders_per_day);
}

std::vector<Key> KeysOf(ExchangeConfig& config) {
  const auto pool = [](std::uint32_t& size, std::int64_t high) {
    return setting::Number(
        1, high, [&size](std::int64_t value) { size = static_cast<std::uint32_t>(value); });
  };
  const auto scaled = [](std::int64_t& to, std::int64_t unit, std::int64_t high) {
    return setting::Number(1, high, [&to, unit](std::int64_t value) { to = value * unit; });
  };
  const auto limit = [](std::uint64_t& to) {
    return setting::Number(0, INT64_MAX,
                           [&to](std::int64_t value) { to = static_cast<std::uint64_t>(value); });
  };
  return {
      {"exchange", "listen", setting::Text(config.http_address)},
      {"exchange", "sbe", setting::Text(config.sbe_address)},
      {"exchange", "data", setting::Text(config.data_directory)},
      {"exchange", "keys", setting::Text(config.key_directory)},
      {"exchange", "trusted_proxies", setting::Proxies(config.trusted_proxies)},
      {"exchange", "allowed_origins",
       setting::Parsed(config.allowed_origins, &AllowedOrigins::Parse,
                       "\"*\", or a string of origins separated by commas")},
      {"exchange", "reject_unfilled_fok", setting::Flag(config.rejects_unfilled_fok)},
      {"exchange", "gateway_loops",
       setting::Number(1, kMaxGatewayLoops,
                       [&config](std::int64_t value) {
                         config.gateway_loops = static_cast<std::size_t>(value);
                       })},
      {"operators", "internal_addresses",
       setting::Parsed(config.internal_addresses, &InternalAddresses::Parse,
                       "\"*\", or addresses and networks separated by commas")},
      {"operators", "require_signed_routes", setting::Flag(config.requires_signed_routes)},
      {"operators", "second_operator_above",
       setting::Parsed(config.second_operator.thresholds, &SecondOperatorRule::Parse,
                       "a string such as \"USDT=10000, BTC=0.1\"")},
      {"operators", "separate_duties", setting::Flag(config.second_operator.separates_duties)},
      {"operators", "finance_collects_alone",
       setting::Flag(config.second_operator.finance_collects_alone)},
      {"fix", "orders", setting::Text(config.fix.order_address)},
      {"fix", "market", setting::Text(config.fix.market_address)},
      {"fix", "passwords", setting::Flag(config.fix.accepts_passwords)},
      {"udp_feed", "address", setting::Text(config.udp_feed.address)},
      {"udp_feed", "interface", setting::Text(config.udp_feed.interface)},
      {"udp_feed", "ttl",
       setting::Number(
           0, 255,
           [&config](std::int64_t value) { config.udp_feed.ttl = static_cast<int>(value); })},
      {"tls", "certificate", setting::Text(config.tls.chain)},
      {"tls", "key", setting::Text(config.tls.key)},
      {"tls", "allow_tls12", setting::Flag(config.tls.allows_tls12)},
      {"tls", "ca", setting::Text(config.trusted_ca)},
      {"auth", "service", setting::Text(config.auth.service)},
      {"auth", "secret", setting::Text(config.auth.secret)},
      {"auth", "registration", setting::Registration(config.auth.registration_is_open)},
      {"auth", "store", setting::Store(config.auth.store_is_in_log)},
      {"auth", "store_mib",
       setting::Number(1, 65'536,
                       [&config](std::int64_t value) {
                         config.auth.store_mib = static_cast<std::uint32_t>(value);
                       })},
      {"auth", "max_age_seconds", scaled(config.auth.max_age_ns, kNsPerSecond, 1'000'000)},
      {"coordinator", "service", setting::Text(config.coordinator.service)},
      {"coordinator", "cluster", setting::Text(config.coordinator.cluster)},
      {"timelines", "close_markets", setting::Flag(config.timelines.closes_markets)},
      {"timelines", "detect_copies", setting::Flag(config.timelines.detects_copies)},
      {"timelines", "guard_starts", setting::Flag(config.timelines.guards_starts)},
      {"timelines", "witness_wait_seconds",
       setting::Number(0, 1'000'000,
                       [&config](std::int64_t value) {
                         config.timelines.witness_wait_ns = value * kNsPerSecond;
                       })},
      {"journal", "sync", setting::Sync(config.journal.sync)},
      {"journal", "sync_interval_ms", scaled(config.journal.sync_interval_ns, kNsPerMs, 10'000)},
      {"journal", "segment_mib",
       setting::Number(1, 65'536,
                       [&config](std::int64_t value) {
                         // A start loads a whole segment into memory, so larger values count as this one.
                         constexpr std::int64_t kMaxSegmentMebibytes = 1'024;
                         config.journal.segment_bytes =
                             std::min(value, kMaxSegmentMebibytes) * kMebibyte;
                       })},
      {"journal", "halt_at_entry",
       setting::Number(0, INT64_MAX,
                       [&config](std::int64_t value) { config.journal.halt_at_entry = value; })},
      {"journal", "skip_entry",
       setting::Number(0, INT64_MAX,
                       [&config](std::int64_t value) { config.journal.skip_entry = value; })},
      {"journal", "fast_path", setting::Flag(config.fast_path)},
      {"cores", "driver", setting::OneCore(config.aeron.cores.driver)},
      {"cores", "sequencer", setting::OneCore(config.aeron.cores.consensus)},
      {"cores", "engine", setting::OneCore(config.aeron.cores.engine)},
      {"cores", "sbe", setting::CoreList(config.sbe_cores)},
      {"cores", "fix", setting::CoreList(config.fix.cores)},
      {"cores", "http", setting::CoreList(config.http_cores)},
      {"snapshot", "log_mib", scaled(config.engine_thread.snapshot_log_bytes, kMebibyte, 1 << 20)},
      {"snapshot", "interval_seconds",
       scaled(config.engine_thread.snapshot_interval_ns, kNsPerSecond, 1'000'000)},
      {"history", "keep_seconds", setting::HistoryTime(config.history_keep_seconds)},
      {"events", "keep_mib",
       setting::Number(
           0, 1 << 24,
           [&config](std::int64_t value) { config.event_keep_bytes = value * kMebibyte; })},
      {"events", "replays",
       setting::Number(0, 16,
                       [&config](std::int64_t value) {
                         config.event_replays = static_cast<std::size_t>(value);
                       })},
      {"engine", "max_accounts", pool(config.engine.max_accounts, 1 << 24)},
      {"engine", "max_assets", pool(config.engine.max_assets, 4'096)},
      {"engine", "max_symbols", pool(config.engine.max_symbols, 4'096)},
      {"engine", "max_orders", pool(config.engine.max_orders, 1 << 26)},
      {"engine", "max_account_symbols", pool(config.engine.max_account_symbols, 1 << 26)},
      {"engine", "max_requests", pool(config.engine.max_requests, 1 << 28)},
      {"engine", "max_sources", pool(config.engine.max_sources, 1 << 20)},
      {"limits", "weight_per_minute", limit(config.rate_limits.weight_per_minute)},
      {"limits", "requests_per_5_minutes", limit(config.rate_limits.raw_requests_per_5_minutes)},
      {"limits", "orders_per_10_seconds", limit(config.rate_limits.orders_per_10_seconds)},
      {"limits", "orders_per_day", limit(config.rate_limits.orders_per_day)},
      {"limits", "refusals_before_ban", limit(config.rate_limits.refusals_before_ban)},
      {"limits", "connections_per_address",
       setting::Number(1, 1'000'000,
                       [&config](std::int64_t value) {
                         config.connections_per_address = static_cast<std::size_t>(value);
                       })},
      {"limits", "idle_timeout_seconds", scaled(config.idle_timeout_s, 1, kMaxIdleTimeoutSeconds)},
      {"rings", "ingress_mib", setting::RingMebibytes(config.ingress_ring_bytes)},
      {"rings", "queries_mib", setting::RingMebibytes(config.query_ring_bytes)},
      {"rings", "events_mib", setting::RingMebibytes(config.event_ring_bytes)},
      {"rings", "stall_limit_ms", scaled(config.event_stall_limit_ns, kNsPerMs, 600'000)},
  };
}

std::vector<std::string_view> SectionsOf(const std::vector<Key>& keys) {
  std::vector<std::string_view> sections;
  for (const Key& key : keys) {
    if (std::ranges::find(sections, key.section) == sections.end()) {
      sections.push_back(key.section);
    }
  }
  return sections;
}

// Explains an unknown setting: names a similar one, or the section to which the name belongs.
std::string SuggestSetting(const std::vector<Key>& keys, std::string_view section,
                           std::string_view name) {
  std::vector<std::string_view> names;
  for (const Key& key : keys) {
    if (key.section == section) {
      names.push_back(key.name);
    }
  }
  const auto elsewhere =
      std::ranges::find_if(keys, [name](const Key& key) { return IsSameSetting(name, key.name); });
  return elsewhere == keys.end() ? NearestSetting(name, names)
                                 : "; it belongs to [" + std::string(elsewhere->section) + "]";
}

Status ApplySetting(const std::vector<Key>& keys, std::string_view section, std::string_view name,
                    const toml::node& node, std::vector<const Key*>& taken) {
  const auto key = std::ranges::find_if(keys, [&](const Key& one) {
    return one.section == section && IsSameSetting(name, one.name);
  });
  if (key == keys.end()) {
    return {StatusCode::kInvalidArgument, "there is no setting " + std::string(section) + "." +
                                              std::string(name) +
                                              SuggestSetting(keys, section, name)};
  }
  const std::string full = std::string(section) + "." + std::string(key->name);
  if (std::ranges::find(taken, &*key) != taken.end()) {
    return {StatusCode::kInvalidArgument, full + " appears twice"};
  }
  taken.push_back(&*key);
  const std::string allowed = key->take(node);
  return allowed.empty() ? Status::Ok()
                         : Status(StatusCode::kInvalidArgument, full + " must be " + allowed);
}

// Returns why the settings for threads do not fit together; empty: they do.
std::string CheckThreads(const ExchangeConfig& config, const std::vector<const Key*>& taken) {
  const auto is_set = [&taken](std::string_view section, std::string_view name = {}) {
    return std::ranges::any_of(taken, [&](const Key* key) {
      return key->section == section && (name.empty() || key->name == name);
    });
  };
  if (is_set("cores") && (is_set("cluster", "threads") || is_set("cluster", "cores"))) {
    return "[cores] replaces cluster.threads and cluster.cores: remove those two";
  }
  if (config.dedicated_threads != is_set("cluster", "cores")) {
    return "cluster.threads = \"dedicated\" and cluster.cores belong together";
  }
  if (config.members.empty() && is_set("cores", "driver")) {
    return "cores.driver is for a cluster's node: a standalone exchange has no media driver";
  }
  if (!config.members.empty() && is_set("journal", "fast_path")) {
    return "journal.fast_path is for a standalone exchange: a cluster's node has no fast path";
  }
  for (const auto& [name, cores] : {std::pair("cores.sbe", &config.sbe_cores),
                                    {"cores.http", &config.http_cores},
                                    {"cores.fix", &config.fix.cores}}) {
    if (!cores->empty() && cores->size() != config.gateway_loops) {
      return std::string(name) +
             " must have one core for each loop, and exchange.gateway_loops is " +
             std::to_string(config.gateway_loops);
    }
  }
  return {};
}

// Returns what is wrong with [standby]; empty: nothing.
std::string TakeStandby(ClusterMember standby, const std::vector<const Key*>& taken,
                        ExchangeConfig& config) {
  if (!config.offsite_store.empty() && config.members.empty()) {
    return "only a cluster has an offsite_store: add [[cluster.members]]";
  }
  if (!config.is_standby && std::ranges::find(taken, "standby", &Key::section) == taken.end()) {
    return {};
  }
  if (config.members.empty()) {
    return "a standby follows a cluster: add [[cluster.members]]";
  }
  if (standby.host.empty() || standby.port == 0 || standby.rest.empty() || standby.sbe.empty()) {
    return "[standby] needs host, port, rest and sbe, as a member has them";
  }
  const auto host = ParseHost(standby.host);
  if (!host) {
    return "standby.host: " + host.error().message();
  }
  standby.host = *host;
  config.standby = std::move(standby);
  return {};
}

// Called after all settings are read, so that an unknown name is reported first.
Status CheckAddresses(const ExchangeConfig& config) {
  for (const auto& [name, address] : {std::pair("exchange.listen", &config.http_address),
                                      {"exchange.sbe", &config.sbe_address},
                                      {"fix.orders", &config.fix.order_address},
                                      {"fix.market", &config.fix.market_address}}) {
    if (address->empty() && std::string_view(name).starts_with("fix.")) {
      continue;
    }
    if (const auto parsed = ParseListenAddress(*address); !parsed) {
      return {StatusCode::kInvalidArgument,
              std::string(name) + " must be an address: " + parsed.error().message()};
    }
  }
  return Status::Ok();
}

}  // namespace

Status ReadConfigFile(const std::string& path, ExchangeConfig& config) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto document, ReadSettings(path));
  std::vector<Key> keys = KeysOf(config);
  std::ranges::move(ClusterKeysOf(config), std::back_inserter(keys));
  std::ranges::move(ShareKeysOf(config.customers, config.binary_limits), std::back_inserter(keys));
  ClusterMember standby;
  std::ranges::move(StandbyKeysOf(config, standby), std::back_inserter(keys));
  const std::vector<std::string_view> sections = SectionsOf(keys);
  std::vector<const Key*> taken;
  for (const auto& [written, node] : document) {
    const std::string name(written.str());
    const toml::table* table = node.as_table();
    if (table == nullptr) {
      const auto key = std::ranges::find_if(
          keys, [&name](const Key& one) { return IsSameSetting(name, one.name); });
      return {
          StatusCode::kInvalidArgument,
          path + ": '" + name + "' is outside of any section" +
              (key == keys.end() ? "" : "; write [" + std::string(key->section) + "] above it")};
    }
    const auto section = std::ranges::find_if(
        sections, [&name](std::string_view one) { return IsSameSetting(name, one); });
    if (section == sections.end()) {
      return {StatusCode::kInvalidArgument,
              path + ": there is no section [" + name + "]" + NearestSetting(name, sections)};
    }
    for (const auto& [key, value] : *table) {
      if (Status status = ApplySetting(keys, *section, key.str(), value, taken); !status.ok()) {
        return {status.code(), path + ": " + status.message()};
      }
    }
  }
  for (const std::string& wrong :
       {CheckThreads(config, taken), TakeStandby(standby, taken, config)}) {
    if (!wrong.empty()) {
      return {StatusCode::kInvalidArgument, path + ": " + wrong};
    }
  }
  JoinOrderLimits(taken, config);
  if (Status status = CheckAddresses(config); !status.ok()) {
    return {status.code(), path + ": " + status.message()};
  }
  return Status::Ok();
}

Status CheckAuthPlacement(const ExchangeConfig& config) {
  if (config.auth.service == AuthConfig::kEmbedded && !config.auth.store_is_in_log &&
      config.members.size() > 1) {
    return {StatusCode::kInvalidArgument,
            "a cluster of several members cannot embed the Auth service, because each node would "
            "give the same account ids to other users. Run `lockstep auth --data DATA/auth serve` "
            "on the existing users, and name it in [auth] service; or set [auth] store = "
            "\"log\" (docs/recover/backup.md)"};
  }
  return Status::Ok();
}

AeronOptions AeronOptionsOf(const ExchangeConfig& config, const Clock& clock) {
  AeronOptions options = config.aeron;
  options.member = config.member;
  for (const ClusterMember& member : config.members) {
    options.members.push_back(
        {.id = member.id, .host = InBrackets(member.host), .base_port = member.port});
  }
  options.directory = config.data_directory;
  // A cluster's log is compressed, so it holds several times as many commands per byte as a
  // journal.
  options.snapshot_log_bytes = config.engine_thread.snapshot_log_bytes / 4;
  options.snapshot_interval_ns = config.engine_thread.snapshot_interval_ns;
  options.java.jars = AeronJars();
  options.java.class_archive = AeronClassArchive();
  options.clock = &clock;
  return options;
}

}  // namespace lockstep
