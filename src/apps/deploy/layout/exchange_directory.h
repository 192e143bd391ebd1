// The operator's directory: an exchange's secrets, and each host's bundle as it was last installed.
//
// Shape: docs/operate/production.md, "The files".
// Errors: kInvalidArgument for a missing or damaged file; kIoError.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "apps/deploy/layout/cluster_authority.h"
#include "apps/deploy/layout/host_bundle.h"
#include "apps/deploy/layout/layout.h"
#include "base/status.h"

namespace lockstep::setup {

// The layout that was last applied. Missing at first if `cluster init` used options, not a file.
inline constexpr char kAppliedLayout[] = "applied.toml";
inline constexpr char kServiceKeysFolder[] = "/service-keys";
inline constexpr char kUnstoppedFolder[] = "/unstopped";
inline constexpr char kCoordinatorKeyName[] = "coordinator";
// With separate duties, the set-up commands sign with this service key instead of the operator's.
inline constexpr char kSetupKeyName[] = "setup";

using BundlesByHost = std::map<std::string, HostBundle>;

// The API key of the Coordinators, of the set-up commands, or of one feed.
struct ServiceKey {
  std::string user;
  std::string account;
  std::string api_key;
  std::string secret;
  std::int64_t generation = 1;
  bool has_predecessors = false;  // the user's older keys may still work
  bool relays = false;            // the key has the RELAY role
};

// The contents of backup.key: the newest key, and then the earlier ones.
struct BackupKeys {
  std::string bytes;  // empty: backups have never been encrypted
  std::int64_t generation = 1;
};

struct ExchangeDirectory {
  std::string id;
  PemPair authority;
  // The Auth service's master key and first records, which each new host gets.
  TextsByName shared;
  std::map<std::string, ServiceKey> service_keys;  // by name
  BundlesByHost bundles;
  BundlesByHost former;  // the old members' bundles after a move; see SettleMoves
  // The old members that `apply` could not stop, each with the promoted host that fences it.
  TextsByName unstopped;

  // Returns null if the key must be created, or be replaced to reach that generation.
  [[nodiscard]] const ServiceKey* FindServiceKey(const std::string& name,
                                                 std::int64_t generation) const;
  // During a rotation, only some hosts have the newest keys.
  [[nodiscard]] BackupKeys NewestBackupKeys() const;
  // Where a layout omits `separate_duties` or `whole_responses`, uses the hosts' current setting.
  // Hosts without the limits of rules 10 stay without them. If `wanted` changes the Coordinators'
  // roles, marks their key as outdated, so that the key is replaced before any node restarts.
  void SettleDefaults(Layout& applied, Layout& wanted);
  // A cluster "moves" when a layout makes its standby member 0. Counts each cluster's moves into
  // `wanted`. The old members go from `bundles` to `former`, so that they count as new hosts.
  void SettleMoves(Layout& wanted);
  // Whether the host is to be member 0, but still has the standby's settings.
  [[nodiscard]] bool IsMovingTo(const Layout& wanted, const PlannedHost& host) const;
};

[[nodiscard]] Result<ExchangeDirectory> ReadExchangeDirectory(const std::string& directory);
[[nodiscard]] Status SaveServiceKey(const std::string& directory, const std::string& name,
                                    const ServiceKey& key);

}  // namespace lockstep::setup
