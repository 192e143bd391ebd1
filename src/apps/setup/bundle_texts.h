// The configuration files that `lockstep cluster init` generates.
// Threads: pure functions.
#pragma once

#include <map>
#include <string>

#include "apps/setup/cluster_plan.h"

namespace lockstep::setup {

// Both in base64, as `wg` prints them.
struct TunnelKeys {
  std::string private_key;
  std::string public_key;
};

[[nodiscard]] std::string NodeSettingsText(const ClusterPlan& plan, const PlannedHost& own);
// For wg-quick. `keys` has all hosts by member id; only the private key of `own` is written.
[[nodiscard]] std::string WireGuardText(const ClusterPlan& plan, const PlannedHost& own,
                                        const std::map<int, TunnelKeys>& keys);
[[nodiscard]] std::string FirewallText(const ClusterPlan& plan);
[[nodiscard]] std::string PrometheusText(const ClusterPlan& plan);
// The variables that lead the Auth service and its command line to the records in the log.
[[nodiscard]] std::string AuthHomeText(const ClusterPlan& plan);

// Drop-in files for systemd units.
[[nodiscard]] std::string NodeDropIn();
[[nodiscard]] std::string TunnelDropIn();
[[nodiscard]] std::string NftablesDropIn();
[[nodiscard]] std::string AuthDropIn(const ClusterPlan& plan);

}  // namespace lockstep::setup
