#include "apps/deploy/layout/change_plan.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "admin/actions/ceilings.h"
#include "apps/deploy/layout/bundle_maker.h"
#include "apps/deploy/layout/change_rules.h"
#include "apps/deploy/layout/exchange_directory.h"
#include "apps/deploy/layout/host_bundle.h"
#include "apps/deploy/layout/layout.h"
#include "apps/deploy/layout/live_state.h"
#include "apps/deploy/layout/market_plan.h"
#include "apps/deploy/layout/market_terms.h"
#include "auth/crypto/master_key.h"
#include "base/status.h"

namespace lockstep::setup {
namespace {

using StepKind = ChangeStep::Kind;

bool IsAmong(const std::vector<std::string>& names, std::string_view name) {
  return std::ranges::find(names, name) != names.end();
}

// Fills in what differs between the step's bundle and `before`.
void CompareBundles(const HostBundle& before, ChangeStep& step) {
  for (const auto& [name, bytes] : step.bundle.files) {
    if (const auto old = before.files.find(name);
        old == before.files.end() || old->second != bytes) {
      step.files.push_back(name);
    }
  }
  const std::vector<std::string> running = before.Units();
  const std::vector<BundleFile> placements = step.bundle.Placements();
  for (const std::string& unit : step.bundle.Units()) {
    if (!IsAmong(running, unit)) {
      step.starts.push_back(unit);
    } else if (std::ranges::any_of(placements, [&](const BundleFile& file) {
                 return IsAmong(step.files, file.name) && IsAmong(file.read_at_start, unit);
               })) {
      step.restarts.push_back(unit);
    }
  }
  for (const std::string& unit : running) {
    if (!IsAmong(step.bundle.Units(), unit)) {
      step.stops.push_back(unit);
    }
  }
}

class ChangePlanner {
 public:
  ChangePlanner(const Change& change, const LiveState& live, BundleMaker maker)
      : change_(change),
        layout_(change.layout),
        live_(live),
        maker_(std::move(maker)),
        installed_(change.exchange.bundles) {}

  Result<std::vector<ChangeStep>> Plan() {
    StopUnfenced();
    for (const PlannedHost& host : layout_.hosts) {
      if (change_.exchange.IsMovingTo(layout_, host) && !live_.promoted.contains(host.name)) {
        steps_.push_back({.kind = StepKind::kPromote, .host = host.name});
      }
    }
    // A new member needs its predecessor's tunnel address, and its peers must know its key.
    Leave(StepKind::kStopNode, change_.exchange.bundles);
    UpdateTunnels();
    for (const PlannedHost& host : layout_.hosts) {
      if (!installed_.contains(host.name) && host.HasNode()) {
        Put(host, maker_.Make(host));
      }
    }
    // A node that knows a Coordinator takes no orders without a map, so the services go first.
    for (const PlannedHost& host : layout_.hosts) {
      Put(host, WithInstalledSettings(host));
    }
    Administer(MapCommands(layout_, live_));
    UpdateAll();
    Leave(StepKind::kRetire, change_.exchange.bundles);
    Leave(StepKind::kRetire, change_.exchange.former);
    Administer(MarketCommands(layout_, change_.applied, change_.exchange, live_));
    RevokeOldServiceKeys();
    LOCKSTEP_RETURN_IF_ERROR(RotateCertificates());
    RotateTunnelKeys();
    RotateFeedSecret();
    RotateBackupKey();
    LOCKSTEP_RETURN_IF_ERROR(CheckMajorities());
    return std::move(steps_);
  }

 private:
  void Put(const PlannedHost& host, HostBundle bundle, bool cuts_tunnel = false) {
    const bool is_new = !installed_.contains(host.name);
    HostBundle& before = installed_[host.name];
    ChangeStep step{.kind = is_new ? StepKind::kInstall : StepKind::kUpdate,
                    .host = host.name,
                    .bundle = bundle};
    CompareBundles(before, step);
    const bool is_trading = change_.applied.FindCluster(host.cluster) != nullptr;
    const bool restarts_node = IsAmong(step.restarts, kNodeUnit);
    // The new members of a promoted standby wait until it restarts with a member's settings.
    const bool is_held = is_trading && !host.IsStandby() && RunsAlone(host.cluster);
    step.ends_move = !is_new && before.moves < bundle.moves;
    step.interrupts_node = is_trading && !is_held && (restarts_node || cuts_tunnel);
    step.cuts_tunnel = step.interrupts_node && cuts_tunnel;
    step.awaits_node = is_trading && !is_held && (restarts_node || is_new);
    before = std::move(bundle);
    if (!step.files.empty() || !step.stops.empty()) {
      steps_.push_back(std::move(step));
    }
  }

  [[nodiscard]] bool RunsAlone(const std::string& cluster) const {
    const auto first = installed_.find(layout_.MembersOf(cluster).front().name);
    return first != installed_.end() && IsStandbyRole(first->second.role);
  }

  void UpdateAll() {
    for (const PlannedHost& host : layout_.hosts) {
      Put(host, maker_.Make(host));
    }
  }

