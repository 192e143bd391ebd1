// A run: steps that two machines execute side by side until their answers differ.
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
  kCommand,  // a log entry of its own
  kJoined,   // one more command in the previous entry, if the previous step is a command too
  kQuery,
  kReload,  // audit and snapshot; `message` is empty
};

struct Step {
  StepKind kind = StepKind::kCommand;
  std::int64_t timestamp_ns = 0;
  Message message;
  // `serial`: the number of this step in the original run. `names_order_of`: the step that created
  // the order which this one names by id; 0: none. With these, a command still names the same order
  // after earlier steps were dropped and ids have changed.
  std::uint64_t serial = 0;
  std::uint64_t names_order_of = 0;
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

// Executes steps on both machines and compares the answers.
class SideBySide {
 public:
  SideBySide(Machine& left, Machine& right) : left_(left), right_(right) {}

  // Executes steps that belong together: one entry, one query or one reload. Returns the
  // difference; nothing: both machines agree. Writes the left machine's events to `answer`, unless
  // it is null.
  [[nodiscard]] std::optional<Mismatch> Put(std::span<const Step> steps,
                                            std::vector<Message>* response = nullptr);

 private:
  Machine& left_;
  Machine& right_;
  std::int64_t position_ = 0;
};

// Which step created which order, learnt from the answers.
class OrderNames {
 public:
  // Remembers the orders that `steps` created; `answer`: the events that they caused.
  void Learn(std::span<const Step> steps, const std::vector<Message>& response);
  // The step that created the order which the message names by id; 0: none, or unknown.
  [[nodiscard]] std::uint64_t MakerOf(const Message& message) const;
  // Writes the present id of the order of `names_order_of` into the step's message.
  void Rename(Step& step) const;

 private:
  using Order = std::pair<std::uint32_t, std::uint64_t>;  // symbol, order id
  std::map<Order, std::uint64_t> step_of_;
  std::map<std::uint64_t, Order> order_of_;
};

// How many steps from `first` on belong together.
[[nodiscard]] std::size_t GroupLength(std::span<const Step> steps, std::size_t first);

// Executes a whole run on two new machines. Changes the run's messages so that they contain the
// present ids of their orders.
[[nodiscard]] std::optional<Mismatch> Replay(Run& run, const MachineFactory& left,
                                             const MachineFactory& right);

// Returns a smaller run on which the machines still differ. Drops the steps after the difference,
// then smaller and smaller groups of steps, down to single ones, while any difference remains. Runs
// at most `max_replays` replays.
[[nodiscard]] Run Shrink(const Run& run, const MachineFactory& left, const MachineFactory& right,
                         std::size_t max_replays);

// The run in the text form of testing/scenarios, with both answers to its last step.
[[nodiscard]] std::string Describe(const Run& run, const Mismatch& mismatch);

}  // namespace lockstep::testing
