// The commands that list the demo's perpetual and feed its index.
#pragma once

#include <string>

#include "apps/demo/launch/demo_processes.h"
#include "base/status.h"

namespace lockstep {

// `lockstep admin` with the key in `keys_directory`, followed by `words`.
[[nodiscard]] DemoCommand DemoAdminCommand(const std::string& http_address,
                                           const std::string& keys_directory,
                                           const DemoCommand& words);

// `placement`: further options of `symbol create`.
[[nodiscard]] Status ListDemoPerpetual(DemoProcesses& processes, const std::string& http_address,
                                       const std::string& keys_directory,
                                       const DemoCommand& placement = {});

// All three feeds read the exchange's own BTCUSDT book. In production, each reads another venue.
[[nodiscard]] DemoCommand DemoFeederCommand(const std::string& http_address,
                                            const std::string& keys_directory);

}  // namespace lockstep
