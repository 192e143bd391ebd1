// lockstep cluster init, install, renew, open-market and smoke-test: docs/operate/production.md.
#pragma once

namespace CLI {
class App;
}  // namespace CLI

namespace lockstep {

// Like the functions in subcommands.h, but adds the subcommands to `cluster`.
void AddSetupCommands(CLI::App& cluster, int& exit_code);

}  // namespace lockstep
