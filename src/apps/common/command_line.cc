#include "apps/common/command_line.h"

#include <CLI/CLI.hpp>
#include <cstdio>
#include <cstdlib>
#include <string>
#include <string_view>
#include <vector>

#include "apps/common/command_error.h"
#include "apps/common/program_commit.h"
#include "base/exit_codes.h"
#include "base/logging.h"
#include "base/program_version.h"
#include "net/tls/trust.h"

namespace lockstep {
namespace {

std::string VersionLine() {
  const std::string commit = kProgramCommit;
  return std::string("lockstep ") + kProgramVersion +
         (commit.empty() ? ", built without git" : ", commit " + commit);
}

// An environment variable, because a server's child processes must use the same format.
bool ChooseLogFormat() {
  const char* const variable = std::getenv("LOCKSTEP_LOG_FORMAT");
  const std::string_view format = variable == nullptr ? "" : variable;
  SetLogFormat(format == "json" ? LogFormat::kJson : LogFormat::kText);
  return format.empty() || format == "text" || format == "json";
}

}  // namespace

int RunCommandLine(int argc, char** argv,
                   const std::function<void(CLI::App& root, int& exit_code)>& add_subcommands) {
  if (!ChooseLogFormat()) {
    return FailCommand("lockstep", "LOCKSTEP_LOG_FORMAT must be text or json", kExitBadInput);
  }
  int exit_code = 0;
  CLI::App root("Lockstep: an exchange that matches in lockstep", "lockstep");
  root.require_subcommand(1);
  root.set_version_flag("--version", VersionLine());
  std::string trusted;
  root.add_option("--ca", trusted,
                  "PEM file with the only certificate authorities to trust for https:// addresses; "
                  "default: SSL_CERT_FILE or the system trust store")
      ->check([](const std::string& file) { return TrustOnly(file).message(); });
  add_subcommands(root, exit_code);
  try {
    root.parse(argc, argv);
  } catch (const CLI::RequiredError& error) {
    // The parser reports a misspelt subcommand as a missing one, so name the unknown word.
    const std::vector<std::string> unknown = root.remaining(true);
    if (unknown.empty()) {
      root.exit(error);
    } else {
      std::fprintf(stderr,
                   "lockstep: unknown argument '%s'\nRun with --help for more information.\n",
                   unknown.front().c_str());
    }
    return kExitBadInput;
  } catch (const CLI::RuntimeError& error) {
    return error.get_exit_code();
  } catch (const CLI::ParseError& error) {
    const int code = root.exit(error);
    return code == 0 ? 0 : kExitBadInput;
  }
  return exit_code;
}

}  // namespace lockstep
