// `lockstep bench sbe`: order round trips through the binary gateway of a real exchange process,
// compared with an echo server that logs to the same directory during the same run.
#pragma once

namespace CLI {
class App;
}  // namespace CLI

namespace lockstep {

void AddSbeBench(CLI::App& bench, int& exit_code);

}  // namespace lockstep
