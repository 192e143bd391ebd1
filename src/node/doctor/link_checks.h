// The checks of `lockstep doctor` for the traffic between members
// (docs/operate/network.md#wireguard). They only give advice, because a network may be protected in
// ways that a node cannot see. A cluster on one machine gets no checks.
#pragma once

#include <vector>

#include "node/cluster/cluster_survey.h"
#include "node/config/exchange_config.h"
#include "node/doctor/machine_checks.h"

namespace lockstep {

// Checks the settings and this machine's routes.
[[nodiscard]] std::vector<MachineCheck> CheckMemberLinks(const ExchangeConfig& config);

// Checks what each running node found when it started.
[[nodiscard]] std::vector<MachineCheck> CheckMemberLinks(const std::vector<SurveyedNode>& nodes);

}  // namespace lockstep
