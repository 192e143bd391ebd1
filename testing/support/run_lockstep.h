// Runs the executable of this build.
#pragma once

#include <string>
#include <vector>

namespace lockstep::testing_system {

// build/<preset>/lockstep of the build that contains this test.
[[nodiscard]] std::string Executable();

struct Finished {
  int exit_code = -1;  // 128 + the signal number, if a signal killed the process
  std::string output;  // standard output and error
};
// Runs the executable with these arguments until it exits. `input` is its standard input.
[[nodiscard]] Finished RunLockstep(const std::vector<std::string>& arguments,
                                   const std::string& input = {});
// Like RunLockstep, for any other executable.
[[nodiscard]] Finished RunProgram(const std::string& program,
                                  const std::vector<std::string>& arguments,
                                  const std::string& input = {});

}  // namespace lockstep::testing_system