  void UpdateTunnels() {
    for (const PlannedHost& host : layout_.hosts) {
      if (!installed_.contains(host.name) || !host.HasNode()) {
        continue;
      }
      HostBundle bundle = installed_.at(host.name);
      const HostBundle wanted = maker_.Make(host);
      for (const char* name : {kBundledTunnel, "find-peers.sh", "unit-peers.conf"}) {
        if (wanted.files.contains(name)) {
          bundle.files[name] = wanted.files.at(name);
        }
      }
      Put(host, std::move(bundle));
    }
  }

  [[nodiscard]] HostBundle WithInstalledSettings(const PlannedHost& host) const {
    HostBundle bundle = maker_.Make(host);
    if (const auto before = installed_.find(host.name);
        before != installed_.end() && host.HasNode()) {
      const TextsByName& files = before->second.files;
      bundle.role = before->second.role;
      bundle.moves = before->second.moves;
      // The backup reads these settings too, so it changes with the node.
      for (const char* name : {kBundledSettings, "unit-node.conf", "unit-backup.conf"}) {
        files.contains(name) ? void(bundle.files[name] = files.at(name))
                             : void(bundle.files.erase(name));
      }
    }
    return bundle;
  }

  void Leave(StepKind kind, const BundlesByHost& bundles) {
    for (const auto& [name, bundle] : bundles) {
      const bool is_replaced = std::ranges::any_of(layout_.hosts, [&](const PlannedHost& host) {
        return host.HasNode() && BundleRoleOf(layout_, host) == bundle.role;
      });
      if (layout_.FindHost(name) != nullptr || (kind == StepKind::kStopNode && !is_replaced)) {
        continue;
      }
      ChangeStep step{.kind = kind, .host = name, .bundle = bundle, .stops = bundle.Units()};
      if (kind == StepKind::kStopNode) {
        std::erase_if(step.stops, [](const std::string& unit) {
          return unit == "lockstep-edge" || unit.starts_with("lockstep-feeder");
        });
        step.interrupts_node = live_.serving.contains(name);
      }
      if (bundle.HasNode()) {
        step.stops.emplace_back(kTunnelUnit);
      }
      if (change_.exchange.former.contains(name) && bundle.HasNode()) {
        step.fenced_by = layout_.MembersOf(bundle.cluster.empty() ? layout_.home() : bundle.cluster)
                             .front()
                             .name;
        step.must_stop = EndsFenceOf(step.fenced_by);
      }
      steps_.push_back(std::move(step));
    }
  }

  // An old member knows only its standby's address and tunnel key, and the secret of that time.
  [[nodiscard]] bool EndsFenceOf(const std::string& promoted) const {
    const PlannedHost* const host = layout_.FindHost(promoted);
    return host == nullptr || host->IsStandby() ||
           layout_.secrets.wireguard > change_.applied.secrets.wireguard ||
           layout_.secrets.feed > change_.applied.secrets.feed;
  }

  void StopUnfenced() {
    for (const auto& [name, promoted] : change_.exchange.unstopped) {
      if (layout_.FindHost(name) == nullptr && EndsFenceOf(promoted)) {
        steps_.push_back({.kind = StepKind::kRetire,
                          .host = name,
                          .stops = {kNodeUnit},
                          .fenced_by = promoted,
                          .must_stop = true});
      }
    }
  }

  void Administer(std::vector<AdminWords> commands) {
    for (AdminWords& words : commands) {
      steps_.push_back({.words = std::move(words)});
    }
  }

  // Every host has the new keys by now.
  void RevokeOldServiceKeys() {
    for (const std::string& name : ServiceKeyNames(layout_)) {
      if (const auto key = change_.exchange.service_keys.find(name);
          key != change_.exchange.service_keys.end() &&
          (key->second.has_predecessors ||
           key->second.generation < layout_.service_keys_generation)) {
        steps_.push_back({.kind = StepKind::kRevokeKeys, .service_key = name});
      }
    }
  }

  Status RotateCertificates() {
    for (const PlannedHost& host : layout_.hosts) {
      if (installed_.at(host.name).secrets.certificates < layout_.secrets.certificates) {
        LOCKSTEP_RETURN_IF_ERROR(maker_.ReplaceCertificate(host));
        Put(host, maker_.Make(host));
      }
    }
    return Status::Ok();
  }

  // An interface has one key, so its host is cut off until its peers have the new one.
  void RotateTunnelKeys() {
    for (const PlannedHost& host : layout_.hosts) {
      if (host.HasNode() &&
          installed_.at(host.name).secrets.wireguard < layout_.secrets.wireguard) {
        maker_.ReplaceTunnelKeys(host);
        Put(host, maker_.Make(host), /*cuts_tunnel=*/true);
        UpdateTunnels();
      }
    }
  }

