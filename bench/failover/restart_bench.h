// `lockstep bench restart`: how long an exchange is unavailable after kill -9 under load.
#pragma once

namespace CLI {
class App;
}  // namespace CLI

namespace lockstep {

void AddRestartBench(CLI::App& bench, int& exit_code);

}  // namespace lockstep
