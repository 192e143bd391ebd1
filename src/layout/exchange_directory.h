// The operator's directory: an exchange's secrets, and each host's bundle as it was last installed.
//
// Shape: docs/production.md, "The files".
// Errors: kInvalidArgument for a missing or damaged file; kIoError.
#pragma once

#include <map>
#include <string>

#include "base/status.h"
#include "layout/cluster_authority.h"
#include "layout/host_bundle.h"

namespace lockstep::setup {

// The layout that was last applied. A directory of `init` with options has none at first.
inline constexpr char kAppliedLayout[] = "applied.toml";
inline constexpr char kCoordinatorKeyName[] = "coordinator";

using BundlesByHost = std::map<std::string, HostBundle>;

struct ExchangeDirectory {
  std::string id;
  PemPair authority;
  // What a new host gets: the backup key, and the Auth service's first files.
  TextsByName shared;
  // By name: the fields LOCKSTEP_API_KEY, LOCKSTEP_API_SECRET and ACCOUNT.
  std::map<std::string, TextsByName> service_keys;
  BundlesByHost bundles;
};

[[nodiscard]] Result<ExchangeDirectory> ReadExchangeDirectory(const std::string& directory);
[[nodiscard]] Status SaveServiceKey(const std::string& directory, const std::string& name,
                                    const TextsByName& key);

}  // namespace lockstep::setup
