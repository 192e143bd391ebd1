#include "apps/deploy/layout/exchange_directory.h"

#include <algorithm>
#include <cstdint>
#include <filesystem>
#include <string>
#include <system_error>

#include "apps/deploy/layout/host_bundle.h"
#include "apps/deploy/layout/node_settings.h"
#include "auth/crypto/private_file.h"
#include "base/os/plain_text.h"
#include "base/os/posix_file.h"
#include "base/status.h"
#include "base/strings.h"

namespace lockstep::setup {
namespace {

// A bundle of format 1 names no cluster.
const std::string& ClusterOf(const HostBundle& bundle, const Layout& layout) {
  return bundle.cluster.empty() && bundle.HasNode() ? layout.home() : bundle.cluster;
}

}  // namespace

const ServiceKey* ExchangeDirectory::FindServiceKey(const std::string& name,
                                                    std::int64_t generation) const {
  const auto key = service_keys.find(name);
  return key == service_keys.end() || key->second.generation < generation ? nullptr : &key->second;
}

BackupKeys ExchangeDirectory::NewestBackupKeys() const {
  BackupKeys newest;
  for (const auto& [host, bundle] : bundles) {
    if (const auto keys = bundle.files.find(kBundledBackupKey);
        keys != bundle.files.end() && keys->second.size() > newest.bytes.size()) {
      newest = {.bytes = keys->second, .generation = bundle.secrets.backup};
    }
  }
  return newest;
}

void ExchangeDirectory::SettleDefaults(Layout& applied, Layout& wanted) {
  const bool nodes_separate = std::ranges::any_of(bundles, [](const auto& host) {
    const auto settings = host.second.files.find(kBundledSettings);
    return settings != host.second.files.end() &&
           settings->second.contains("\nseparate_duties = true");
  });
  const bool has_partial_edge = std::ranges::any_of(bundles, [](const auto& host) {
    const auto unit = host.second.files.find("unit-edge.conf");
    return unit != host.second.files.end() && !unit->second.contains("--whole-responses");
  });
  const bool has_limits = std::ranges::any_of(bundles, [](const auto& host) {
    const auto settings = host.second.files.find(kBundledSettings);
    return settings != host.second.files.end() && HasLimitsOfRules10(settings->second);
  });
  for (Layout* const layout : {&applied, &wanted}) {
    layout->has_limits_of_rules_10 = has_limits || !applied.is_strict;
    layout->whole_responses =
        layout->whole_responses.value_or(layout->is_strict && !has_partial_edge);
    layout->separate_duties = layout->separate_duties.value_or(layout->is_strict && nodes_separate);
  }
  if (const auto key = service_keys.find(kCoordinatorKeyName);
      key != service_keys.end() && key->second.relays != wanted.SeparatesDuties()) {
    key->second.generation = 0;
  }
}

void ExchangeDirectory::SettleMoves(Layout& wanted) {
  for (PlannedCluster& cluster : wanted.clusters) {
    const std::string first = wanted.MembersOf(cluster.name).front().name;
    const auto is_own = [&](const HostBundle& bundle) {
      return ClusterOf(bundle, wanted) == cluster.name;
    };
    const auto moves_of = [&](const BundlesByHost::value_type& host) {
      return host.second.moves + (host.first == first && IsStandbyRole(host.second.role) ? 1 : 0);
    };
    std::int64_t moves = 0;
    for (const auto& host : bundles) {
      moves = std::max(moves, is_own(host.second) ? moves_of(host) : 0);
    }
    wanted.SetMoves(cluster, moves);
    for (auto host = bundles.begin(); host != bundles.end();) {
      const auto own = host++;
      if (is_own(own->second) && moves_of(*own) < moves) {
        former.insert(bundles.extract(own));
      }
    }
  }
}

bool ExchangeDirectory::IsMovingTo(const Layout& wanted, const PlannedHost& host) const {
  const auto bundle = bundles.find(host.name);
  return host.HasNode() && host.member == 0 && bundle != bundles.end() &&
         IsStandbyRole(bundle->second.role) && ClusterOf(bundle->second, wanted) == host.cluster;
}

Result<ExchangeDirectory> ReadExchangeDirectory(const std::string& directory) {
  const auto certificate = ReadTextFile(directory + "/ca.pem");
  const auto key = ReadTextFile(directory + "/ca.key");
  if (!certificate || !key) {
    return Error(StatusCode::kInvalidArgument, (key ? certificate : key).error().message());
  }
  ExchangeDirectory exchange;
  exchange.authority = {.certificate = *certificate, .key = *key};
  std::error_code ignored;
  for (const auto& entry : std::filesystem::directory_iterator(directory, ignored)) {
    const std::string name = entry.path().filename();
    if (!name.starts_with('.') &&
        std::filesystem::exists(entry.path() / kBundleManifest, ignored)) {
      LOCKSTEP_ASSIGN_OR_RETURN(exchange.bundles[name], ReadBundle(entry.path()));
    }
  }
  if (exchange.bundles.empty()) {
    return Error(StatusCode::kInvalidArgument, directory + " has no bundles");
  }
  exchange.id = exchange.bundles.begin()->second.cluster_id;
  const std::string backup_keys = exchange.NewestBackupKeys().bytes;
  const auto agrees = [&](const TextsByName::value_type& file) {
    return file.first == kBundledBackupKey
               ? backup_keys.ends_with(file.second)
               : exchange.shared.insert(file).first->second == file.second;
  };
  for (const auto& [host, bundle] : exchange.bundles) {
    for (const char* name : {kBundledMasterKey, kBundledFirstRecords, kBundledBackupKey}) {
      const auto file = bundle.files.find(name);
      if (bundle.cluster_id != exchange.id || (file != bundle.files.end() && !agrees(*file))) {
        return Error(
            StatusCode::kInvalidArgument,
            directory + "/" + host + " belongs to another exchange, or has another " + name);
      }
    }
  }
  for (const auto& entry :
       std::filesystem::directory_iterator(directory + kServiceKeysFolder, ignored)) {
    LOCKSTEP_ASSIGN_OR_RETURN(const auto text, ReadTextFile(entry.path()));
    TextsByName fields = ParseFields(text);
    exchange.service_keys[entry.path().filename()] = {
        .user = fields["USER"],
        .account = fields["ACCOUNT"],
        .api_key = fields["LOCKSTEP_API_KEY"],
        .secret = fields["LOCKSTEP_API_SECRET"],
        .generation = LeadingNumber<std::int64_t>(fields["GENERATION"]),
        .has_predecessors = fields["HAS_PREDECESSORS"] == "1",
        .relays = fields["RELAYS"] == "1"};
  }
  for (const auto& entry :
       std::filesystem::directory_iterator(directory + kUnstoppedFolder, ignored)) {
    LOCKSTEP_ASSIGN_OR_RETURN(exchange.unstopped[entry.path().filename()],
                              ReadTextFile(entry.path()));
  }
  return exchange;
}

Status SaveServiceKey(const std::string& directory, const std::string& name,
                      const ServiceKey& key) {
  const std::string folder = directory + kServiceKeysFolder;
  LOCKSTEP_RETURN_IF_ERROR(MakeDirectories(folder));
  std::error_code ignored;  // the directory around it is private too
  std::filesystem::permissions(folder, std::filesystem::perms::owner_all, ignored);
  return WritePrivateFile(
      folder + "/" + name,
      AsBytes(FieldsText({{"USER", key.user},
                          {"ACCOUNT", key.account},
                          {"LOCKSTEP_API_KEY", key.api_key},
                          {"LOCKSTEP_API_SECRET", key.secret},
                          {"GENERATION", std::to_string(key.generation)},
                          {"HAS_PREDECESSORS", key.has_predecessors ? "1" : "0"},
                          {"RELAYS", key.relays ? "1" : "0"}})));
}

}  // namespace lockstep::setup
