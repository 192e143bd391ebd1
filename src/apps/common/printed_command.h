// Builds `lockstep cluster` command lines that an operator can paste into a shell.
#pragma once

#include <string>
#include <string_view>

#include "base/os/shell_command.h"  // IWYU pragma: export

namespace lockstep {

// `keys_file` is empty if the key comes from the environment. `words` must already be quoted.
[[nodiscard]] inline std::string ClusterCommand(std::string_view node, std::string_view keys_file,
                                                std::string_view words) {
  std::string command = ProgramCommand() + " cluster --node " + ShellWord(node);
  if (!keys_file.empty()) {
    command.append(" --keys ").append(ShellWord(keys_file));
  }
  return command.append(" ").append(words);
}

}  // namespace lockstep
