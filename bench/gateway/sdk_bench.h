// `lockstep bench sdk`: the round-trip time that the SDK adds over a bare socket.
#pragma once

namespace CLI {
class App;
}

namespace lockstep {

void AddSdkBench(CLI::App& bench, int& exit_code);

}  // namespace lockstep
