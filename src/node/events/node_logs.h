// The logs from which a node serves events.
#pragma once

#include <vector>

#include "node/config/exchange_config.h"
#include "node/events/stream/retained_log.h"
#include "sequencer/sequencer.h"
#include "sequencer/state_machine_driver.h"

namespace lockstep {

// The node's own log and, if the node was promoted, the log that it had as a standby. `driver` and
// `sequencer` must outlive the result.
[[nodiscard]] std::vector<RetainedLog> RetainedLogsOf(const ExchangeConfig& config,
                                                      const StateMachineDriver& driver,
                                                      const Sequencer& sequencer);

}  // namespace lockstep
