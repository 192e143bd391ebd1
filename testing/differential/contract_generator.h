// Random commands, weighted so that every rule of docs/futures-rules.md is met often: few accounts with
// high leverage, thin books, prices that jump, feeds that stop, and hours that pass quickly.
//
// Reads a model's state to find existing orders and holdings.
// Determinism: the same seed and the same answers give the same steps.
#pragma once

#include <cstdint>
#include <deque>
#include <vector>

#include "testing/differential/generator.h"
#include "testing/differential/run.h"
#include "testing/model/model_engine.h"
#include "testing/support/commands.h"

namespace lockstep::testing {

class ContractGenerator {
 public:
  // The seed decides pool sizes, scales, terms, and how wild the prices are.
  explicit ContractGenerator(std::uint64_t seed);

  [[nodiscard]] const EngineLimits& limits() const { return limits_; }
  // The rules with which the log begins: 6, 7 or 8. It gets newer ones later.
  [[nodiscard]] std::uint32_t first_rules() const { return first_rules_; }
  // Creates assets, contracts and accounts.
  [[nodiscard]] std::vector<Step> Opening();
  // The next step. `model` must be in the state after all steps so far.
  [[nodiscard]] Step Next(const model::ModelEngine& model);

 private:
  struct Market {
    std::uint32_t id;
    std::uint8_t price_scale;
    std::uint8_t quantity_scale;
    std::int64_t price;  // that the feeds know, in 1e-8
    int tilt_ppm;        // how far from it the traders trade

    [[nodiscard]] std::int64_t Tick() const;
  };

  // Moves time and prices, and lets the feeds post.
  void PassTime();
  Message AnyCommand(const model::ModelEngine& model);
  Message RandomOrder(const model::ModelEngine& model);
  void AddTrigger(const Market& market, NewOrder& order);
  Message ChangeOrder(const model::ModelEngine& model);
  Message ChangeSettings(const model::ModelEngine& model);
  Message Administration();
  Message Mistake();
  Message RandomQuery();
  SetContract RandomTerms(const Market& market);
  SymbolRules RandomRules();
  std::int64_t RandomPrice(const Market& market);
  std::uint64_t RandomAccount();
  Origin RandomOrigin();

  Random random_;
  EngineLimits limits_;
  std::vector<Market> markets_;
  std::deque<Step> planned_;
  std::int64_t now_ns_;
  std::int64_t accounts_;
  int wildness_;    // how many of a thousand seconds bring a jump
  int silent_ = 0;  // for so many more times, most feeds do not post
  std::uint32_t first_rules_;
  std::uint64_t last_number_ = 0;
};

}  // namespace lockstep::testing
