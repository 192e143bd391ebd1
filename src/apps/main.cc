#include <CLI/CLI.hpp>
#include <cstdio>
#include <string>
#include <vector>

#include "apps/program_commit.h"
#include "apps/subcommands.h"
#include "base/program_version.h"
#include "net/trust.h"

namespace {

std::string VersionLine() {
  const std::string commit = lockstep::kProgramCommit;
  return std::string("lockstep ") + lockstep::kProgramVersion +
         (commit.empty() ? ", built without git" : ", commit " + commit);
}

}  // namespace

int main(int argc, char** argv) {
  int exit_code = 0;
  CLI::App root("Lockstep: an exchange that matches in lockstep", "lockstep");
  root.require_subcommand(1);
  root.set_version_flag("--version", VersionLine());
  std::string trusted;
  root.add_option("--ca", trusted,
                  "File of the only certificate authorities (PEM) to trust at https:// addresses; "
                  "default: SSL_CERT_FILE or the system's")
      ->check([](const std::string& file) { return lockstep::TrustOnly(file).message(); });
  lockstep::AddAdminCommand(root, exit_code);
  lockstep::AddAuthCommand(root, exit_code);
#ifndef LOCKSTEP_WITHOUT_BENCH
  lockstep::AddBenchCommand(root, exit_code);
  lockstep::AddCapacityCommand(root, exit_code);
#endif
  lockstep::AddClusterCommand(root, exit_code);
  lockstep::AddCoordinatorCommand(root, exit_code);
  lockstep::AddDoctorCommand(root, exit_code);
  lockstep::AddEdgeCommand(root, exit_code);
  lockstep::AddExchangeCommand(root, exit_code);
  lockstep::AddFeederCommand(root, exit_code);
  lockstep::AddNodeCommand(root, exit_code);
  lockstep::AddBotsCommand(root, exit_code);
  lockstep::AddInspectCommand(root, exit_code);
  lockstep::AddReplayCommand(root, exit_code);
  lockstep::AddTopCommand(root, exit_code);
  lockstep::AddTraceCommand(root, exit_code);
  try {
    root.parse(argc, argv);
  } catch (const CLI::RequiredError& error) {
    // The parser reports a misspelt subcommand as a missing one, so name the unknown word.
    const std::vector<std::string> unknown = root.remaining(true);
    if (unknown.empty()) {
      root.exit(error);
    } else {
      std::fprintf(stderr, "lockstep: unknown word '%s'\nRun with --help for more information.\n",
                   unknown.front().c_str());
    }
    return 2;
  } catch (const CLI::ParseError& error) {
    const int code = root.exit(error);
    return code == 0 ? 0 : 2;
  }
  return exit_code;
}
