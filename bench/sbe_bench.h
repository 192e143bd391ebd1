// `lockstep bench sbe`: order round trips through the binary gateway of a real exchange process,
// including fsync, compared with a bare fdatasync in the same directory during the same run.
#pragma once

namespace CLI {
class App;
}  // namespace CLI

namespace lockstep {

void AddSbeBench(CLI::App& bench, int& exit_code);

}  // namespace lockstep
