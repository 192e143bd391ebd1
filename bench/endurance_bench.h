// lockstep bench endurance: runs a three-node cluster on this machine at full speed, and kills the
// leader (SIGKILL) every minute. Shows that memory stays flat, and proves that each command
// executed exactly once.
#pragma once

namespace CLI {
class App;
}

namespace lockstep {

void AddEnduranceBench(CLI::App& bench, int& exit_code);

}  // namespace lockstep
