// One seed: a generator's steps go to a model and to another machine, until their answers differ.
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
  Run run;                // with the opening steps
  std::size_t steps = 0;  // in all
  std::function<Step(const model::ModelEngine&)> next;
  std::function<void(const std::vector<Message>&)> see;  // the events on which both agree
  bool audits_each_entry = false;
};

struct Found {
  Run run;
  Mismatch mismatch;
};

// The left machine is a model, because the generator reads its state. If an assertion of the engine
// ends the process, the last steps are printed.
[[nodiscard]] std::optional<Found> RunRandomly(const RandomRun& plan, const MachineFactory& right);

// The difference as a scenario with as few steps as can be found.
[[nodiscard]] std::string Counterexample(const Found& found, const MachineFactory& right);

[[nodiscard]] std::uint64_t FromEnvironment(const char* name, std::uint64_t otherwise);

}  // namespace lockstep::testing
