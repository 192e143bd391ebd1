// `lockstep bench fix`: a durable FIX session, beside the binary port and a QuickFIX acceptor.
#pragma once

namespace CLI {
class App;
}  // namespace CLI

namespace lockstep {

void AddFixBench(CLI::App& bench, int& exit_code);

}  // namespace lockstep
