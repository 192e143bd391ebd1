// The subcommands of `lockstep`. Each function adds one to `root`. The selected subcommand runs
// during parsing and stores its result in `exit_code` (0 done, 1 failed, 2 invalid input).
// Lifetime: `exit_code` outlives `root`.
#pragma once

#include <string>
#include <vector>

namespace CLI {
class App;
}  // namespace CLI

namespace lockstep {

void AddAdminCommand(CLI::App& root, int& exit_code);
void AddAuthCommand(CLI::App& root, int& exit_code);
void AddBotsCommand(CLI::App& root, int& exit_code);
void AddCapacityCommand(CLI::App& root, int& exit_code);
void AddClusterCommand(CLI::App& root, int& exit_code);
void AddCoordinatorCommand(CLI::App& root, int& exit_code);
void AddDemoCommand(CLI::App& root, int& exit_code);
void AddDoctorCommand(CLI::App& root, int& exit_code);
void AddEdgeCommand(CLI::App& root, int& exit_code);
void AddEventsCommand(CLI::App& root, int& exit_code);
void AddExchangeCommand(CLI::App& root, int& exit_code);
void AddFeederCommand(CLI::App& root, int& exit_code);
void AddNodeCommand(CLI::App& root, int& exit_code);
void AddInspectCommand(CLI::App& root, int& exit_code);
void AddReplayCommand(CLI::App& root, int& exit_code);
void AddTopCommand(CLI::App& root, int& exit_code);
void AddTraceCommand(CLI::App& root, int& exit_code);

// `arguments`: the whole command line without the program name.
void AddBenchForwarding(CLI::App& root, const std::vector<std::string>& arguments);

}  // namespace lockstep
