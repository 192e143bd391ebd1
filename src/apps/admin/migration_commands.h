// `lockstep admin symbol move` and `cluster drain`: begin moves at a Coordinator and wait until they
// are over.
#pragma once

#include <functional>
#include <string>

namespace lockstep {

struct MoveCalls {
  std::string coordinator;  // address:port
  bool is_quiet = false;    // prints no progress
  // Asks the Coordinator to begin a move. Returns an exit code.
  std::function<int(const std::string& symbol, const std::string& to)> begin;
};

// Both return an exit code.
[[nodiscard]] int MoveSymbol(const MoveCalls& calls, const std::string& symbol,
                             const std::string& to);
// All markets of `cluster`, one after the other. Ends with the first that does not move.
[[nodiscard]] int DrainCluster(const MoveCalls& calls, const std::string& cluster,
                               const std::string& to);

}  // namespace lockstep
