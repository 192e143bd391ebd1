// lockstep bench: forwards the whole command line to lockstep-tools, which contains the benchmarks.
#include <CLI/CLI.hpp>
#include <cstddef>
#include <string>
#include <vector>

#include "apps/common/command_error.h"
#include "apps/common/subcommands.h"
#include "apps/tools_program.h"
#include "base/exit_codes.h"

namespace lockstep {

void AddBenchForwarding(CLI::App& root, const std::vector<std::string>& arguments) {
  root.add_subcommand("bench", "Benchmark one component of Lockstep on this machine")
      ->preparse_callback([arguments](std::size_t) {
        PrintError("bench", ExecTools(arguments).message());
        throw CLI::RuntimeError(kExitFailed);
      });
}

}  // namespace lockstep
