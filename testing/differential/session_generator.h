// Mixes the steps of durable sessions (docs/reference/matching.md §21) into another generator's
// run, and sends many of that run's orders and queries through sessions. It also gives replacements
// new client order ids, changes the writer of the log, and lets weeks pass.
//
// Determinism: the same seed and the same responses give the same steps.
#pragma once

#include <cstdint>
#include <functional>

#include "protocol/sessions.h"
#include "testing/differential/generator.h"
#include "testing/differential/run.h"
#include "testing/model/model_engine.h"
#include "testing/model/session_state.h"

namespace lockstep::testing {

class SessionGenerator {
 public:
  using Market = std::function<Step(const model::ModelEngine&)>;

  SessionGenerator(std::uint64_t seed, Market market);

  // Returns the next step. `model` must have applied the previous steps.
  [[nodiscard]] Step Next(const model::ModelEngine& model);

 private:
  Step FromMarket(const model::ModelEngine& model);
  // Lets a binary connection with cancel on disconnect send the command, or end instead.
  void MaybeGuard(Step& step);
  void MaybeAddClientId(Message& command);
  // One of a run of OPENs that fills all places of a role.
  Message CrowdOpen();
  Message RandomOpen(const model::SessionState& state);
  Message RandomStep(const model::SessionState& state);
  // Usually with the right connection and number.
  Message StepOf(const model::DurableSession& session, sbe::SessionStepKind::Value kind,
                 const Message& payload = {});
  // Adds a random note and header.
  Message Finish(std::uint64_t account, SessionStep step);
  std::uint64_t Below(std::uint64_t bound) { return random_.Next() % bound; }

  Random random_;
  Market market_;
  const std::uint64_t names_;
  int crowd_left_ = 0;
  std::uint8_t crowd_options_ = 0;
  std::uint64_t account_ = 1;  // the sender of the market's last command
  std::uint8_t writer_ = 0;
  std::int64_t now_ns_ = 0;
  std::int64_t skipped_ns_ = 0;  // added to the market's time
};

}  // namespace lockstep::testing
