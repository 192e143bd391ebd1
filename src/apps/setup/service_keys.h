// Creates the user and the API key of a Coordinator or a feed, through `lockstep auth`.
#pragma once

#include <functional>
#include <string>

#include "base/status.h"
#include "layout/host_bundle.h"

namespace lockstep::setup {

// `auth` is the start of that command, with the options that find the store. `run` is RunShell, or
// its equal on another host. Returns the fields of ExchangeDirectory::service_keys.
[[nodiscard]] Result<TextsByName> CreateServiceKey(
    const std::string& name, const std::string& auth,
    const std::function<Result<std::string>(const std::string& script)>& run);

// This executable, as one word of a script.
[[nodiscard]] std::string OwnProgramWord();

}  // namespace lockstep::setup
