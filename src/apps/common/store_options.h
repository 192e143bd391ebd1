// The options that choose a service's store, and the command that moves its records to another.
#pragma once

#include <CLI/CLI.hpp>
#include <functional>
#include <string>

#include "services/store/etcd_store.h"
#include "services/store/log_store.h"
#include "services/store/open_store.h"

namespace lockstep {

// Each option has an environment variable that begins with `variable`, such as LOCKSTEP_AUTH_ETCD.
void AddStoreOptions(CLI::App& command, const std::string& variable, EtcdLocation& etcd,
                     LogLocation& log);

// Adds `move-store`. `target` returns the store that the service's own options name.
void AddMoveStoreCommand(CLI::App& service, std::function<StoreLocation()> target, int& exit_code);

}  // namespace lockstep
