// Runs commands on a host as root, through ssh.
//
// Errors: kIoError with the host's name and the command's output.
#pragma once

#include <string>

#include "base/status.h"

namespace lockstep::setup {

struct RemoteHost {
  std::string ssh;  // a shell command, which takes the destination and a script
  std::string name;

  [[nodiscard]] Result<std::string> Run(const std::string& script) const;
  // Sends the bundle in `directory`, and runs `lockstep cluster install` with `options`. No copy of
  // the bundle stays on the host.
  [[nodiscard]] Status Install(const std::string& directory, const std::string& options) const;
};

}  // namespace lockstep::setup
