// Whether a machine and a cluster are ready for their market, for `lockstep doctor`. What a process
// itself checks at its start is checked here by the same functions.
//
// Threads: one caller.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "node/cluster/cluster_survey.h"
#include "node/config/exchange_config.h"

namespace lockstep {

enum class CheckOutcome : std::uint8_t {
  kGood,
  kAdvice,  // it works, but not as well as it could
  kFault,   // the process does not start, or the market is in danger
};

struct MachineCheck {
  CheckOutcome outcome = CheckOutcome::kGood;
  std::string subject;  // one or two words
  std::string text;     // what was found, and what to change
};

// For an exchange or a node with these settings that does not run yet: a running one has its ports
// in use. Writes 16 MiB to the disk of the data directory and removes them again.
[[nodiscard]] std::vector<MachineCheck> CheckMachine(const ExchangeConfig& config);

// `nodes`: all members of a cluster. `runs`: whether it is expected to; otherwise a node that does
// not answer is no fault.
[[nodiscard]] std::vector<MachineCheck> CheckCluster(const std::vector<SeenNode>& nodes, bool runs);

}  // namespace lockstep
