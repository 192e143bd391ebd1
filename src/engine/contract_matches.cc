// Which matches in a perpetual contract are made: "A match" in docs/futures-rules.md.
#include <algorithm>
#include <cstdint>

#include "engine/contracts.h"
#include "engine/engine_core.h"
#include "engine/perpetual/fill_trial.h"

namespace lockstep {

// A forced order has its own limit.
MatchingEngine::Impl::Contracts::Ruined MatchingEngine::Impl::Contracts::TryMatch(
    const TriedMatch& match, FillTrial& of_maker, FillTrial& of_taker) const {
  const Order& maker = engine_.book_.orders[match.maker];
  const FuturesContract& contract = state_.Contract(maker.symbol);
  const std::int64_t made = maker.side == kBuy ? match.lots : -match.lots;
  if (!of_maker.Bears(contract, orders_[match.maker].side, made, maker.price_ticks,
                      contract.terms.maker_ppm)) {
    return Ruined::kMaker;
  }
  return forced_ != nullptr || of_taker.Bears(contract, orders_[match.taker].side, -made,
                                              maker.price_ticks, contract.terms.taker_ppm)
             ? Ruined::kNobody
             : Ruined::kTaker;
}

MatchingEngine::Impl::Contracts::Ruined MatchingEngine::Impl::Contracts::CheckMatch(
    Taker& taker, std::uint32_t maker_slot, std::int64_t lots) {
  if (engine_.rules() < kRulesOfEquity) {
    return Ruined::kNobody;
  }
  const Order& maker = engine_.book_.orders[maker_slot];
  FillTrial of_maker(state_, maker.account, maker.symbol);
  FillTrial of_taker(state_, taker.account, maker.symbol);
  const Ruined ruined = TryMatch({.taker = taker.slot, .maker = maker_slot, .lots = lots}, of_maker,
                                 maker.account == taker.account ? of_maker : of_taker);
  if (ruined == Ruined::kMaker) {
    const CommandContext* const answered = engine_.events_.AnswerNobody();
    engine_.EndOrder(maker_slot, 0,
                     {.type = ExecType::EXPIRED,
                      .status = OrderStatus::EXPIRED,
                      .end_reason = EndReason::NO_EQUITY,
                      .ended = true});
    engine_.events_.AnswerAgain(answered);
  } else if (ruined == Ruined::kTaker) {
    engine_.ExpireTaker(taker, EndReason::NO_EQUITY);
  }
  return ruined;
}

FillTrial& MatchingEngine::Impl::Contracts::TrialOf(const Order& order) {
  Trial& trial = trials_[order.account_symbol];
  if (trial.number != last_trial_) {
    trial = {.number = last_trial_, .copy = FillTrial(state_, order.account, order.symbol)};
  }
  return trial.copy;
}

// An account may have several orders on the way, and each trade changes what it can bear next.
bool MatchingEngine::Impl::Contracts::WouldBeFilled(std::uint32_t slot) {
  const Order& taker = engine_.book_.orders[slot];
  const bool buys = taker.side == kBuy;
  const BookHalf& half = engine_.symbols_[taker.symbol].Side(buys ? kSell : kBuy);
  std::int64_t left = taker.leaves_lots;
  ++last_trial_;
  const auto is_within_limit = [&](std::int64_t price_ticks) {
    return buys ? price_ticks <= taker.price_ticks : price_ticks >= taker.price_ticks;
  };
  for (LevelAt at = half.best; at.slot != 0 && is_within_limit(at.price_ticks);
       at = engine_.book_.NextWorse(half, at)) {
    for (std::uint32_t met = engine_.book_.Level(at.slot).first; met != 0;
         met = engine_.book_.orders[met].next) {
      const Order& maker = engine_.book_.orders[met];
      FillTrial& of_maker = TrialOf(maker);
      if (orders_[met].is_reducing &&
          maker.leaves_lots > of_maker.Reducible(orders_[met].side, !buys)) {
        continue;  // an earlier trade has cancelled it
      }
      if (taker.self_trade_prevention != 0 && engine_.IsOwn(met, taker.account)) {
        if (taker.self_trade_prevention != kExpireMaker) {
          return false;
        }
        continue;
      }
      const std::int64_t lots = std::min(left, maker.leaves_lots);
      const Ruined ruined =
          TryMatch({.taker = slot, .maker = met, .lots = lots}, of_maker, TrialOf(taker));
      left -= ruined == Ruined::kNobody ? lots : 0;
      if (ruined == Ruined::kTaker || left == 0) {
        return left == 0;
      }
    }
  }
  return false;
}

}  // namespace lockstep
