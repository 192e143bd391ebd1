// record_runs SEEDS: writes one random spot run and one random perpetual run per seed to standard
// output, in the format of recorded_step.h. Fails if the engine differs from its model.
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <iostream>
#include <memory>
#include <span>
#include <string>
#include <vector>

#include "base/status.h"
#include "engine/matching_engine.h"
#include "testing/arm64/recorded_step.h"
#include "testing/differential/contract_generator.h"
#include "testing/differential/custody_generator.h"
#include "testing/differential/generator.h"
#include "testing/differential/random_run.h"
#include "testing/differential/request_numbers.h"
#include "testing/model/model_engine.h"
#include "testing/support/machine.h"

namespace lockstep::testing {
namespace {

using Kind = RecordedStep::Kind;

constexpr std::size_t kStepsPerRun = 25'000;

void Write(RecordedStep step, std::span<const std::byte> bytes) {
  step.bytes = static_cast<std::uint32_t>(bytes.size());
  std::cout.write(reinterpret_cast<const char*>(&step), sizeof(step));
  std::cout.write(reinterpret_cast<const char*>(bytes.data()), std::ssize(bytes));
}

// Wraps the engine and records all of its input.
class RecordingMachine final : public Machine {
 public:
  explicit RecordingMachine(const EngineLimits& limits) : engine_(limits) {
    Write({.kind = Kind::kBegin}, std::as_bytes(std::span(&limits, 1)));
  }

  std::vector<Message> Apply(std::int64_t position, std::int64_t timestamp_ns,
                             std::span<const std::byte> entry) override {
    Write({.kind = Kind::kEntry, .position = position, .timestamp_ns = timestamp_ns}, entry);
    return engine_.Apply(position, timestamp_ns, entry);
  }
  std::vector<Message> Query(std::span<const std::byte> query) override {
    Write({.kind = Kind::kQuery}, query);
    return engine_.Query(query);
  }
  [[nodiscard]] Status Audit() override { return engine_.Audit(); }
  Result<std::vector<Message>> Reload() override {
    Write({.kind = Kind::kReload}, {});
    return engine_.Reload();
  }

 private:
  EngineMachine engine_;
};

bool Record(const std::string& market, RandomRun plan) {
  const std::string name = market + " " + std::to_string(plan.seed);
  plan.steps = kStepsPerRun;
  plan.observe = [](const std::vector<Message>& /*events*/) {};
  const auto found = RunRandomly(
      plan, [](const EngineLimits& limits) { return std::make_unique<RecordingMachine>(limits); });
  if (found) {
    std::cerr << name << ": the engine differs from its model: " << found->mismatch.why << '\n';
    return false;
  }
  Write({.kind = Kind::kEnd}, std::as_bytes(std::span(name)));
  return true;
}

bool RecordSpot(std::uint64_t seed) {
  Generator generator(seed);
  RequestNumbers numbers(seed);
  RandomRun plan;
  plan.seed = seed;
  plan.run = {generator.limits(), generator.Opening()};
  plan.next = [&](const model::ModelEngine& model) {
    return numbers.Change(generator.Next(model));
  };
  return Record("spot", plan);
}

bool RecordPerpetuals(std::uint64_t seed) {
  ContractGenerator generator(seed);
  RandomRun plan;
  plan.seed = seed;
  plan.run = {generator.limits(), generator.Opening()};
  plan.next = [&](const model::ModelEngine& model) { return generator.Next(model); };
  return Record("perpetuals", plan);
}

bool RecordCustody(std::uint64_t seed) {
  Generator market(seed);
  CustodyGenerator custody(seed,
                           [&](const model::ModelEngine& model) { return market.Next(model); });
  RandomRun plan;
  plan.seed = seed;
  plan.run = {market.limits(), market.Opening()};
  plan.next = [&](const model::ModelEngine& model) { return custody.Next(model); };
  return Record("custody", plan);
}

}  // namespace
}  // namespace lockstep::testing

int main(int count, char** arguments) {
  const std::uint64_t seeds = count == 2 ? std::strtoull(arguments[1], nullptr, 10) : 0;
  if (seeds == 0) {
    std::cerr << "usage: record_runs SEEDS >FILE\n";
    return 2;
  }
  for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
    if (!lockstep::testing::RecordSpot(seed) || !lockstep::testing::RecordPerpetuals(seed) ||
        !lockstep::testing::RecordCustody(seed)) {
      return 1;
    }
  }
  return std::cout.flush() ? 0 : 1;
}
