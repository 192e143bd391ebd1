// Random commands, weighted to exercise every rule of docs/reference/futures-rules.md often: few
// accounts with high leverage, thin books, price gaps, feed outages and a fast clock.
//
// Reads a model's state to find existing orders and positions.
// Determinism: the same seed and the same responses give the same steps.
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
  // The seed determines pool sizes, scales, contract specs and volatility.
  explicit ContractGenerator(std::uint64_t seed, Numbers numbers = Numbers::kSmall);

  [[nodiscard]] const EngineLimits& limits() const { return limits_; }
  // The initial rules number: 6, 7 or 8. Newer rules are activated during the run.
  [[nodiscard]] std::uint32_t first_rules() const { return first_rules_; }
  // Creates assets, contracts and accounts.
  [[nodiscard]] std::vector<Step> Opening();
  // Returns the next step. `model` must have applied the previous steps.
  [[nodiscard]] Step Next(const model::ModelEngine& model);

 private:
  struct Market {
    std::uint32_t id;
    std::uint8_t price_scale;
    std::uint8_t quantity_scale;
    std::int64_t price;  // the feeds' price, in 1e-8
    int tilt_ppm;        // offset of order prices from `price`
    std::int64_t min_price;
    std::int64_t max_price;

    [[nodiscard]] std::int64_t Tick() const;
  };

  Market RandomMarket(std::uint32_t id);
  // Advances time and prices, and queues the feeds' updates.
  void PassTime();
  Message AnyCommand(const model::ModelEngine& model);
  Message RandomOrder(const model::ModelEngine& model);
  void AddTrigger(const Market& market, NewOrder& order);
  // Returns a stop loss for the order, and plans a take profit and the order itself.
  Message AttachExits(const Market& market, NewOrder order);
  std::uint8_t RandomPeg();
  Message ChangeOrder(const model::ModelEngine& model);
  Message ChangeSettings(const model::ModelEngine& model);
  Message AdminCommand();
  Message InvalidCommand();
  Message RandomQuery();
  SetContract RandomSpec(const Market& market);
  SymbolRules RandomRules();
  std::int64_t RandomPrice(const Market& market);
  std::uint64_t RandomAccount();
  Origin RandomOrigin();

  Random random_;
  Numbers numbers_;
  EngineLimits limits_;
  std::vector<Market> markets_;
  std::deque<Step> planned_;
  std::int64_t now_ns_;
  std::int64_t accounts_;
  int jump_rate_;   // price jumps per 1,000 time steps
  int silent_ = 0;  // remaining time steps of a feed outage
  std::uint32_t first_rules_;
  std::uint64_t last_number_ = 0;
};

}  // namespace lockstep::testing
