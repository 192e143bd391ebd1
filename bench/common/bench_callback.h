// Runs a benchmark when its subcommand is selected. On error, prints it to stderr and sets the exit
// code to 1.
#pragma once

#include <CLI/CLI.hpp>
#include <cstdio>
#include <functional>
#include <utility>

#include "base/status.h"

namespace lockstep {

inline void SetBenchCallback(CLI::App& command, int& exit_code, std::function<Status()> measure) {
  command.callback([&command, &exit_code, measure = std::move(measure)] {
    if (Status status = measure(); !status.ok()) {
      std::fprintf(stderr, "bench %s: %s\n", command.get_name().c_str(), status.message().c_str());
      exit_code = 1;
    }
  });
}

}  // namespace lockstep
