// `lockstep admin symbol move` and `cluster drain`: run migrations through a Coordinator and wait.
#pragma once

#include <string>

#include "apps/admin/admin_builder.h"

namespace lockstep {

// Both return an exit code.
[[nodiscard]] int MigrateSymbol(const AdminArguments& arguments, const std::string& symbol,
                                const std::string& to);
// Migrates the markets of `cluster` one at a time. Stops at the first failure.
[[nodiscard]] int DrainCluster(const AdminArguments& arguments, const std::string& cluster,
                               const std::string& to);

}  // namespace lockstep
