// Lets another command run a `lockstep admin` command in its own process.
#pragma once

#include <string>
#include <vector>

#include "admin/api/admin_response.h"
#include "client/credentials.h"

namespace lockstep {

// `words` begin with the subcommand, and `addresses` is a list. Prints no response. If a cluster
// refuses an action that a Coordinator has queued, the error has the HTTP status 400.
[[nodiscard]] AdminStatus RunAdminCommand(const std::string& addresses, const Credentials& key,
                                          int wait_s, const std::vector<std::string>& words);

}  // namespace lockstep
