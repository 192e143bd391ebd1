#include "testing/support/run_lockstep.h"

#include <sys/wait.h>

#include <array>
#include <cstddef>
#include <cstdio>
#include <string>
#include <vector>

#include "testing/support/directories.h"

namespace lockstep::testing_system {

std::string Executable() { return testing_support::BuildDirectory() + "/lockstep"; }

Finished RunLockstep(const std::vector<std::string>& arguments, const std::string& input) {
  return RunProgram(Executable(), arguments, input);
}

Finished RunProgram(const std::string& program, const std::vector<std::string>& arguments,
                    const std::string& input) {
  std::string command = "printf %s '" + input + "' | '" + program + "'";
  for (const std::string& argument : arguments) {
    command += " '" + argument + "'";
  }
  Finished finished;
  FILE* pipe = popen((command + " 2>&1").c_str(), "r");
  if (pipe == nullptr) {
    return finished;
  }
  std::array<char, 4'096> buffer{};
  while (const std::size_t count = std::fread(buffer.data(), 1, buffer.size(), pipe)) {
    finished.output.append(buffer.data(), count);
  }
  const int status = pclose(pipe);
  finished.exit_code = WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status);
  return finished;
}

}  // namespace lockstep::testing_system
