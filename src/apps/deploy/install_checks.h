// Reasons not to install a bundle on this host. No check changes anything.
//
// Errors: kInvalidArgument says what to do.
// Threads: the main thread, before any other starts.
#pragma once

#include <string>

#include "apps/deploy/layout/host_bundle.h"
#include "base/status.h"
#include "node/config/exchange_config.h"

namespace lockstep::setup {

// Requires root, systemd, the package and the programs for tunnel and firewall.
[[nodiscard]] Status CheckPrerequisites();

// Requires that the bundle's address belongs to this host.
[[nodiscard]] Status CheckOwnAddress(const HostBundle& bundle);

// Requires that the tunnel's route would not divert other traffic, such as the operator's ssh.
[[nodiscard]] Status CheckTunnelNetwork(const HostBundle& bundle);

// Requires a host without data of a node, an exchange or an Auth service.
[[nodiscard]] Status CheckNoData(const ExchangeConfig& config);

// Requires that neither this host nor a reachable member has a log. In format 1, the Auth store knows
// only the first operator, so in a used cluster it would give existing accounts to new users.
[[nodiscard]] Status CheckClusterIsNew(const ExchangeConfig& config);

}  // namespace lockstep::setup
