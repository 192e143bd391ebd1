// Which matches in a perpetual contract are made, and dry runs that foresee them: "A match" in
// docs/futures-rules.md.
#include <algorithm>
#include <cstdint>

#include "base/power_of_ten.h"
#include "engine/engine_core.h"
#include "engine/perpetual/pricing/funding_rate.h"
#include "engine/perpetual/risk/fill_trial.h"
#include "engine/perpetual/risk/trade_settlement.h"
#include "engine/perpetual/perpetual_markets.h"

namespace lockstep {

FeeRates MatchingEngine::Impl::Contracts::RatesOf(const Order& maker, std::uint32_t taker) const {
  const ContractSpec& terms = state_.Contract(maker.symbol).terms;
  FeeRates rates{.maker_ppm = terms.maker_ppm, .taker_ppm = terms.taker_ppm};
  if (engine_.terms_.HasFees() && state_.Has(Safeguard::kOwnFees)) [[unlikely]] {
    const FeeRates usual = rates;
    rates = {.maker_ppm = engine_.terms_.RatesOf(maker.account, engine_.Today(), usual).maker_ppm,
             .taker_ppm = engine_.terms_.RatesOf(taker, engine_.Today(), usual).taker_ppm};
  }
  rates.taker_ppm = forced_ != nullptr ? 0 : rates.taker_ppm;
  return rates;
}

MatchingEngine::Impl::Contracts::TriedMatch MatchingEngine::Impl::Contracts::MatchWith(
    std::uint32_t maker_slot, const FuturesParty& taker, std::int64_t lots) const {
  const Order& maker = engine_.book_.orders[maker_slot];
  const std::int64_t made = maker.side == kBuy ? lots : -lots;
  const std::int64_t notional =
      state_.Contract(maker.symbol).terms.Notional(lots, maker.price_ticks);
  const TradeFees fees = FeesOfTrade(state_, notional, RatesOf(maker, taker.account));
  return {.maker = {orders_[maker_slot].side, made, notional, fees.maker},
          .taker = {taker.side, -made, notional, fees.taker}};
}

// A forced order has its own limit, and is not tried.
MatchingEngine::Impl::Contracts::Bankrupt MatchingEngine::Impl::Contracts::CheckMatch(
    Taker& taker, std::uint32_t maker_slot, std::int64_t lots) {
  if (engine_.rules() < kRulesOfEquity) {
    return Bankrupt::kNobody;
  }
  const Order& maker = engine_.book_.orders[maker_slot];
  const FuturesContract& contract = state_.Contract(maker.symbol);
  const TriedMatch match = MatchWith(maker_slot, {taker.account, orders_[taker.slot].side}, lots);
  FillTrial trial(state_, maker.account, maker.symbol);
  if (!trial.Bears(contract, match.maker)) {
    const CommandContext* const answered = engine_.events_.AnswerNobody();
    engine_.EndOrder(maker_slot, 0,
                     {.type = ExecType::EXPIRED,
                      .status = OrderStatus::EXPIRED,
                      .end_reason = EndReason::NO_EQUITY,
                      .ended = true});
    engine_.events_.AnswerAgain(answered);
    return Bankrupt::kMaker;
  }
  if (forced_ != nullptr) {
    return Bankrupt::kNobody;
  }
  if (taker.account != maker.account) {
    trial = FillTrial(state_, taker.account, maker.symbol);
  }
  if (!trial.Bears(contract, match.taker)) {
    engine_.ExpireTaker(taker, EndReason::NO_EQUITY);
    return Bankrupt::kTaker;
  }
  return Bankrupt::kNobody;
}

// ---- dry runs ----

// An account may have several orders on the way, and each trade changes what it can bear next.
FillTrial& MatchingEngine::Impl::Contracts::TrialOf(const Order& order) const {
  Trial& trial = trials_[order.account_symbol];
  if (trial.number != last_trial_) {
    trial = {.number = last_trial_, .copy = FillTrial(state_, order.account, order.symbol)};
  }
  return trial.copy;
}

bool MatchingEngine::Impl::Contracts::IsCancelled(std::uint32_t slot,
                                                  const FillTrial& trial) const {
  const Order& maker = engine_.book_.orders[slot];
  return orders_[slot].is_reducing &&
         maker.leaves_lots > trial.Reducible(orders_[slot].side, maker.side == kBuy);
}

Executable MatchingEngine::Impl::Contracts::DryRun(std::uint32_t account, std::uint32_t symbol,
                                                   const OrderRequest& request,
                                                   bool tries_taker) const {
  const FuturesContract& contract = state_.Contract(symbol);
  const bool buys = request.side == kBuy;
  const BookHalf& half = engine_.symbols_[symbol].Side(buys ? kSell : kBuy);
  const auto is_within_limit = [&](std::int64_t price_ticks) {
    return request.price_ticks == 0 ||
           (buys ? price_ticks <= request.price_ticks : price_ticks >= request.price_ticks);
  };
  ++last_trial_;
  FillTrial of_taker(state_, account, symbol);
  Executable found;
  std::int64_t left = request.quantity_lots;
  // False: nothing more is executed.
  const auto meet = [&](std::uint32_t slot) {
    const Order& maker = engine_.book_.orders[slot];
    FillTrial& of_maker = maker.account == account ? of_taker : TrialOf(maker);
    const std::int64_t lots = std::min(left, maker.leaves_lots);
    if (IsCancelled(slot, of_maker)) {
      return true;
    }
    if (request.self_trade_prevention != 0 && engine_.IsOwn(slot, account)) {
      left -= request.self_trade_prevention == kDecrement ? lots : 0;
      return request.self_trade_prevention == kDecrement ||
             request.self_trade_prevention == kExpireMaker;
    }
    const TriedMatch match = MatchWith(slot, {account, request.holding_side}, lots);
    if (!of_maker.Bears(contract, match.maker)) {
      return true;
    }
    if (tries_taker && !of_taker.Bears(contract, match.taker)) {
      return false;
    }
    found.lots += lots;
    found.quote += match.taker.notional;
    left -= lots;
    if (!tries_taker) {
      if (found.quote > limits::kMaxAmount) {
        return false;  // the order is refused, and booking it could overflow
      }
      of_taker.Book(match.taker);
    }
    return true;
  };
  for (LevelAt at = half.best; at.slot != 0 && is_within_limit(at.price_ticks);
       at = engine_.book_.NextWorse(half, at)) {
    for (std::uint32_t slot = engine_.book_.Level(at.slot).first; slot != 0;
         slot = engine_.book_.orders[slot].next) {
      if (!meet(slot) || left == 0) {
        return found;
      }
    }
  }
  return found;
}

bool MatchingEngine::Impl::Contracts::WouldBeFilled(std::uint32_t slot) const {
  const Order& taker = engine_.book_.orders[slot];
  OrderRequest request = RequestOf(taker);
  request.holding_side = orders_[slot].side;
  return DryRun(taker.account, taker.symbol, request, true).lots == taker.leaves_lots;
}

// Since rules 8, the first orders count only if they could trade.
std::int64_t MatchingEngine::Impl::Contracts::ImpactOf(std::uint32_t slot,
                                                       std::uint8_t side) const {
  constexpr std::uint32_t kMaxTried = 1'024;
  const Symbol& symbol = engine_.symbols_[slot];
  const BookHalf& half = symbol.Side(side);
  // A reducing order needs no margin, so its price may be beyond any amount.
  const std::int64_t max_ticks =
      limits::kMaxAmount / PowerOfTen(kContractScale - symbol.record.price_scale);
  ImpactPrice impact(contracts_[slot].prices.impact_leverage(), symbol.record.price_scale,
                     symbol.record.quantity_scale);
  std::uint32_t tries = state_.Has(Safeguard::kDryRun) ? kMaxTried : 0;
  ++last_trial_;
  for (LevelAt at = half.best; at.slot != 0; at = engine_.book_.NextWorse(half, at)) {
    const std::int64_t ticks = std::min(at.price_ticks, max_ticks);
    std::int64_t rest = engine_.book_.Level(at.slot).total_lots;
    for (std::uint32_t met = engine_.book_.Level(at.slot).first; met != 0 && tries != 0;
         met = engine_.book_.orders[met].next, --tries) {
      const Order& maker = engine_.book_.orders[met];
      const std::int64_t lots = std::min(maker.leaves_lots, impact.LotsWanted(ticks));
      FillTrial& trial = TrialOf(maker);
      rest -= maker.leaves_lots;
      if (!IsCancelled(met, trial) &&
          trial.Bears(state_.Contract(slot), MatchWith(met, {0, HoldingSide::kBoth}, lots).maker) &&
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
