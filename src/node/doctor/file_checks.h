// The check of `lockstep doctor` that the service's user can open the service's files.
//
// Threads: one.
#pragma once

#include <string>
#include <vector>

#include "base/status.h"
#include "node/config/exchange_config.h"
#include "node/doctor/machine_checks.h"

namespace lockstep {

// Checks the data directory, the keys, the certificate and the settings file. Changes nothing.
// `user` is a name or a number. If it is empty, root checks for the owner of the data directory,
// and any other user for itself.
// kInvalidArgument: there is no such user, or this process may not act as that user.
[[nodiscard]] Result<std::vector<MachineCheck>> CheckFileAccess(const ExchangeConfig& config,
                                                                const std::string& settings_path,
                                                                const std::string& user);

}  // namespace lockstep
