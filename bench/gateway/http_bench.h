// `lockstep bench http`: requests per second through the HTTP port. Can also run just the server,
// for external load generators.
#pragma once

namespace CLI {
class App;
}  // namespace CLI

namespace lockstep {

void AddHttpBench(CLI::App& bench, int& exit_code);

}  // namespace lockstep
