// Installs a bundle on this host, and starts its tunnel, firewall and services.
//
// An installation can be repeated, and completes one that was interrupted. It never replaces data
// or a file that the operator has edited on the host, and restarts only the units in `restarts`.
// After a cluster moves to its standby, an old node is stopped and its data set aside
// (host_role.h).
// Errors: kInvalidArgument if a check fails; nothing has changed then. Otherwise kIoError.
// Threads: the main thread, before any other starts.
#pragma once

#include <string>
#include <vector>

#include "base/status.h"

namespace lockstep::setup {

struct InstallOptions {
  std::string bundle;
  bool is_behind_nat = false;
  bool skips_start = false;  // leaves the data directories empty, for a restore
  // The next three are for `cluster apply`. An update fails if it must change an edited file. It
  // also loads the tunnel's new keys, and stops the services that the bundle no longer has.
  bool is_update = false;
  bool only_checks = false;
  std::vector<std::string> restarts;  // units
};

[[nodiscard]] Status InstallBundle(const InstallOptions& options);

}  // namespace lockstep::setup
