// `lockstep bench triggers`: what untriggered conditional orders cost each trade, and how long the
// engine takes to run those that do trigger.
#pragma once

namespace CLI {
class App;
}  // namespace CLI

namespace lockstep {

void AddTriggerBench(CLI::App& bench, int& exit_code);

}  // namespace lockstep
