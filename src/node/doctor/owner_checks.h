// The check of `lockstep doctor` that no account has changed hands.
//
// Release 0.3 could give a user an id that an operator had opened, or that a restored Auth service
// had issued before. Such an account shows activity from before its owner got it.
// Threads: one.
#pragma once

#include <vector>

#include "node/config/exchange_config.h"
#include "node/doctor/machine_checks.h"

namespace lockstep {

// Compares this node's ledger and audit log with the Auth service's owners. The node may be
// running. Returns nothing if there is no Auth service.
[[nodiscard]] std::vector<MachineCheck> CheckAccountOwners(const ExchangeConfig& config);

}  // namespace lockstep
