// The files that configure a host's services: Auth, Coordinator, edge, backup and feeders.
// Threads: pure functions.
#pragma once

#include <string>

#include "apps/deploy/layout/layout.h"

namespace lockstep::setup {

// Lists, separated by commas.
[[nodiscard]] std::string InternalAddressesOf(const Layout& layout);
[[nodiscard]] std::string TrustedProxiesOf(const Layout& layout);
// The host's own service comes first, so that the loss of another host does not affect it.
[[nodiscard]] std::string ServicesOf(const Layout& layout, const PlannedHost& own,
                                     bool PlannedHost::* service, int port);
// The home cluster's addresses, at which this host's services read their records from the log.
[[nodiscard]] std::string HomeNodesOf(const Layout& layout, const PlannedHost& own);

// Drop-in files for systemd units.
[[nodiscard]] std::string AuthDropIn(const Layout& layout, const PlannedHost& own);
[[nodiscard]] std::string CoordinatorDropIn(const Layout& layout, const PlannedHost& own);
[[nodiscard]] std::string EdgeDropIn(const Layout& layout, const PlannedHost& own);
[[nodiscard]] std::string BackupDropIn(const Layout& layout, const PlannedBackup& backup);

}  // namespace lockstep::setup
