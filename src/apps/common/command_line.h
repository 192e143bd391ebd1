// What `lockstep` and `lockstep-tools` share: --version, --ca and error handling.
#pragma once

#include <functional>

namespace CLI {
class App;
}  // namespace CLI

namespace lockstep {

// Runs the subcommand that the arguments name, and returns the process's exit code.
// `add_subcommands` registers this executable's subcommands; see subcommands.h.
int RunCommandLine(int argc, char** argv,
                   const std::function<void(CLI::App& root, int& exit_code)>& add_subcommands);

}  // namespace lockstep
