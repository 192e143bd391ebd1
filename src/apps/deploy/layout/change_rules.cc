#include "apps/deploy/layout/change_rules.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <iterator>
#include <set>
#include <string>
#include <vector>

#include "apps/deploy/layout/bundle_maker.h"
#include "apps/deploy/layout/exchange_directory.h"
#include "apps/deploy/layout/host_bundle.h"
#include "apps/deploy/layout/layout.h"
#include "apps/deploy/layout/live_state.h"
#include "apps/deploy/layout/node_settings.h"
#include "auth/crypto/master_key.h"
#include "base/status.h"
#include "client/routing/partition_map.h"

namespace lockstep::setup {
namespace {

Status RefuseChange(const std::string& where, const std::string& why) {
  return {StatusCode::kInvalidArgument, where + why};
}

Status CheckPermanentChoices(const Change& change) {
  const auto& [layout, applied, exchange] = change;
  if (layout.home() != applied.home()) {
    return RefuseChange(
        layout.clusters.front().where,
        "the first cluster has the users and the custody, and must stay " + applied.home());
  }
  if (layout.tunnel.first != applied.tunnel.first ||
      layout.has_jumbo_frames != applied.has_jumbo_frames) {
    return RefuseChange(layout.where, "tunnel_network and jumbo_frames cannot change");
  }
  if (applied.HasCoordinators() && !layout.HasCoordinators()) {
    return RefuseChange(layout.where,
                        "the nodes follow a map, so name at least one of `coordinators`");
  }
  for (const PlannedMarket& market : layout.markets) {
    const auto before = std::ranges::find(applied.markets, market.Symbol(), &PlannedMarket::Symbol);
    if (before != applied.markets.end() && market.IsContract() &&
        before->cluster != market.cluster) {
      return RefuseChange(market.where, "a contract cannot migrate");
    }
  }
  for (const auto& [host, bundle] : exchange.bundles) {
    if (layout.secrets.certificates < bundle.secrets.certificates ||
        layout.secrets.wireguard < bundle.secrets.wireguard ||
        layout.secrets.feed < bundle.secrets.feed) {
      return RefuseChange(layout.secrets_where,
                          fmt::format("the numbers in [secrets] cannot fall: {} has certificates = "
                                      "{}, wireguard = {} and feed = {}",
                                      host, bundle.secrets.certificates, bundle.secrets.wireguard,
                                      bundle.secrets.feed));
    }
  }
  for (const auto& [name, key] : exchange.service_keys) {
    if (layout.service_keys_generation < key.generation) {
      return RefuseChange(layout.secrets_where,
                          fmt::format("the numbers in [secrets] cannot fall: the key of {} has "
                                      "services = {}",
                                      name, key.generation));
    }
  }
  return Status::Ok();
}

Status CheckBackupKeys(const Change& change) {
  const auto& [layout, applied, exchange] = change;
  const BackupKeys keys = exchange.NewestBackupKeys();
  if (layout.secrets.backup < keys.generation) {
    return RefuseChange(
        layout.secrets_where,
        fmt::format("the numbers in [secrets] cannot fall: the hosts have backup = {}",
                    keys.generation));
  }
  if (layout.secrets.backup > applied.secrets.backup && !layout.encrypts_backups) {
    return RefuseChange(layout.secrets_where, "no backup uses a key while encrypt_backups = false");
  }
  if (layout.secrets.backup > keys.generation &&
      keys.bytes.size() >= MasterKey::kMaxKeysInFile * MasterKey::kBytes) {
    return RefuseChange(layout.secrets_where,
                        fmt::format("backup.key holds at most {} keys", MasterKey::kMaxKeysInFile));
  }
  return Status::Ok();
}

// The bundles no longer show this at the end of a move. The applied layout lacks a standby that an
// interrupted change has installed.
bool WasStandby(const Change& change, const PlannedHost& host) {
  const PlannedHost* const before = change.applied.FindHost(host.name);
  return change.exchange.IsMovingTo(change.layout, host) ||
         (before != nullptr && before->IsStandby() && before->cluster == host.cluster);
}

Status CheckMove(const Change& change, const PlannedCluster& cluster,
                 const PlannedCluster& before) {
  const std::vector<PlannedHost> members = change.layout.MembersOf(cluster.name);
  for (const auto& [name, bundle] : change.exchange.bundles) {
    if (bundle.cluster == cluster.name && bundle.moves == cluster.moves &&
        MembersIn(bundle.files.at(kBundledSettings)) != members.size()) {
      return RefuseChange(cluster.where, "the number of members cannot change during a move");
    }
  }
  const std::string store = cluster.backup ? cluster.backup->store : cluster.offsite_store;
  if (!store.empty() && store == (before.backup ? before.backup->store : before.offsite_store)) {
    return RefuseChange(cluster.where, "a move begins a new log, whose backup needs a new store");
  }
  return Status::Ok();
}

Status CheckMembers(const Change& change, const PlannedCluster& cluster,
                    const PlannedCluster& before) {
  const std::vector<PlannedHost> members = change.layout.MembersOf(cluster.name);
  if (WasStandby(change, members.front())) {
    LOCKSTEP_RETURN_IF_ERROR(CheckMove(change, cluster, before));
  } else if (members.size() != change.applied.MembersOf(cluster.name).size()) {
    return RefuseChange(cluster.where, "the number of members cannot change while a cluster runs");
  }
  const auto replaced = std::ranges::count_if(members, [&](const PlannedHost& member) {
    return !change.exchange.bundles.contains(member.name);
  });
  if (2 * replaced > std::ssize(members) &&
      !change.exchange.IsMovingTo(change.layout, members.front())) {
    return RefuseChange(cluster.where,
                        fmt::format("replacing {} of {} members at once would lose the majority, "
                                    "and the log with it: replace one at a time",
                                    replaced, members.size()));
  }
  return Status::Ok();
}

Status CheckCluster(const Change& change, const PlannedCluster& cluster) {
  const PlannedCluster* const before = change.applied.FindCluster(cluster.name);
  if (before == nullptr) {
    return Status::Ok();
  }
  LOCKSTEP_RETURN_IF_ERROR(CheckMembers(change, cluster, *before));
  if (before->backup && cluster.backup && before->backup->store == cluster.backup->store &&
      change.layout.encrypts_backups != change.applied.encrypts_backups) {
    return RefuseChange(cluster.where, "a change of encrypt_backups needs a new store");
  }
  // Otherwise that cluster's payments would wait for a backup that has stopped.
  if (!cluster.offsite_store.empty() && !cluster.backup &&
      (before->backup || change.layout.encrypts_backups != change.applied.encrypts_backups ||
       cluster.offsite_store != before->offsite_store)) {
    return RefuseChange(cluster.where,
                        "payments would wait for the offsite_store: add a backup to it");
  }
  return Status::Ok();
}

Status CheckHost(const Change& change, const PlannedHost& host) {
  const auto installed = change.exchange.bundles.find(host.name);
  if (installed == change.exchange.bundles.end()) {
    const auto former = change.exchange.former.find(host.name);
    if (former != change.exchange.former.end() &&
        (!host.HasNode() ||
         (!former->second.cluster.empty() && former->second.cluster != host.cluster))) {
      return RefuseChange(
          host.where,
          host.name + " has data of its cluster, and can only be one of that cluster's nodes");
    }
    return Status::Ok();
  }
  const HostBundle& bundle = installed->second;
  if (const std::string role = BundleRoleOf(change.layout, host);
      bundle.role != role && !change.exchange.IsMovingTo(change.layout, host)) {
    return RefuseChange(
        host.where,
        fmt::format("{} is {}, and cannot become {}: {}", host.name, bundle.role, role,
                    WasStandby(change, host) ? "list it as the first member" : "use a new host"));
  }
  const PlannedHost* const before = change.applied.FindHost(host.name);
  if (before == nullptr || !before->HasNode()) {
    return Status::Ok();
  }
  const std::string& text = bundle.files.at(kBundledSettings);
  LOCKSTEP_ASSIGN_OR_RETURN(const auto edits,
                            EditedSettings(text, NodeSettingsText(change.applied, *before)));
  LOCKSTEP_ASSIGN_OR_RETURN(const auto lost,
                            EditedSettings(text, NodeSettingsText(change.layout, host)));
  for (const auto& [section, values] : edits) {
    for (const auto& [name, value] : *values.as_table()) {
      if (lost[section][name]) {
        return RefuseChange(
            host.where, fmt::format("the bundle of {} has an edit of {}.{}, which would be lost: "
                                    "put it in [clusters.settings.{}]",
                                    host.name, section.str(), name.str(), section.str()));
      }
    }
  }
  return Status::Ok();
}

Status CheckStandby(const Change& change, const LiveState& live, const PlannedHost& standby) {
  const std::vector<PlannedHost> members = change.layout.MembersOf(standby.cluster);
  if (members.empty()) {
    return Status::Ok();
  }
  const bool is_promoted = live.promoted.contains(standby.name);
  const PlannedHost& first = members.front();
  if (first.name == standby.name) {
    return is_promoted || live.serving.contains(first.name) ||
                   !change.exchange.IsMovingTo(change.layout, first)
               ? Status::Ok()
               : RefuseChange(first.where, "the cluster cannot move to " + first.name +
                                               " before that standby has caught up");
  }
  // The map would otherwise return to the lost site.
  const PartitionCluster* const listed = live.map.FindCluster(standby.cluster);
  if (is_promoted ||
      (listed != nullptr && std::ranges::count(listed->nodes, standby.Url("https", kRestPort),
                                               &PartitionNode::rest) != 0)) {
    return RefuseChange(
        first.where, fmt::format("{} has been promoted: list it as the first member of cluster {}",
                                 standby.name, standby.cluster));
  }
  return Status::Ok();
}

}  // namespace

Status CheckChange(const Change& change) {
  LOCKSTEP_RETURN_IF_ERROR(CheckPermanentChoices(change));
  LOCKSTEP_RETURN_IF_ERROR(CheckBackupKeys(change));
  for (const PlannedCluster& cluster : change.layout.clusters) {
    LOCKSTEP_RETURN_IF_ERROR(CheckCluster(change, cluster));
  }
  for (const PlannedHost& host : change.layout.hosts) {
    LOCKSTEP_RETURN_IF_ERROR(CheckHost(change, host));
  }
  return Status::Ok();
}

Status CheckChange(const Change& change, const LiveState& live) {
  const auto& [layout, applied, exchange] = change;
  for (const PlannedHost& host : applied.hosts) {
    LOCKSTEP_RETURN_IF_ERROR(host.IsStandby() ? CheckStandby(change, live, host) : Status::Ok());
  }
  for (const PartitionCluster& cluster : live.map.clusters) {
    if (layout.FindCluster(cluster.name) != nullptr) {
      continue;
    }
    for (const auto& [host, bundle] : exchange.bundles) {
      if (bundle.cluster == cluster.name) {
        return RefuseChange(
            layout.where,
            fmt::format(
                "removing cluster {0} would strand its markets and money. First run `lockstep "
                "admin cluster drain {0} --to {1} --funds` and `lockstep admin cluster remove {0}`",
                cluster.name, layout.home()));
      }
      if (bundle.secrets.feed < layout.secrets.feed) {
        return RefuseChange(
            layout.secrets_where,
            "cluster " + cluster.name + " is not in this file, and would keep the old feed secret");
      }
    }
  }
  for (const PlannedCluster& cluster : layout.clusters) {
    const bool has_bundles = std::ranges::any_of(
        exchange.bundles, [&](const auto& host) { return host.second.cluster == cluster.name; });
    if (live.map.FindCluster(cluster.name) != nullptr && !has_bundles &&
        applied.FindCluster(cluster.name) == nullptr) {
      return RefuseChange(cluster.where, "the map has another cluster " + cluster.name +
                                             ", whose money would be stranded");
    }
  }
  for (const PlannedMarket& market : layout.markets) {
    const auto before = std::ranges::find(applied.markets, market.Symbol(), &PlannedMarket::Symbol);
    const bool is_open = live.symbol_ids.contains(market.Symbol()) ||
                         live.map.FindSymbol(market.Symbol()) != nullptr;
    if (is_open && before != applied.markets.end() &&
        (before->terms != market.terms || before->first_mark != market.first_mark)) {
      return RefuseChange(market.where,
                          "these terms count only when a market opens; `lockstep admin symbol` "
                          "changes fees and filters");
    }
  }
  return Status::Ok();
}

Status CheckMajorityWithout(const Layout& layout, const PlannedHost& host,
                            const std::set<std::string>& serving) {
  const std::vector<PlannedHost> members = layout.MembersOf(host.cluster);
  std::vector<std::string> absent;
  for (const PlannedHost& member : members) {
    if (member.name != host.name && !serving.contains(member.name)) {
      absent.push_back(member.name);
    }
  }
  if (host.IsStandby() || 2 * (absent.size() + 1) < members.size()) {
    return Status::Ok();
  }
  return {
      StatusCode::kUnavailable,
      fmt::format("cluster {} would lose its majority without {}, because this does not serve: {}",
                  host.cluster, host.name, fmt::join(absent, ", "))};
}

}  // namespace lockstep::setup
