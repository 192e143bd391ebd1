// Random commands, weighted to exercise every rule of docs/reference/matching.md often: few prices,
// few accounts, small balances, repeated names and numbers, and occasional garbage.
//
// Reads a model's state to find existing orders.
// Determinism: the same seed and the same responses give the same steps.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "testing/differential/run.h"
#include "testing/model/model_engine.h"
#include "testing/support/commands.h"

namespace lockstep::testing {

class Random {
 public:
  explicit Random(std::uint64_t seed) : state_(seed) {}

  std::uint64_t Next();  // splitmix64
  // A number from `min` to `max`, inclusive.
  std::int64_t Between(std::int64_t min, std::int64_t max);
  // A number from `min` to `max`, with each order of magnitude equally likely. Requires min > 0.
  std::int64_t Magnitude(std::int64_t min, std::int64_t max);
  bool Chance(int percent) { return Between(0, 99) < percent; }
  template <class T>
  const T& Pick(const std::vector<T>& from) {
    return from[static_cast<std::size_t>(Between(0, static_cast<std::int64_t>(from.size()) - 1))];
  }

 private:
  std::uint64_t state_;
};

// Where a run draws its scales, ticks, steps and prices from.
enum class Numbers : std::uint8_t {
  kSmall,  // few digits, so that a counterexample is easy to read
  kAny,    // the whole legal range
};

class Generator {
 public:
  // The seed determines the run's pool sizes, scales and symbol rules.
  explicit Generator(std::uint64_t seed, Numbers numbers = Numbers::kSmall);

  [[nodiscard]] const EngineLimits& limits() const { return limits_; }
  // Creates assets, symbols and accounts, and funds the accounts.
  [[nodiscard]] std::vector<Step> Opening();
  // Returns the next step. `model` must have applied the previous steps.
  [[nodiscard]] Step Next(const model::ModelEngine& model);

 private:
  CreateSymbol RandomScales(int base_scale, int quote_scale);
  // Draws a tick, a step and a price with which orders of this symbol fit into 64 bits.
  void DrawMagnitudes(const CreateSymbol& symbol, int base_scale, int quote_scale);
  Message AnyCommand(const model::ModelEngine& model);
  Message Garbage(Message command);
  Message RandomFunds(bool withdraw);
  Message RandomTransfer(const model::ModelEngine& model);
  Message RandomQuery(const model::ModelEngine& model);
  Message AdminCommand(const model::ModelEngine& model);
  Message RandomPoolSizes(const Origin& origin);
  NewOrder RandomOrder(const model::ModelEngine& model);
  void AddTrigger(const model::ModelEngine& model, NewOrder& order);
  std::uint8_t RandomPeg();
  Message RandomList(const model::ModelEngine& model);
  Message RandomReprice(const model::ModelEngine& model);
  SymbolRules RandomRules();
  Origin RandomOrigin();
  std::string RandomClientId();
  std::uint64_t RandomAccount();
  std::uint32_t RandomSymbol();
  std::int64_t RandomPrice(const model::ModelEngine& model, std::uint32_t symbol);
  std::int64_t RandomQuantity();

  // The order that a command refers to: usually an open order, sometimes arbitrary values.
  struct Target {
    std::uint64_t account = 1;
    std::uint32_t symbol = 1;
    std::uint64_t order_id = 0;
    std::string client_order_id;
    std::int64_t price = 0;
    std::int64_t quantity = 0;
    std::int64_t leaves = 0;
    std::int64_t display = 0;
  };
  Target RandomTarget(const model::ModelEngine& model);
  // Falls back to the order's own price if the opposite side is empty.
  static std::int64_t BestOppositePrice(const model::ModelEngine& model, const Target& target);

  Random random_;
  EngineLimits limits_;
  std::int64_t now_ns_ = 1'000'000'000;
  Numbers numbers_;
  // Most prices are multiples of `tick_` near `middle_price_`, and most quantities a few `step_`.
  std::int64_t tick_ = 1;
  std::int64_t step_ = 1;
  std::int64_t middle_price_ = 100;
  std::int64_t step_cost_ = 100;  // about what one step costs at that price
  std::uint64_t next_number_ = 1;
  bool rich_ = false;
};

}  // namespace lockstep::testing
