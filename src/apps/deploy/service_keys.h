// Creates and revokes the API keys of Coordinators, set-up commands and feeds, through `lockstep auth`.
#pragma once

#include <functional>
#include <string>

#include "apps/deploy/layout/exchange_directory.h"
#include "apps/deploy/layout/layout.h"
#include "base/status.h"
#include "client/credentials.h"

namespace lockstep::setup {

struct AuthCommand {
  std::string start;  // the start of the command line, with the store's options
  // Runs a script like RunShell, on this host or another.
  std::function<Result<std::string>(const std::string& script)> run;
};

// Adds a key to the user of `old`, or to a new user if `old` is null.
[[nodiscard]] Result<ServiceKey> CreateServiceKey(const AuthCommand& auth, const std::string& name,
                                                  const Layout& layout, const ServiceKey* old);
// Revokes all other keys of the key's user, also those that an interrupted run has left.
[[nodiscard]] Status RevokePredecessors(const AuthCommand& auth, const ServiceKey& key);

// Reads keys.json. If there is a set-up key (kSetupKeyName), returns that key as `admin`.
[[nodiscard]] Result<KeysFile> ReadSetupKeys(const std::string& directory);

// This executable, as one word of a script.
[[nodiscard]] std::string OwnProgramWord();

}  // namespace lockstep::setup
