// `lockstep bench`, with one subcommand per benchmark.
#pragma once

namespace CLI {
class App;
}  // namespace CLI

namespace lockstep {

void AddBenchCommand(CLI::App& root, int& exit_code);

}  // namespace lockstep
