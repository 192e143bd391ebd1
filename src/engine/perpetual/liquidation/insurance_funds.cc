#include "engine/perpetual/liquidation/insurance_funds.h"

#include <algorithm>
#include <cstdlib>

#include "engine/perpetual/liquidation/haircuts.h"
#include "engine/perpetual/liquidation/liquidation.h"
#include "engine/perpetual/risk/held_gains.h"
#include "engine/perpetual/risk/margin.h"
#include "engine/perpetual/risk/trade_settlement.h"

namespace lockstep {
namespace {

constexpr std::int64_t kFundLeverage = 5;
// A fund that can cross the spread holds lots only while the book is thin, so it may hold more.
constexpr std::int64_t kFundLeverageWithCredit = 10;
// Position values are rounded, so each takeover can cost an insurance fund one unit beyond its
// loss. ADL recovers at most this much on top of the loss, so that no trader pays for an earlier
// debt.
constexpr std::int64_t kMaxRoundingUnits = 100;

UnsettledGain GainOfFund(const FuturesState& state, std::uint32_t contract) {
  return UnsettledGainOf(
      state, {.account = FuturesState::FundOf(contract), .contract = contract, .is_short = false});
}

// The new debt that the fund's loss since the settled mark has caused. Traders have gained that much.
std::int64_t UncoveredLossOf(const FuturesState& state, std::uint32_t contract) {
  return std::min(-EquityOfFund(state, contract) - state.Contract(contract).old_debt,
                  -GainOfFund(state, contract).recent);
}

std::int64_t DeficitOf(const FuturesState& state, std::uint32_t contract) {
  const Position& position = state.PositionAt(state.PositionOfFund(contract));
  const FuturesContract& market = state.Contract(contract);
  std::int64_t deficit = -EquityOfFund(state, contract);
  if (state.Has(Safeguard::kAdlPrice)) {
    std::int64_t loss = -std::max(UnrealisedPnl(market, position), GainOf(market, position));
    if (state.safeguards().TracksGains()) {  // haircuts may have covered some of it
      loss = std::min(loss, std::max<std::int64_t>(0, -GainOfFund(state, contract).recent));
    }
    deficit = std::max(std::min(deficit, loss),
                       std::min(deficit - market.old_debt, loss + kMaxRoundingUnits));
  }
  return std::max<std::int64_t>(0, deficit);
}

// The equity that may back the fund's position. Unrealised profit that covers a debt must be
// realised: deleveraging cannot recover it once it is lost.
std::int64_t CushionOf(const FuturesState& state, std::uint32_t contract) {
  return state.Has(Safeguard::kAdlPrice) && DebtOfFund(state, contract) != 0
             ? 0
             : std::max<std::int64_t>(0, EquityOfFund(state, contract));
}

// An accomplice could collect any discount beyond the fund's profit and the fees of its lots.
std::int64_t LimitOfFund(const FuturesState& state, std::uint32_t contract) {
  const Position& position = state.PositionAt(state.PositionOfFund(contract));
  const FuturesContract& market = state.Contract(contract);
  if (!state.Has(Safeguard::kFundLimit)) {
    return BandLimit(market, position.lots < 0, kForcedBandPpm);
  }
  const std::int64_t spare =
      std::min(std::max<std::int64_t>(0, UnrealisedPnl(market, position)) +
                   state.ContractAccountOf(state.PositionOfFund(contract)).fee_credit,
               EquityOfFund(state, contract));
  return ForcedLimit(market, position.lots, std::max<std::int64_t>(0, spare));
}

Deleveraged DeleverageDeficit(FuturesState& state, FuturesHost& host, std::uint32_t contract,
                              AdlLimit limit) {
  const std::int64_t lots = std::abs(state.PositionAt(state.PositionOfFund(contract)).lots);
  const std::int64_t deficit = lots == 0 ? 0 : DeficitOf(state, contract);
  return deficit == 0 ? Deleveraged{} : Deleverage(state, host, contract, lots, deficit, limit);
}

}  // namespace

std::int64_t EquityOfFund(const FuturesState& state, std::uint32_t contract) {
  const MarginGroup fund{
      .account = FuturesState::FundOf(contract), .contract = 0, .side = PositionSide::kBoth};
  return HealthOf(state, fund).equity;
}

std::int64_t DebtOfFund(const FuturesState& state, std::uint32_t contract) {
  const std::int64_t profit =
      UnrealisedPnl(state.Contract(contract), state.PositionAt(state.PositionOfFund(contract)));
  return std::max<std::int64_t>(0,
                                std::max<std::int64_t>(0, profit) - EquityOfFund(state, contract));
}

std::int64_t HeldGainOfFund(const FuturesState& state, std::uint32_t contract) {
  const UnsettledGain gain = GainOfFund(state, contract);
  return state.Has(Safeguard::kHeldGains) ? std::max<std::int64_t>({0, gain.recent, gain.total()})
                                          : 0;
}

std::int64_t ExcessOfFund(const FuturesState& state, std::uint32_t contract) {
  const FuturesContract& market = state.Contract(contract);
  const std::int64_t lots = std::abs(state.PositionAt(state.PositionOfFund(contract)).lots);
  const Int128 leverage =
      state.Has(Safeguard::kFeeCredit) ? kFundLeverageWithCredit : kFundLeverage;
  const Int128 max_lots =
      leverage * CushionOf(state, contract) * market.spec.LotsPerUnit() / market.mark;
  return ToAmount(std::max<Int128>(0, lots - max_lots));
}

std::int64_t SurplusOfFund(const FuturesState& state, std::uint32_t contract) {
  const FuturesContract& market = state.Contract(contract);
  if (market.is_stale && market.long_lots != 0) {
    return 0;
  }
  const std::int64_t lots = std::abs(state.PositionAt(state.PositionOfFund(contract)).lots);
  const Int128 reserve = DivideUp(market.spec.Value(lots, market.mark), kFundLeverage) +
                         market.spec.Maintenance(market.spec.Value(market.long_lots, market.mark));
  const std::int64_t realised =
      std::min(state.Account(FuturesState::FundOf(contract)).wallet, EquityOfFund(state, contract));
  return ToAmount(std::max<Int128>(0, realised - reserve - HeldGainOfFund(state, contract)));
}

// Each remedy is less fair than the one before, and runs only if that one has nothing more to take.
Deleveraged RecoverDeficit(FuturesState& state, FuturesHost& host, std::uint32_t contract) {
  if (state.Contract(contract).is_stale) {
    return {};
  }
  const AdlLimit limit = state.Has(Safeguard::kAdlGains) ? AdlLimit::kGain : AdlLimit::kEquity;
  Deleveraged done = DeleverageDeficit(state, host, contract, limit);
  const auto due = [&] { return done.needs_checks ? 0 : UncoveredLossOf(state, contract); };
  for (const Carried carried : {Carried::kCounts, Carried::kIgnored}) {
    if (state.Has(Safeguard::kHaircuts) && due() > 0) {
      done.visited += kMaxHaircuts;
      done.needs_checks = TakeHaircuts(state, host, contract, due(), carried);
    }
  }
  if (limit == AdlLimit::kGain && due() > 0) {
    const Deleveraged rest = DeleverageDeficit(state, host, contract, AdlLimit::kEquity);
    done.lots += rest.lots;
    done.visited += rest.visited;
    done.needs_checks = rest.needs_checks;
  }
  return done;
}

FundStep RunFund(FuturesState& state, FuturesHost& host, std::uint32_t contract) {
  const Position& position = state.PositionAt(state.PositionOfFund(contract));
  const FuturesContract& market = state.Contract(contract);
  if (position.lots == 0 || market.is_stale) {
    return {.filled = 0, .notional = 0, .deleveraged = 0, .kept = std::abs(position.lots)};
  }
  // A partial sale may leave enough equity for a worse price on the rest.
  FundStep step{};
  for (bool repeats = true; repeats;) {
    const ForcedOrder order{.account = FuturesState::FundOf(contract),
                            .contract = contract,
                            .side = PositionSide::kBoth,
                            .is_buy = position.lots < 0,
                            .lots = std::abs(position.lots),
                            .limit_ticks = LimitOfFund(state, contract)};
    ForcedTrades trades(state, order, false);
    host.Trade(order, trades);
    step.filled += trades.lots();
    step.notional += trades.notional();
    repeats = state.Has(Safeguard::kFeeCredit) && trades.lots() != 0 && position.lots != 0 &&
              !host.IsBusy();
  }

  if (const std::int64_t excess = ExcessOfFund(state, contract); excess != 0 && !host.IsBusy()) {
    const AdlLimit limit =
        state.Has(Safeguard::kEarlyTrades) ? AdlLimit::kEarlyTrade : AdlLimit::kEquity;
    step.deleveraged =
        Deleverage(state, host, contract, excess, DeficitOf(state, contract), limit).lots;
  }
  step.kept = std::abs(position.lots);
  return step;
}

}  // namespace lockstep
