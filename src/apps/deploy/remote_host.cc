#include "apps/deploy/remote_host.h"

#include <fmt/format.h>

#include "apps/deploy/host_system.h"
#include "base/os/shell_command.h"

namespace lockstep::setup {
namespace {

Result<std::string> RunOnHost(const RemoteHost& host, const std::string& input,
                              const std::string& script) {
  // A script that wrote to a lost connection would die, perhaps between a node's stop and its start.
  // So it prints only at its end, and the script of a repeated command waits for it.
  const std::string whole = fmt::format(
      R"(output=$(flock /run/lockstep-apply.lock sh -c {} 2>&1); code=$?; printf '%s\n' "$output"; exit $code)",
      ShellWord(script));
  auto output = RunShell(
      fmt::format("{}{} {} {}", input, host.ssh, ShellWord("root@" + host.name), ShellWord(whole)));
  return output ? output
                : Error(output.error().code(), host.name + ": " + output.error().message());
}

}  // namespace

Result<std::string> RemoteHost::Run(const std::string& script) const {
  return RunOnHost(*this, "", script);
}

Status RemoteHost::Install(const std::string& directory, const std::string& options) const {
  const auto output = RunOnHost(
      *this, "tar -c -C " + ShellWord(directory) + " . | ",
      R"(command -v lockstep >/dev/null || { echo "install the package first"; exit 2; }; )"
      R"(bundle=$(mktemp -d) && trap 'rm -r "$bundle"' EXIT && tar -x -m --no-same-owner -C "$bundle" && )"
      R"(lockstep cluster install "$bundle" )" +
          options);
  return output ? Status::Ok() : output.error();
}

}  // namespace lockstep::setup
