// A run: steps that two machines execute side by side until their events differ.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "engine/matching_engine.h"
#include "testing/support/machine.h"

namespace lockstep::testing {

enum class StepKind : std::uint8_t {
  kCommand,  // in its own log entry
  kJoined,   // added to the previous entry, if the previous step is a command too
  kQuery,
  kReload,  // audit and snapshot; `message` is empty
};

struct Step {
  StepKind kind = StepKind::kCommand;
  std::int64_t timestamp_ns = 0;
  Message message;
  // `serial`: this step's number in the original run. `names_order_of`: the step that created the
  // order that this step refers to by id; 0: none. They keep a command tied to its order when
  // shrinking drops earlier steps and the ids shift.
  std::uint64_t serial = 0;
  std::uint64_t names_order_of = 0;
  // Bits 0, 1 and 2 change the boot id, node and ingress epoch of the entry that this step begins.
  std::uint8_t writer = 0;
};

struct Run {
  EngineLimits limits;
  std::vector<Step> steps;
};

struct Mismatch {
  std::size_t step = 0;  // the last executed step
  std::string why;
  std::vector<Message> left;
  std::vector<Message> right;
};

// Executes steps on both machines and compares their events.
class SideBySide {
 public:
  SideBySide(Machine& left, Machine& right) : left_(left), right_(right) {}

  // Executes one entry, one query or one reload. Returns the difference, or nullopt if the machines
  // agree. Writes the left machine's events to `response`, unless it is null.
  [[nodiscard]] std::optional<Mismatch> Execute(std::span<const Step> steps,
                                                std::vector<Message>* response = nullptr);

 private:
  Machine& left_;
  Machine& right_;
  std::int64_t position_ = 0;
};

// Tracks which step created which order, from the execution reports.
class OrderNames {
 public:
  // Records the orders that `steps` created. `response`: the events that they caused.
  void Learn(std::span<const Step> steps, const std::vector<Message>& response);
  // The step that created the order that the message refers to by id; 0: none, or unknown.
  [[nodiscard]] std::uint64_t CreatorOf(const Message& message) const;
  // Writes the current id of the order from `names_order_of` into the step's message.
  void Rename(Step& step) const;

 private:
  using Order = std::pair<std::uint32_t, std::uint64_t>;  // symbol, order id
  std::map<Order, std::uint64_t> step_of_;
  std::map<std::uint64_t, Order> order_of_;
};

// The number of steps, starting at `first`, that execute together.
[[nodiscard]] std::size_t GroupLength(std::span<const Step> steps, std::size_t first);

// Executes a whole run on two new machines. Updates the order ids in the run's messages.
[[nodiscard]] std::optional<Mismatch> Replay(Run& run, const MachineFactory& left,
                                             const MachineFactory& right);

// Returns a smaller run on which the machines still differ. Drops the steps after the difference,
// then ever smaller groups of steps, down to single steps. Uses at most `max_replays` replays.
[[nodiscard]] Run Shrink(const Run& run, const MachineFactory& left, const MachineFactory& right,
                         std::size_t max_replays);

// Formats the run as a scenario (testing/scenarios), with both responses to its last step.
[[nodiscard]] std::string Describe(const Run& run, const Mismatch& mismatch);

}  // namespace lockstep::testing