  // Finishes an interrupted rotation before it begins the next.
  void RotateFeedSecret() {
    constexpr std::size_t kBytes = MasterKey::kBytes;
    for (const auto& [name, bundle] : change_.exchange.bundles) {
      if (bundle.feed_stage != 0 && layout_.FindHost(name) != nullptr) {
        const std::string& both = bundle.files.at(kBundledFeedSecret);
        const std::size_t old_at = bundle.feed_stage == 1 ? 0 : kBytes;
        ReplaceFeedSecret(both.substr(old_at, kBytes), both.substr(kBytes - old_at, kBytes),
                          bundle.secrets.feed);
      }
    }
    if (const FeedSecret current = maker_.feed_secret(layout_.hosts.front());
        current.generation < layout_.secrets.feed) {
      ReplaceFeedSecret(current.bytes, RandomBytes(kBytes), layout_.secrets.feed);
    }
  }

  // All learn the new secret, then all send with it, and then all forget the old one.
  void ReplaceFeedSecret(const std::string& old, const std::string& fresh,
                         std::int64_t generation) {
    for (const FeedSecret& next : {FeedSecret{old + fresh, generation, 1},
                                   {fresh + old, generation, 2},
                                   {fresh, generation, 0}}) {
      for (const PlannedHost& host : layout_.hosts) {
        if (FeedSecret& own = maker_.feed_secret(host); own.Progress() < next.Progress()) {
          own = next;
          Put(host, maker_.Make(host));
        }
      }
    }
  }

  // The backups get the new key last. By then the operator's directory has it for certain, and so
  // has each standby, which reads the store in a promotion.
  void RotateBackupKey() {
    BackupKeys newest = change_.exchange.NewestBackupKeys();
    if (newest.bytes.empty()) {
      return;
    }
    if (newest.generation < layout_.secrets.backup) {
      newest = {.bytes = RandomBytes(MasterKey::kBytes) + newest.bytes,
                .generation = layout_.secrets.backup};
    }
    for (const bool runs_backup : {false, true}) {
      for (const PlannedHost& host : layout_.hosts) {
        if (IsAmong(installed_.at(host.name).Units(), kBackupUnit) == runs_backup) {
          maker_.backup_keys(host) = newest;
          Put(host, maker_.Make(host));
        }
      }
    }
  }

  // The same check precedes each of these steps, but a refusal is better before the first one.
  [[nodiscard]] Status CheckMajorities() const {
    std::set<std::string> serving = live_.serving;
    for (const ChangeStep& step : steps_) {
      if (step.kind == StepKind::kStopNode) {
        const PlannedHost* const old = change_.applied.FindHost(step.host);
        if (old != nullptr && step.interrupts_node) {
          LOCKSTEP_RETURN_IF_ERROR(CheckMajorityWithout(change_.applied, *old, serving));
        }
        serving.erase(step.host);
      } else if (step.interrupts_node) {
        LOCKSTEP_RETURN_IF_ERROR(
            CheckMajorityWithout(layout_, *layout_.FindHost(step.host), serving));
      }
      if (step.awaits_node) {
        serving.insert(step.host);
      }
      if (step.ends_move) {
        for (const PlannedHost& member : layout_.MembersOf(step.bundle.cluster)) {
          serving.insert(member.name);
        }
      }
    }
    return Status::Ok();
  }

  const Change& change_;
  const Layout& layout_;
  const LiveState& live_;
  BundleMaker maker_;
  BundlesByHost installed_;  // after the steps so far
  std::vector<ChangeStep> steps_;
};

}  // namespace

std::string ChangeStep::Text() const {
  if (kind == Kind::kAdmin) {
    const bool has_default_scale =
        std::ranges::count(words, fmt::format("--scale={}", kNewAssetScale)) != 0;
    const std::string ceiling = fmt::format("  # all accounts together can never hold more than {}",
                                            AssetCeiling(kNewAssetScale).Text());
    return fmt::format("lockstep admin {}{}", fmt::join(words, " "),
                       has_default_scale ? ceiling : "");
  }
  if (kind == Kind::kRevokeKeys) {
    return "revoke the old API key of " + service_key;
  }
  if (kind == Kind::kPromote) {
    return host + ": promote the standby, and fence the members; trading pauses";
  }
  std::vector<std::string> parts;
  const auto add = [&parts](std::string_view verb, const std::vector<std::string>& names) {
    if (!names.empty()) {
      parts.push_back(fmt::format("{} {}", verb, fmt::join(names, ", ")));
    }
  };
  kind == Kind::kInstall ? add("install as", {bundle.role}) : add("write", files);
  add("stop", stops);
  add("restart", restarts);
  add("start", starts);
  if (ends_move) {
    parts.push_back("become " + bundle.role + "; trading pauses");
  }
  return fmt::format("{}: {}{}", host, kind == Kind::kRetire ? "leave the exchange; " : "",
                     fmt::join(parts, "; "));
}

Result<std::vector<ChangeStep>> PlanChange(const Change& change, const LiveState& live) {
  LOCKSTEP_RETURN_IF_ERROR(CheckChange(change));
  LOCKSTEP_RETURN_IF_ERROR(CheckChange(change, live));
  LOCKSTEP_ASSIGN_OR_RETURN(auto maker, BundleMaker::Open(change.layout, change.exchange));
  return ChangePlanner(change, live, std::move(maker)).Plan();
}

}  // namespace lockstep::setup
