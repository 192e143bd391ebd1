// `lockstep bench contracts`: what a new price costs a perpetual contract with many holdings, and how
// long the entries are in a crash that liquidates half of them.
#pragma once

namespace CLI {
class App;
}  // namespace CLI

namespace lockstep {

void AddContractBench(CLI::App& bench, int& exit_code);

}  // namespace lockstep
