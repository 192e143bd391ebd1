// Sends one node of a cluster a command that an operator's key signs, and prints the answer.
#pragma once

#include <string>
#include <string_view>

#include "client/rest/rest_request.h"
#include "node/cluster/cluster_survey.h"

namespace lockstep {

// Returns the exit code: 1: the node refused or did not answer; 2: there is no key. Reports both on
// stderr.
[[nodiscard]] int ActOnNode(const ClusterArguments& arguments, const std::string& address,
                            std::string_view path, RestParameters parameters);

}  // namespace lockstep
