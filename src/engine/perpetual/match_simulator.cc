#include "engine/perpetual/match_simulator.h"

#include <algorithm>

#include "base/power_of_ten.h"

namespace lockstep {

std::size_t MatchSimulator::ArenaBytes(const EngineLimits& engine_limits) {
  return Arena::BytesFor<Trial>(engine_limits.max_account_symbols + 1);
}

MatchSimulator::MatchSimulator(Arena& arena, const EngineState& engine, const PerpetualState& state)
    : engine_(engine),
      state_(state),
      trials_(arena.Array<Trial>(engine.engine_limits().max_account_symbols + 1)) {}

FeeRates MatchSimulator::RatesFor(const Order& maker, AccountSlot taker) const {
  const ContractSpec& spec = state_.risk.Contract(maker.symbol).spec;
  FeeRates rates{.maker_ppm = spec.maker_ppm, .taker_ppm = spec.taker_ppm};
  if (engine_.profiles.HasFees() && state_.risk.Has(Safeguard::kOwnFees)) [[unlikely]] {
    const auto rates_of = [this, usual = rates](std::uint32_t account) {
      const std::uint32_t today = engine_.clock.Today();
      return engine_.rules() >= kRulesOfFuturesFees
                 ? engine_.profiles.FuturesRatesOf(account, today, usual)
                 : engine_.profiles.RatesOf(account, today, usual);
    };
    rates = {.maker_ppm = rates_of(maker.account).maker_ppm,
             .taker_ppm = rates_of(taker).taker_ppm};
  }
  rates.taker_ppm = is_taker_forced_ ? 0 : rates.taker_ppm;
  return rates;
}

MatchSimulator::TriedMatch MatchSimulator::MatchWith(OrderSlot maker_slot,
                                                     const FuturesParty& taker,
                                                     std::int64_t lots) const {
  const Order& maker = engine_.orders[maker_slot];
  const std::int64_t maker_lots = maker.side == kBuy ? lots : -lots;
  const std::int64_t notional =
      state_.risk.Contract(maker.symbol).spec.Notional(lots, maker.price_ticks);
  const TradeFees fees =
      FeesOfTrade(state_.risk, notional, RatesFor(maker, AccountSlot{taker.account}));
  return {.maker = {state_.OrderAt(maker_slot).side, maker_lots, notional, fees.maker},
          .taker = {taker.side, -maker_lots, notional, fees.taker}};
}

// A forced order has its own price limit, so its equity is not checked.
PerpetualHooks::Bankrupt MatchSimulator::CheckMatch(const Taker& taker, OrderSlot maker_slot,
                                                    std::int64_t lots) const {
  using Bankrupt = PerpetualHooks::Bankrupt;
  if (engine_.rules() < kRulesOfEquity) {
    return Bankrupt::kNobody;
  }
  const Order& maker = engine_.orders[maker_slot];
  const FuturesContract& contract = state_.risk.Contract(maker.symbol);
  const TriedMatch match =
      MatchWith(maker_slot, {taker.account, state_.OrderAt(taker.slot).side}, lots);
  FillTrial trial = NewTrial(maker.account, maker.symbol);
  if (!trial.BookAndCheck(contract, match.maker)) {
    return Bankrupt::kMaker;
  }
  if (is_taker_forced_) {
    return Bankrupt::kNobody;
  }
  const bool can_afford =
      taker.account == maker.account
          ? trial.CanAfford(contract, match.taker)
          : NewTrial(taker.account, maker.symbol).BookAndCheck(contract, match.taker);
  return can_afford ? Bankrupt::kNobody : Bankrupt::kTaker;
}

// ---- dry runs ----

// An account may have several orders in the path, and each trade changes what it can bear next.
FillTrial& MatchSimulator::TrialOf(const Order& order) {
  Trial& trial = trials_[order.account_symbol];
  if (trial.number != last_trial_) {
    trial = {.number = last_trial_, .copy = NewTrial(order.account, order.symbol)};
  }
  return trial.copy;
}

bool MatchSimulator::IsCancelled(OrderSlot slot, const FillTrial& trial) const {
  const Order& maker = engine_.orders[slot];
  return state_.OrderAt(slot).is_reducing &&
         maker.leaves_lots > trial.Reducible(state_.OrderAt(slot).side, maker.side == kBuy);
}

Executable MatchSimulator::DryRun(AccountSlot account, SymbolSlot symbol,
                                  const OrderRequest& request, bool tries_taker,
                                  std::uint64_t max_fills) {
  const FuturesContract& contract = state_.risk.Contract(symbol);
  const bool buys = request.side == kBuy;
  const BookHalf& half = engine_.symbols[symbol].Side(buys ? kSell : kBuy);
  const auto is_within_limit = [&](std::int64_t price_ticks) {
    return request.price_ticks == 0 ||
           (buys ? price_ticks <= request.price_ticks : price_ticks >= request.price_ticks);
  };
  ++last_trial_;
  FillTrial of_taker = NewTrial(account, symbol);
  Executable found;
  std::int64_t left = request.quantity_lots;
  // Returns false if the order stops at this maker.
  const auto meet = [&](OrderSlot slot) {
    const Order& maker = engine_.orders[slot];
    FillTrial& of_maker = maker.account == account ? of_taker : TrialOf(maker);
    const std::int64_t lots = std::min(left, maker.leaves_lots);
    if (IsCancelled(slot, of_maker)) {
      return true;
    }
    found.is_cut = max_fills-- == 0;
    if (found.is_cut) {
      return false;
    }
    ++engine_.probed_orders;
    if (engine_.IsMarked(slot)) {
      return true;
    }
    if (request.self_trade_prevention != 0 && IsSelfTrade(engine_, slot, account)) {
      left -= request.self_trade_prevention == kDecrement ? lots : 0;
      return request.self_trade_prevention == kDecrement ||
             request.self_trade_prevention == kExpireMaker;
    }
    const TriedMatch match = MatchWith(slot, {account, PositionSideOf(request)}, lots);
    if (!of_maker.CanAfford(contract, match.maker)) {
      return true;
    }
    if (tries_taker && !of_taker.CanAfford(contract, match.taker)) {
      return false;
    }
    found.lots += lots;
    found.quote += match.taker.notional;
    left -= lots;
    if (!tries_taker) {
      if (found.quote > limits::kMaxAmount) {
        return false;  // the order is rejected, and booking it could overflow
      }
      of_taker.Book(contract, match.taker);
    }
    return true;
  };
  for (LevelAt at = half.best; at.slot != 0 && is_within_limit(at.price_ticks);
       at = engine_.orders.book().NextWorse(half, at)) {
    for (OrderSlot slot = engine_.orders.book().Level(at.slot).first; slot != 0;
         slot = engine_.orders[slot].next) {
      if (!meet(slot) || left == 0) {
        return found;
      }
    }
  }
  return found;
}

Executable MatchSimulator::Probe(OrderSlot slot) {
  const Order& taker = engine_.orders[slot];
  OrderRequest request = OrderRequest::From(taker);
  request.attributes.holding_side = static_cast<std::uint8_t>(state_.OrderAt(slot).side);
  return DryRun(taker.account, taker.symbol, request, true, engine_.MaxFills());
}

// Since rules 8, the first orders of the book count only if they could trade.
std::int64_t MatchSimulator::ImpactOf(SymbolSlot slot, std::uint8_t side) {
  constexpr std::uint32_t kMaxTried = 1'024;
  const Symbol& symbol = engine_.symbols[slot];
  const BookHalf& half = symbol.Side(side);
  // A reducing order needs no margin, so its price may be beyond any amount.
  const std::int64_t max_ticks =
      limits::kMaxAmount / PowerOfTen(kContractScale - symbol.record.price_scale);
  ImpactPrice impact(state_.Contract(slot).prices.impact_leverage(), symbol.record.price_scale,
                     symbol.record.quantity_scale);
  std::uint32_t tries = state_.risk.Has(Safeguard::kDryRun) ? kMaxTried : 0;
  ++last_trial_;
  for (LevelAt at = half.best; at.slot != 0; at = engine_.orders.book().NextWorse(half, at)) {
    const std::int64_t ticks = std::min(at.price_ticks, max_ticks);
    std::int64_t rest = engine_.orders.book().Level(at.slot).total_lots;
    for (OrderSlot met = engine_.orders.book().Level(at.slot).first; met != 0 && tries != 0;
         met = engine_.orders[met].next, --tries) {
      const Order& maker = engine_.orders[met];
      const std::int64_t lots = std::min(maker.leaves_lots, impact.LotsWanted(ticks));
      FillTrial& trial = TrialOf(maker);
      rest -= maker.leaves_lots;
      if (!IsCancelled(met, trial) &&
          trial.CanAfford(state_.risk.Contract(slot),
                          MatchWith(met, {0, PositionSide::kBoth}, lots).maker) &&
          impact.Add(ticks, lots)) {
        return impact.price();
      }
    }
    if (rest != 0 && impact.Add(ticks, rest)) {
      break;
    }
  }
  return impact.price();
}

}  // namespace lockstep
