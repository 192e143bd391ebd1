// Predicts which matches on a perpetual contract the accounts can bear, without changing the state:
// "Matches" in docs/reference/futures-rules.md.
#pragma once

#include <cstddef>
#include <cstdint>

#include "engine/book/records.h"
#include "engine/book/slots.h"
#include "engine/checks/book_probe.h"
#include "engine/config/engine_limits.h"
#include "engine/matching/perpetual_hooks.h"
#include "engine/matching/taker.h"
#include "engine/memory/arena.h"
#include "engine/perpetual/perpetual_state.h"
#include "engine/perpetual/risk/fill_trial.h"
#include "engine/perpetual/risk/trade_settlement.h"
#include "engine/state/account_profiles.h"
#include "engine/state/engine_state.h"
#include "engine/state/new_order.h"

namespace lockstep {

class MatchSimulator {
 public:
  static std::size_t ArenaBytes(const EngineLimits& engine_limits);
  // The arguments must outlive the simulator.
  MatchSimulator(Arena& arena, const EngineState& engine, const PerpetualState& state);

  // Set while a forced order trades. Such an order pays no fee, and its own equity is not checked.
  void set_taker_forced(bool is_forced) { is_taker_forced_ = is_forced; }

  // `taker`: kNoAccount for a hypothetical order.
  [[nodiscard]] FeeRates RatesFor(const Order& maker, AccountSlot taker) const;
  // Finds the side that cannot bear the next match.
  [[nodiscard, gnu::noinline, gnu::flatten]] PerpetualHooks::Bankrupt CheckMatch(
      const Taker& taker, OrderSlot maker_slot, std::int64_t lots) const;
  // What the order would trade now, excluding makers that would expire for lack of equity. The
  // request's price is its limit. With `tries_taker`, it stops at a match that it cannot afford.
  [[nodiscard, gnu::noinline]] Executable DryRun(AccountSlot account, SymbolSlot symbol,
                                                 const OrderRequest& request, bool tries_taker,
                                                 std::uint64_t max_fills);
  // What a new order with a price would trade now. Requires kRulesOfEquity.
  [[nodiscard]] Executable Probe(OrderSlot slot);
  // The impact price of one side of the book; 0 if that side is too thin.
  [[nodiscard]] std::int64_t ImpactOf(SymbolSlot slot, std::uint8_t side);

 private:
  [[nodiscard]] FillTrial NewTrial(AccountSlot account, SymbolSlot symbol) const {
    return {state_.risk, account, symbol, engine_.accounts[account].is_restricted};
  }
  struct TriedMatch {
    FillTrial::Fill maker;
    FillTrial::Fill taker;
  };
  // What a dry run has done to an account. It is not replicated state.
  struct Trial {
    std::uint64_t number;  // of the dry run
    FillTrial copy;
  };

  [[nodiscard]] TriedMatch MatchWith(OrderSlot maker_slot, const FuturesParty& taker,
                                     std::int64_t lots) const;
  [[nodiscard]] FillTrial& TrialOf(const Order& order);
  // Whether an earlier match of the dry run would have cancelled this order.
  [[nodiscard]] bool IsCancelled(OrderSlot slot, const FillTrial& trial) const;

  const EngineState& engine_;
  const PerpetualState& state_;
  Trial* trials_;  // by pair
  std::uint64_t last_trial_ = 0;
  bool is_taker_forced_ = false;
};

}  // namespace lockstep
