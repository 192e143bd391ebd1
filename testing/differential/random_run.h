// Runs one seed: feeds generated steps to a model and another machine until their events differ.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "testing/differential/run.h"
#include "testing/model/model_engine.h"

namespace lockstep::testing {

inline constexpr std::size_t kMaxReplays = 3'000;

struct RandomRun {
  std::uint64_t seed = 0;
  Run run;                // starts with the opening steps
  std::size_t steps = 0;  // total
  std::function<Step(const model::ModelEngine&)> next;
  std::function<void(const std::vector<Message>&)> observe;  // gets the matching events
  bool audits_each_entry = false;
};

struct Found {
  Run run;
  Mismatch mismatch;
};

// The left machine is a model, because the generator reads its state. Prints the last steps if an
// assertion in the engine aborts the process.
[[nodiscard]] std::optional<Found> RunRandomly(const RandomRun& plan, const MachineFactory& right);

// Shrinks the failing run and formats it as a scenario.
[[nodiscard]] std::string Counterexample(const Found& found, const MachineFactory& right);

[[nodiscard]] std::uint64_t FromEnvironment(const char* name, std::uint64_t otherwise);

}  // namespace lockstep::testing
