#include "apps/deploy/layout/layout_file.h"

#include <algorithm>
#include <cctype>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "apps/deploy/layout/layout.h"
#include "apps/deploy/layout/market_terms.h"
#include "apps/deploy/layout/node_settings.h"
#include "apps/deploy/layout/table_reader.h"
#include "base/limits.h"
#include "base/status.h"
#include "client/routing/partition_map.h"
#include "net/web/trusted_proxies.h"
#include "net/web/web_limits.h"
#include "node/config/settings_file.h"
#include "protocol/decimal.h"

namespace lockstep::setup {
namespace {

// Such a text is one word in a unit's command line.
bool IsPlainWord(std::string_view text) {
  return std::ranges::all_of(text, [](char letter) {
    return std::isalnum(static_cast<unsigned char>(letter)) != 0 ||
           std::string_view("-_.,:/=@[]").contains(letter);
  });
}

std::string WordIn(const TableReader& table, std::string_view name) {
  std::string text = table.Text(name);
  if (!IsPlainWord(text)) {
    table.Fail(name, std::string(name) + " may have only letters, digits and - _ . , : / = @ [ ]");
  }
  return text;
}

NamedFile FileIn(const TableReader& table, std::string_view name) {
  const toml::node* const value = table.Find(name);
  if (value == nullptr || value->source().path == nullptr) {
    return {};
  }
  return {.path = std::filesystem::path(*value->source().path).parent_path() / table.Text(name),
          .where = table.Where(name)};
}

std::vector<std::string> AddressesIn(const TableReader& table, std::string_view name) {
  std::vector<std::string> addresses;
  for (const auto& [text, where] : table.List(name)) {
    if (const auto parsed = TrustedProxies::Parse(text); !parsed || !IsPlainWord(text)) {
      table.Note({StatusCode::kInvalidArgument,
                  where + "'" + text + "' is not an IP address or a network"});
    }
    addresses.push_back(text);
  }
  return addresses;
}

void ReadExchange(const TableReader& top, Layout& layout) {
  layout.where = top.Where();
  if (const std::string network = top.Text("tunnel_network"); !network.empty()) {
    const auto tunnel = TunnelNetwork::Parse(network);
    tunnel ? void(layout.tunnel = *tunnel) : top.Fail("tunnel_network", tunnel.error().message());
  }
  layout.has_jumbo_frames = top.Flag("jumbo_frames", false);
  layout.is_closed = top.Flag("closed", false);
  layout.is_strict = top.Flag("strict", true);
  if (top.Find("separate_duties") != nullptr) {
    layout.separate_duties = top.Flag("separate_duties", true);
  }
  if (top.Find("whole_responses") != nullptr) {
    layout.whole_responses = top.Flag("whole_responses", true);
  }
  if (!layout.is_strict && layout.SeparatesDuties()) {
    top.Fail("separate_duties", "with strict = false, the nodes have no [operators] settings");
  }
  layout.encrypts_backups = top.Flag("encrypt_backups", true);
  layout.allows_tls12 = top.Flag("allow_tls12", false);
  if (top.Find("idle_timeout_seconds") != nullptr) {
    layout.idle_timeout_s = top.Number("idle_timeout_seconds", 1, kMaxIdleTimeoutSeconds);
  }
  layout.internal_addresses = AddressesIn(top, "internal_addresses");
  layout.trusted_proxies = AddressesIn(top, "trusted_proxies");
  if (!layout.is_strict && !layout.internal_addresses.empty()) {
    top.Fail("internal_addresses", "with strict = false, every address may read the metrics");
  }
  if (const std::string address = top.Text("address"); !address.empty()) {
    const auto host = ParseRemoteHost(address);
    host ? void(layout.address = *host) : top.Fail("address", host.error().message());
  }
  layout.edge_certificate = FileIn(top, "edge_certificate");
  layout.edge_key = FileIn(top, "edge_key");
  for (const std::string_view name : {"address", "edge_certificate", "edge_key"}) {
    if (top.Find(name) != nullptr && top.List("edges").empty()) {
      top.Fail(name, std::string(name) + " is for the edges, but there are none");
    }
  }
  if (!layout.edge_certificate.path.empty() || !layout.edge_key.path.empty()) {
    top.Require({"edge_certificate", "edge_key"});
  }
  layout.secrets_where = top.Where("secrets");
  for (const TableReader& secrets :
       top.Tables("secrets", {"certificates", "wireguard", "feed", "backup", "services"})) {
    layout.secrets = {.certificates = secrets.Number("certificates", 1, INT32_MAX),
                      .wireguard = secrets.Number("wireguard", 1, INT32_MAX),
                      .feed = secrets.Number("feed", 1, INT32_MAX),
                      .backup = secrets.Number("backup", 1, INT32_MAX)};
    layout.service_keys_generation = secrets.Number("services", 1, INT32_MAX);
  }
}

void ReadBackup(const TableReader& table, Layout& layout) {
  table.Require({"store"});
  PlannedCluster& cluster = layout.clusters.back();
  const std::vector<PlannedHost> members = layout.MembersOf(cluster.name);
  PlannedBackup backup{.store = WordIn(table, "store"),
                       .host = table.Find("host") == nullptr
                                   ? members.back().name
                                   : ParseRemoteHost(table.Text("host")).value_or(""),
                       .keep = WordIn(table, "keep"),
                       .s3_settings = FileIn(table, "s3_settings")};
  const std::size_t unit = backup.keep.find_first_not_of("0123456789");
  if (!IsStoreLocation(backup.store)) {
    table.Fail("store", "the store is an absolute path or s3://BUCKET/PREFIX");
  } else if (backup.store.starts_with("s3://") == backup.s3_settings.path.empty()) {
    table.Fail("s3_settings", "a store in S3, and no other, needs s3_settings");
  } else if (std::ranges::count(members, backup.host, &PlannedHost::name) == 0) {
    table.Fail("host", "the backup runs on a member of its cluster");
  } else if (!backup.keep.empty() &&
             (backup.keep.front() < '1' || unit == 0 || unit + 1 != backup.keep.size() ||
              !std::string_view("hd").contains(backup.keep.back()))) {
    table.Fail("keep", "keep is a number of hours or days, such as \"30d\"");
  } else if (!cluster.offsite_store.empty() && cluster.offsite_store != backup.store) {
    table.Fail("store", "payments wait for the offsite_store, so the backup must write to it");
  } else if (std::ranges::any_of(layout.clusters, [&](const PlannedCluster& other) {
               return other.backup && other.backup->store == backup.store;
             })) {
    table.Fail("store", "each cluster needs its own store");
  }
  cluster.backup = std::move(backup);
}

Status ReadCluster(const TableReader& table, Layout& layout) {
  table.Require({"name", "members"});
  PlannedCluster cluster{.name = table.Text("name"),
                         .where = table.Where(),
                         .offsite_store = table.Text("offsite_store")};
  if (cluster.name.size() > PartitionMap::kMaxNameBytes) {
    table.Fail("name", "a cluster's name has at most 32 characters");
  }
  if (const toml::node* const settings = table.Find("settings")) {
    table.Note(CheckSettingNames(*settings));
    cluster.settings = settings->is_table() ? *settings->as_table() : toml::table();
  }
  const std::vector<TableReader::Item> members = table.List("members");
  LOCKSTEP_RETURN_IF_ERROR(layout.AddCluster(std::move(cluster), members.size()));
  int member = 0;
  for (const auto& [text, where] : members) {
    LOCKSTEP_RETURN_IF_ERROR(layout.AddNode(text, member++, where));
  }
  if (const std::string standby = table.Text("standby"); !standby.empty()) {
    LOCKSTEP_RETURN_IF_ERROR(
        layout.AddNode(standby, PlannedHost::kStandby, table.Where("standby")));
  }
  for (const TableReader& backup :
       table.Tables("backup", {"store", "host", "keep", "s3_settings"})) {
    ReadBackup(backup, layout);
  }
  return Status::Ok();
}

Status ReadService(const TableReader& top, std::string_view name, bool PlannedHost::* runs,
                   bool is_needed, Layout& layout) {
  for (PlannedHost& host : layout.hosts) {
    host.*runs = is_needed && top.Find(name) == nullptr && host.cluster == layout.home();
  }
  for (const auto& [text, where] : top.List(name)) {
    LOCKSTEP_ASSIGN_OR_RETURN(PlannedHost* const host, layout.HostNamed(text, where));
    host->*runs = true;
    if (runs == &PlannedHost::runs_edge && !IsIpAddress(host->name) &&
        !IsIpAddress(host->site_address)) {
      return {StatusCode::kInvalidArgument,
              where + "the nodes know an edge by its IP address: write " + host->name + "=ADDRESS"};
    }
  }
  if (is_needed && layout.HostsWith(runs).empty()) {
    top.Fail(name, std::string(name) + " needs at least one host");
  }
  return Status::Ok();
}

Status ReadContract(const TableReader& table, PlannedMarket& market, Layout& layout) {
  for (const TableReader& feed : table.Tables("feeds", {"host", "source", "own"})) {
    feed.Require({"host", "source"});
    LOCKSTEP_ASSIGN_OR_RETURN(const PlannedHost* const host,
                              layout.HostNamed(feed.Text("host"), feed.Where("host")));
    market.feeds.push_back(
        {.host = host->name, .source = WordIn(feed, "source"), .is_own = feed.Flag("own", false)});
  }
  table.Require({"feeds", "first_mark", "tiers"});
  market.first_mark = table.Decimal("first_mark", "");
  market.tiers = WordIn(table, "tiers");
  std::int64_t mark = 0;
  if (market.feeds.size() < 3 || market.feeds.size() > 9) {
    table.Fail("feeds", "a contract needs three to nine feeds");
  } else if (ParseDecimal(market.first_mark, kNewAssetScale, mark) != DecimalError::kNone ||
             mark <= 0) {
    table.Fail("first_mark", "first_mark must be a price");
  } else if (std::ranges::any_of(layout.markets, [&](const PlannedMarket& other) {
               return other.IsContract() &&
                      (other.cluster != market.cluster || other.terms.quote != market.terms.quote);
             })) {
    table.Fail("cluster", "all contracts share margin, so they need one cluster and one quote");
  }
  return Status::Ok();
}

Status ReadMarket(const TableReader& table, Layout& layout) {
  table.Require({"base", "quote", "price_scale", "quantity_scale"});
  const auto scale = [&](std::string_view name, int max_scale) {
    return static_cast<std::uint64_t>(table.Number(name, 0, max_scale));
  };
  PlannedMarket market{
      .terms = {.base = table.Text("base"),
                .quote = table.Text("quote"),
                .price_scale = scale("price_scale", limits::kMaxPriceScale),
                .quantity_scale = scale("quantity_scale", kNewAssetScale),
                .min_notional = table.Decimal("min_notional", "0"),
                .maker_fee = table.Decimal("maker_fee", "0"),
                .taker_fee = table.Decimal("taker_fee", "0")},
      .cluster = table.Find("cluster") == nullptr ? layout.home() : table.Text("cluster"),
      .where = table.Where()};
  if (table.Find("feeds") != nullptr || table.Find("first_mark") != nullptr ||
      table.Find("tiers") != nullptr) {
    LOCKSTEP_RETURN_IF_ERROR(ReadContract(table, market, layout));
  }
  if (const Status terms = CheckTerms(market.terms); !terms.ok()) {
    table.Fail({}, terms.message());
  } else if (layout.FindCluster(market.cluster) == nullptr) {
    table.Fail("cluster", "there is no cluster " + market.cluster);
  } else if (std::ranges::count(layout.markets, market.Symbol(), &PlannedMarket::Symbol) != 0) {
    table.Fail({}, "the market " + market.Symbol() + " appears twice");
  }
  layout.markets.push_back(std::move(market));
  return Status::Ok();
}

Status ReadParts(const TableReader& top, Layout& layout) {
  ReadExchange(top, layout);
  const std::vector<TableReader> clusters =
      top.Tables("clusters", {"name", "members", "standby", "offsite_store", "backup", "settings"});
  if (clusters.empty()) {
    return {StatusCode::kInvalidArgument, top.Where() + "there is no [[clusters]] section"};
  }
  for (const TableReader& cluster : clusters) {
    LOCKSTEP_RETURN_IF_ERROR(ReadCluster(cluster, layout));
  }
  const bool needs_map = clusters.size() > 1 || !top.List("edges").empty();
  LOCKSTEP_RETURN_IF_ERROR(ReadService(top, "auth", &PlannedHost::runs_auth, true, layout));
  LOCKSTEP_RETURN_IF_ERROR(
      ReadService(top, "coordinators", &PlannedHost::runs_coordinator, needs_map, layout));
  LOCKSTEP_RETURN_IF_ERROR(ReadService(top, "edges", &PlannedHost::runs_edge, false, layout));
  for (const TableReader& market : top.Tables(
           "markets", {"base", "quote", "cluster", "price_scale", "quantity_scale", "min_notional",
                       "maker_fee", "taker_fee", "first_mark", "tiers", "feeds"})) {
    LOCKSTEP_RETURN_IF_ERROR(ReadMarket(market, layout));
  }
  for (const TableReader& cluster : clusters) {
    if (const toml::node* const settings = cluster.Find("settings")) {
      LOCKSTEP_RETURN_IF_ERROR(CheckSettingValues(layout, cluster.Text("name"), *settings));
    }
  }
  return Status::Ok();
}

}  // namespace

Result<Layout> ParseLayout(const toml::table& document) {
  Status problem;
  const TableReader top(
      document, {"address",        "edges",           "edge_certificate",   "edge_key",
                 "auth",           "coordinators",    "internal_addresses", "trusted_proxies",
                 "closed",         "strict",          "separate_duties",    "whole_responses",
                 "jumbo_frames",   "encrypt_backups", "allow_tls12",        "idle_timeout_seconds",
                 "tunnel_network", "secrets",         "clusters",           "markets"},
      problem);
  Layout layout;
  top.Note(ReadParts(top, layout));
  LOCKSTEP_RETURN_IF_ERROR(problem);
  return layout;
}

Result<Layout> ReadLayout(const std::string& path) {
  const auto document = ReadSettings(path);
  return document ? ParseLayout(*document)
                  : Error(StatusCode::kInvalidArgument, document.error().message());
}

}  // namespace lockstep::setup
