// The checks of `lockstep doctor`: whether a machine and a cluster are ready for production. They
// reuse the functions that a process runs at startup.
//
// Threads: one.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "node/cluster/cluster_survey.h"
#include "node/config/exchange_config.h"

namespace lockstep {

enum class CheckOutcome : std::uint8_t {
  kGood,
  kAdvice,  // works, but could be better
  kFault,   // the process cannot start, or the market is at risk
};

struct MachineCheck {
  CheckOutcome outcome = CheckOutcome::kGood;
  std::string subject;  // one or two words
  std::string text;     // what was found, and what to change
};

// Checks the machine for an exchange or node that is not running yet; a running one would occupy
// its ports. Temporarily writes 16 MiB to the disk of the data directory.
[[nodiscard]] std::vector<MachineCheck> CheckMachine(const ExchangeConfig& config);

// `nodes` are all members of a cluster. `runs` says whether the cluster should be running; if not,
// an unreachable node is not a fault.
[[nodiscard]] std::vector<MachineCheck> CheckCluster(const std::vector<SurveyedNode>& nodes,
                                                     bool runs);

}  // namespace lockstep
