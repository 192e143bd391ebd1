// lockstep bench endurance: runs a three-node cluster on this machine at full speed, kills the
// leader (SIGKILL) every minute, and proves that each command executed exactly once. A restart frees
// a node's memory, so only a run with --no-kills shows whether memory stays level.
#pragma once

namespace CLI {
class App;
}

namespace lockstep {

void AddEnduranceBench(CLI::App& bench, int& exit_code);

}  // namespace lockstep
