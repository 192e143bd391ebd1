// What `lockstep` and `lockstep-tools` have in common: --version, --ca, and the handling of errors.
#pragma once

#include <functional>

namespace CLI {
class App;
}  // namespace CLI

namespace lockstep {

// Runs the subcommand that the arguments name, and returns the exit code of the process.
// `add_subcommands` adds those of this executable, with the functions of subcommands.h.
int RunCommandLine(int argc, char** argv,
                   const std::function<void(CLI::App& root, int& exit_code)>& add_subcommands);

}  // namespace lockstep
