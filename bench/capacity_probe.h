// Measures the figures that `lockstep capacity` needs, in under a minute. Runs an exchange with a
// synced log on free loopback ports, trades over both protocols, and reads its CPU time and
// metrics.
//
// Threads: one caller.
#pragma once

#include <functional>
#include <string>

#include "apps/capacity/machine_figures.h"
#include "base/status.h"

namespace lockstep {

// `directory` is on the disk that will hold the log; the probe removes what it writes there.
// `on_step` receives the name of each step. Passes on errors from the exchange and its clients.
[[nodiscard]] Result<MachineFigures> MeasureMachine(
    const std::string& directory, const std::function<void(const char* step)>& on_step);

}  // namespace lockstep
