// lockstep-tools: the benchmarks, and the measurement behind `lockstep capacity`.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <cstdio>
#include <memory>
#include <string>

#include "apps/capacity/machine_figures.h"
#include "apps/common/command_line.h"
#include "base/exit_codes.h"
#include "bench/bench_command.h"
#include "bench/capacity_probe.h"

namespace lockstep {
namespace {

int PrintMachineFigures(const std::string& directory) {
  std::fputs("measuring this machine for less than a minute:", stderr);
  const auto figures =
      MeasureMachine(directory, [](const char* step) { std::fprintf(stderr, " %s…", step); });
  std::fputs("\n", stderr);
  if (!figures) {
    std::fprintf(stderr, "measure: %s\n", figures.error().message().c_str());
    return kExitFailed;
  }
  fmt::print("{}\n", ToJson(*figures));
  return 0;
}

void AddMeasureCommand(CLI::App& root, int& exit_code) {
  auto directory = std::make_shared<std::string>();
  CLI::App& measure = *root.add_subcommand(
      "measure", "Print this machine's figures as JSON, for `lockstep capacity --figures`");
  measure.add_option("--dir", *directory, "Directory on the disk that will hold the log")
      ->required();
  measure.callback([directory, &exit_code] { exit_code = PrintMachineFigures(*directory); });
}

}  // namespace
}  // namespace lockstep

int main(int argc, char** argv) {
  return lockstep::RunCommandLine(argc, argv, [](CLI::App& root, int& exit_code) {
    lockstep::AddBenchCommand(root, exit_code);
    lockstep::AddMeasureCommand(root, exit_code);
  });
}
