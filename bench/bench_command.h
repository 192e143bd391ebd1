// `lockstep bench`, with a subcommand for each measurement.
#pragma once

namespace CLI {
class App;
}  // namespace CLI

namespace lockstep {

void AddBenchCommand(CLI::App& root, int& exit_code);

}  // namespace lockstep
