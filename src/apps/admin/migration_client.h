// `lockstep admin symbol move` and `cluster drain`: start migrations through a Coordinator and wait
// for them to finish.
#pragma once

#include <functional>
#include <string>

namespace lockstep {

struct MigrationContext {
  std::string coordinator;  // address:port
  bool is_quiet = false;    // suppresses progress output
  // Asks the Coordinator to start a migration. Returns an exit code.
  std::function<int(const std::string& symbol, const std::string& to)> begin;
};

// Both return an exit code.
[[nodiscard]] int MigrateSymbol(const MigrationContext& context, const std::string& symbol,
                                const std::string& to);
// Migrates the markets of `cluster` one at a time. Stops at the first failure.
[[nodiscard]] int DrainCluster(const MigrationContext& context, const std::string& cluster,
                               const std::string& to);

}  // namespace lockstep
