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

// The layout that was last applied. A directory of `init` with options has none at first.
inline constexpr char kAppliedLayout[] = "applied.toml";
inline constexpr char kServiceKeysFolder[] = "/service-keys";
inline constexpr char kUnstoppedFolder[] = "/unstopped";
inline constexpr char kCoordinatorKeyName[] = "coordinator";
// With separate duties, the commands that work from this directory sign with a program's key.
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
  bool relays = false;            // it has RELAY
};

// The contents of backup.key: the newest key, and then the earlier ones.
struct BackupKeys {
  std::string bytes;  // empty: backups have never been encrypted
  std::int64_t generation = 1;
};

struct ExchangeDirectory {
  std::string id;
  PemPair authority;
  // What a new host gets: the Auth service's first files.
  TextsByName shared;
  std::map<std::string, ServiceKey> service_keys;  // by name
  BundlesByHost bundles;
  BundlesByHost former;  // of the nodes that a move leaves behind; see SettleMoves
  // Such members that `apply` could not stop, each with the promoted host that fences it.
  TextsByName unstopped;

  // Returns null if the key must be created, or be replaced to reach that generation.
  [[nodiscard]] const ServiceKey* FindServiceKey(const std::string& name,
                                                 std::int64_t generation) const;
  // During a rotation, only some hosts have them.
  [[nodiscard]] BackupKeys NewestBackupKeys() const;
  // A layout that does not mention separate duties or whole responses gets what the hosts have, and
  // no layout gains limits. If
  // `wanted` changes the Coordinators' roles, their key becomes outdated, so that it is replaced before
  // any node restarts.
  void SettleDefaults(Layout& applied, Layout& wanted);
  // A cluster moves if `wanted` makes its standby member 0. Tells `wanted` how often each cluster has
  // moved, and takes the bundles of the earlier members out of `bundles`: such a host counts as new.
  void SettleMoves(Layout& wanted);
  // Whether the host is to be member 0, but still has the standby's settings.
  [[nodiscard]] bool IsMovingTo(const Layout& wanted, const PlannedHost& host) const;
};

[[nodiscard]] Result<ExchangeDirectory> ReadExchangeDirectory(const std::string& directory);
[[nodiscard]] Status SaveServiceKey(const std::string& directory, const std::string& name,
                                    const ServiceKey& key);

}  // namespace lockstep::setup
