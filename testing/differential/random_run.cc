#include "testing/differential/random_run.h"

#include <algorithm>
#include <csignal>
#include <cstdlib>
#include <iostream>
#include <memory>
#include <span>
#include <utility>

namespace lockstep::testing {
namespace {

constexpr std::size_t kStepsBetweenReloads = 500;

struct CurrentRun {
  std::uint64_t seed = 0;
  const Run* run = nullptr;
};
CurrentRun current_run;

void OnAbort(int) {
  std::cerr << "stopped in seed " << current_run.seed << " at step "
            << current_run.run->steps.size() << "; the last steps:\n";
  Run tail{current_run.run->limits, {}};
  const std::size_t count = std::min<std::size_t>(current_run.run->steps.size(), 12);
  tail.steps.assign(current_run.run->steps.end() - static_cast<std::ptrdiff_t>(count),
                    current_run.run->steps.end());
  std::cerr << Describe(tail, {});
}

std::optional<Mismatch> AuditBoth(Machine& left, Machine& right) {
  for (Machine* machine : {&left, &right}) {
    if (const Status audit = machine->Audit(); !audit.ok()) {
      Mismatch mismatch;
      mismatch.why = (machine == &left ? "left: " : "right: ") + audit.message();
      return mismatch;
    }
  }
  return std::nullopt;
}

std::optional<Mismatch> Extend(Run& run, const RandomRun& plan, const MachineFactory& right) {
  ModelMachine model(std::make_unique<model::ModelEngine>(run.limits));
  const auto other = right(run.limits);
  SideBySide both(model, *other);
  OrderNames names;
  const auto execute = [&](std::size_t first) -> std::optional<Mismatch> {
    std::vector<Message> events;
    const auto group = std::span(run.steps).subspan(first);
    for (std::size_t i = first; i < run.steps.size(); ++i) {
      run.steps[i].serial = i + 1;
      run.steps[i].names_order_of = names.CreatorOf(run.steps[i].message);
    }
    if (auto mismatch = both.Execute(group, &events)) {
      return mismatch;
    }
    plan.observe(events);
    if (group.front().kind != StepKind::kCommand) {
      return std::nullopt;
    }
    names.Learn(group, events);
    return plan.audits_each_entry ? AuditBoth(model, *other) : std::nullopt;
  };

  for (const Step& step : plan.run.steps) {
    run.steps.push_back(step);
    if (auto mismatch = execute(run.steps.size() - 1)) {
      return mismatch;
    }
  }
  Step next = plan.next(model.engine());
  while (run.steps.size() < plan.steps) {
    const std::size_t first = run.steps.size();
    if (next.kind == StepKind::kJoined) {
      next.kind = StepKind::kCommand;
    }
    do {
      run.steps.push_back(std::move(next));
      next = plan.next(model.engine());
    } while (run.steps[first].kind == StepKind::kCommand && next.kind == StepKind::kJoined &&
             run.steps.size() - first < 4);
    if (auto mismatch = execute(first)) {
      return mismatch;
    }
    if (run.steps.size() / kStepsBetweenReloads != first / kStepsBetweenReloads) {
      run.steps.push_back({StepKind::kReload, 0, {}});
      if (auto mismatch = execute(run.steps.size() - 1)) {
        return mismatch;
      }
    }
  }
  return std::nullopt;
}

}  // namespace

std::optional<Found> RunRandomly(const RandomRun& plan, const MachineFactory& right) {
  Run run{plan.run.limits, {}};
  current_run = {plan.seed, &run};
  std::signal(SIGABRT, OnAbort);
  std::optional<Mismatch> mismatch = Extend(run, plan, right);
  std::signal(SIGABRT, SIG_DFL);
  current_run = {};
  return mismatch ? std::optional(Found{std::move(run), std::move(*mismatch)}) : std::nullopt;
}

std::string Counterexample(const Found& found, const MachineFactory& right) {
  Run small = Shrink(found.run, MakeModelMachine, right,
                     FromEnvironment("LOCKSTEP_DIFFERENTIAL_REPLAYS", kMaxReplays));
  const auto mismatch = Replay(small, MakeModelMachine, right);
  return mismatch ? Describe(small, *mismatch) : Describe(found.run, found.mismatch);
}

std::uint64_t FromEnvironment(const char* name, std::uint64_t otherwise) {
  const char* value = std::getenv(name);
  return value == nullptr ? otherwise : std::strtoull(value, nullptr, 10);
}

}  // namespace lockstep::testing
