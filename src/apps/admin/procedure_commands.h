// Runs the procedures of services/coordinator. Their requests go to each cluster's leader, at
// the addresses in the Coordinator's map.
#pragma once

#include <string>

#include "apps/admin/admin_builder.h"

namespace lockstep {

void AddReconcileCommand(const AdminBuilder& build);
void AddEndHoldCommand(const AdminBuilder& build, CLI::App& key);
// The last part of `cluster drain --funds`. Returns an exit code.
[[nodiscard]] int MoveFreeBalances(const AdminArguments& arguments, const std::string& from,
                                   const std::string& to);

}  // namespace lockstep
