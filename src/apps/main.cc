#include "apps/common/command_line.h"
#include "apps/common/subcommands.h"

int main(int argc, char** argv) {
  return lockstep::RunCommandLine(argc, argv, [argc, argv](CLI::App& root, int& exit_code) {
    lockstep::AddAdminCommand(root, exit_code);
    lockstep::AddAuthCommand(root, exit_code);
    lockstep::AddBenchForwarding(root, {argv + 1, argv + argc});
    lockstep::AddCapacityCommand(root, exit_code);
    lockstep::AddClusterCommand(root, exit_code);
    lockstep::AddCoordinatorCommand(root, exit_code);
    lockstep::AddDemoCommand(root, exit_code);
    lockstep::AddDoctorCommand(root, exit_code);
    lockstep::AddEdgeCommand(root, exit_code);
    lockstep::AddEventsCommand(root, exit_code);
    lockstep::AddExchangeCommand(root, exit_code);
    lockstep::AddFeederCommand(root, exit_code);
    lockstep::AddNodeCommand(root, exit_code);
    lockstep::AddBotsCommand(root, exit_code);
    lockstep::AddInspectCommand(root, exit_code);
    lockstep::AddReplayCommand(root, exit_code);
    lockstep::AddTopCommand(root, exit_code);
    lockstep::AddTraceCommand(root, exit_code);
  });
}
