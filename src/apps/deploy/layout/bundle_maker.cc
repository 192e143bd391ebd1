#include "apps/deploy/layout/bundle_maker.h"

#include <fmt/format.h>
#include <sodium.h>

#include <cstddef>
#include <string>
#include <vector>

#include "apps/deploy/layout/bundle_texts.h"
#include "apps/deploy/layout/cluster_authority.h"
#include "apps/deploy/layout/exchange_directory.h"
#include "apps/deploy/layout/host_bundle.h"
#include "apps/deploy/layout/layout.h"
#include "apps/deploy/layout/node_settings.h"
#include "apps/deploy/layout/service_texts.h"
#include "auth/crypto/master_key.h"
#include "base/os/plain_text.h"
#include "base/status.h"
#include "base/strings.h"
#include "net/tls/server_certificate.h"
#include "recovery/backup/store/s3_settings.h"

namespace lockstep::setup {
namespace {

std::vector<std::string> CertifiedNames(const Layout& layout, const PlannedHost& host) {
  std::vector<std::string> names = {host.name};
  if (host.site_address != host.name) {
    names.push_back(host.site_address);
  }
  if (host.runs_edge && !layout.address.empty() && layout.address != host.name) {
    names.push_back(layout.address);
  }
  return names;
}

FeedSecret FeedSecretIn(const HostBundle& bundle) {
  return {.bytes = bundle.files.at(kBundledFeedSecret),
          .generation = bundle.secrets.feed,
          .stage = bundle.feed_stage};
}

// Every other host accepts the secret of the host that is furthest behind in a rotation.
FeedSecret CommonFeedSecret(const Layout& layout, const ExchangeDirectory& exchange) {
  FeedSecret common;
  for (const auto& [host, bundle] : exchange.bundles) {
    if (bundle.files.contains(kBundledFeedSecret) &&
        (common.bytes.empty() || FeedSecretIn(bundle).Progress() < common.Progress())) {
      common = FeedSecretIn(bundle);
    }
  }
  return common.bytes.empty() ? FeedSecret{.bytes = RandomBytes(MasterKey::kBytes),
                                           .generation = layout.secrets.feed}
                              : common;
}

}  // namespace

std::string RandomBytes(std::size_t size) {
  std::string bytes(size, '\0');
  randombytes_buf(bytes.data(), size);
  return bytes;
}

std::string FeedKeyName(const PlannedMarket& market, std::size_t feed) {
  return fmt::format("{}-{}", market.Symbol(), feed + 1);
}

std::vector<std::string> ServiceKeyNames(const Layout& layout) {
  std::vector<std::string> names;
  if (layout.HasCoordinators()) {
    names.emplace_back(kCoordinatorKeyName);
  }
  if (layout.SeparatesDuties()) {
    names.emplace_back(kSetupKeyName);
  }
  for (const PlannedMarket& market : layout.markets) {
    for (std::size_t feed = 0; feed < market.feeds.size(); ++feed) {
      names.push_back(FeedKeyName(market, feed));
    }
  }
  return names;
}

std::string BundleRoleOf(const Layout& layout, const PlannedHost& host) {
  if (!host.HasNode()) {
    return "a host for services";
  }
  return host.cluster == layout.home() ? host.Role() : host.Role() + " of " + host.cluster;
}

Result<BundleMaker> BundleMaker::Open(const Layout& layout, const ExchangeDirectory& exchange) {
  if (sodium_init() < 0) {
    return Error(StatusCode::kIoError, "this machine has no source of random numbers");
  }
  BundleMaker maker(layout, exchange);
  LOCKSTEP_RETURN_IF_ERROR(maker.ReadNamedFiles());
  const FeedSecret common = CommonFeedSecret(layout, exchange);
  BackupKeys backup = exchange.NewestBackupKeys();
  if (backup.bytes.empty() && layout.encrypts_backups) {
    backup = {.bytes = RandomBytes(MasterKey::kBytes), .generation = layout.secrets.backup};
  }
  for (const PlannedHost& host : layout.hosts) {
    LOCKSTEP_RETURN_IF_ERROR(maker.TakeSecrets(host, common, backup));
  }
  return maker;
}

Status BundleMaker::ReadNamedFiles() {
  const auto read = [this](const NamedFile& file, const auto& usable) -> Status {
    const auto text = ReadTextFile(file.path);
    if (!text || !usable) {
      return {StatusCode::kInvalidArgument,
              file.where + (text ? usable.error() : text.error()).message()};
    }
    named_files_[file.path] = *text;
    return Status::Ok();
  };
  if (!layout_.edge_key.path.empty()) {
    const auto pair = ServerCertificate::Load(
        {.chain = layout_.edge_certificate.path, .key = layout_.edge_key.path});
    LOCKSTEP_RETURN_IF_ERROR(read(layout_.edge_certificate, pair));
    LOCKSTEP_RETURN_IF_ERROR(read(layout_.edge_key, pair));
  }
  for (const PlannedCluster& cluster : layout_.clusters) {
    if (const auto& backup = cluster.backup; backup && !backup->s3_settings.path.empty()) {
      LOCKSTEP_RETURN_IF_ERROR(
          read(backup->s3_settings, ReadS3Settings(backup->store, backup->s3_settings.path)));
    }
  }
  return Status::Ok();
}

Status BundleMaker::TakeSecrets(const PlannedHost& host, const FeedSecret& common,
                                const BackupKeys& backup) {
  HostSecrets& own = own_[host.name];
  own.feed = common;
  own.backup = backup;
  const auto installed = exchange_.bundles.find(host.name);
  if (installed == exchange_.bundles.end()) {
    own.trusted = exchange_.authority.certificate;
    ReplaceTunnelKeys(host);
    return ReplaceCertificate(host);
  }
  HostBundle& bundle = installed->second;
  own.tls = {.certificate = bundle.files["chain.pem"], .key = bundle.files["key.pem"]};
  own.trusted = bundle.files["ca.pem"];
  own.generations = bundle.secrets;
  if (bundle.files.contains(kBundledFeedSecret)) {
    own.feed = FeedSecretIn(bundle);
  }
  if (bundle.files.contains(kBundledBackupKey)) {
    own.backup = {.bytes = bundle.files[kBundledBackupKey], .generation = bundle.secrets.backup};
  }
  if (host.HasNode()) {
    LOCKSTEP_ASSIGN_OR_RETURN(tunnel_keys_[host.name], TunnelKeysIn(bundle.files[kBundledTunnel]));
  }
  // A public authority certifies no private address.
  PlannedHost certified = host;
  if (!RenewCertificate(exchange_.authority.key, own.tls.certificate)) {
    certified.site_address = host.name;
  }
  return CoversHosts(own.tls.certificate, CertifiedNames(layout_, certified))
             ? Status::Ok()
             : ReplaceCertificate(host);
}

void BundleMaker::ReplaceTunnelKeys(const PlannedHost& host) {
  tunnel_keys_[host.name] = TunnelKeysOf(AsBytes(RandomBytes(kTunnelKeyBytes)));
  own_[host.name].generations.wireguard = layout_.secrets.wireguard;
}

Status BundleMaker::ReplaceCertificate(const PlannedHost& host) {
  HostSecrets& own = own_[host.name];
  if (!own.tls.certificate.empty() &&
      !RenewCertificate(exchange_.authority.key, own.tls.certificate)) {
    return {StatusCode::kInvalidArgument,
            host.where + host.name + " needs a new certificate, but has one of another authority"};
  }
  LOCKSTEP_ASSIGN_OR_RETURN(
      own.tls, IssueCertificate(exchange_.authority, "Lockstep: " + BundleRoleOf(layout_, host),
                                CertifiedNames(layout_, host)));
  own.generations.certificates = layout_.secrets.certificates;
  return Status::Ok();
}

HostBundle BundleMaker::Make(const PlannedHost& host) const {
  const HostSecrets& own = own_.at(host.name);
  HostBundle bundle{.cluster_id = exchange_.id,
                    .role = BundleRoleOf(layout_, host),
                    .site_address = host.site_address,
                    .tunnel_network = layout_.tunnel.Text(),
                    .files = {{"ca.pem", own.trusted},
                              {"chain.pem", own.tls.certificate},
                              {"key.pem", own.tls.key}},
                    .cluster = host.cluster,
                    .secrets = own.generations};
  bundle.secrets.feed = own.feed.generation;
  if (host.HasNode() || host.runs_auth || host.runs_coordinator) {
    bundle.files[kBundledFeedSecret] = own.feed.bytes;
    bundle.feed_stage = own.feed.stage;
  }
  // The keys stay when encryption ends, because the earlier stores need them.
  if (host.HasNode() && !own.backup.bytes.empty()) {
    bundle.files[kBundledBackupKey] = own.backup.bytes;
    bundle.secrets.backup = own.backup.generation;
  }
  if (host.HasNode()) {
    bundle.moves = layout_.FindCluster(host.cluster)->moves;
    AddNodeFiles(host, bundle.files);
  }
  AddServiceFiles(host, bundle.files);
  AddFeederFiles(host, bundle.files);
  return bundle;
}

void BundleMaker::AddNodeFiles(const PlannedHost& host, TextsByName& files) const {
  files.insert({{kBundledSettings, NodeSettingsText(layout_, host)},
                {kBundledTunnel, WireGuardText(layout_, host, tunnel_keys_)},
                {"firewall.nft", FirewallText(layout_)},
                {"unit-node.conf", NodeDropIn()},
                {"unit-tunnel.conf", TunnelDropIn()},
                {"unit-nftables.conf", NftablesDropIn()}});
  // The old members ask this host for the fence, whenever they return. They know only its old key.
  if (const auto before = exchange_.bundles.find(host.name);
      before != exchange_.bundles.end() && host.member == 0) {
    const std::string& old = before->second.files.at(kBundledTunnel);
    if (old.contains(tunnel_keys_.at(host.name).private_key)) {
      files[kBundledTunnel] += FormerPeersIn(old, files[kBundledTunnel]);
    }
  }
  if (files[kBundledTunnel].contains(kNamedEndpointMark)) {
    files.insert({{"find-peers.sh", PeerFinderScript()}, {"unit-peers.conf", PeerFinderUnit()}});
  }
  const auto& backup = layout_.FindCluster(host.cluster)->backup;
  if (backup && backup->host == host.name) {
    files["unit-backup.conf"] = BackupDropIn(layout_, *backup);
  }
  // A promotion reads the store.
  if (backup && !backup->s3_settings.path.empty() &&
      (backup->host == host.name || host.IsStandby())) {
    files["s3.env"] = named_files_.at(backup->s3_settings.path);
  }
}

void BundleMaker::AddServiceFiles(const PlannedHost& host, TextsByName& files) const {
  if (host.runs_auth) {
    files["unit-auth.conf"] = AuthDropIn(layout_, host);
    files["auth-home.env"] =
        FieldsText({{"LOCKSTEP_AUTH_HOME", HomeNodesOf(layout_, host)},
                    {"LOCKSTEP_AUTH_HOME_SECRET", "/etc/lockstep/auth-feed.secret"}});
    for (const char* name : {kBundledMasterKey, kBundledFirstRecords}) {
      if (const auto file = exchange_.shared.find(name); file != exchange_.shared.end()) {
        files.insert(*file);
      }
    }
  }
  if (host.runs_coordinator) {
    files["unit-coordinator.conf"] = CoordinatorDropIn(layout_, host);
    const ServiceKey key = KeyNamed(kCoordinatorKeyName);
    files["coordinator-key.env"] = FieldsText({{"LOCKSTEP_COORDINATOR_API_KEY", key.api_key},
                                               {"LOCKSTEP_COORDINATOR_API_SECRET", key.secret}});
  }
  if (host.runs_edge) {
    const bool is_public = !layout_.edge_key.path.empty();
    files["unit-edge.conf"] = EdgeDropIn(layout_, host);
    files["edge-chain.pem"] =
        is_public ? named_files_.at(layout_.edge_certificate.path) : files["chain.pem"];
    files["edge-key.pem"] = is_public ? named_files_.at(layout_.edge_key.path) : files["key.pem"];
  }
}

void BundleMaker::AddFeederFiles(const PlannedHost& host, TextsByName& files) const {
  for (const PlannedMarket& market : layout_.markets) {
    std::string feeds;
    for (std::size_t feed = 0; feed < market.feeds.size(); ++feed) {
      if (market.feeds[feed].host == host.name) {
        const std::string name = FeedKeyName(market, feed);
        const ServiceKey key = KeyNamed(name);
        files["feeder-" + name + ".json"] =
            fmt::format(R"({{"apiKey":"{}","secretKey":"{}"}})", key.api_key, key.secret);
        feeds +=
            fmt::format(" --feed /etc/lockstep/feeder-{}.json {}", name, market.feeds[feed].source);
      }
    }
    std::string nodes;
    for (const PlannedHost& node : layout_.NodesOf(market.cluster)) {
      nodes += (nodes.empty() ? "" : ",") + node.Url("https", kRestPort);
    }
    if (!feeds.empty()) {
      files["feeder-" + market.Symbol() + ".env"] =
          fmt::format("LOCKSTEP_FEEDER_OPTIONS=\"--http {}{}\"\n", nodes, feeds);
    }
  }
}

ServiceKey BundleMaker::KeyNamed(const std::string& name) const {
  const ServiceKey* const key = exchange_.FindServiceKey(name, layout_.service_keys_generation);
  return key == nullptr ? ServiceKey{.user = {}, .account = {}, .api_key = "NEW", .secret = "NEW"}
                        : *key;
}

}  // namespace lockstep::setup
