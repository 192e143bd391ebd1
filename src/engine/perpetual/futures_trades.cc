#include "engine/perpetual/futures_trades.h"

#include <cstdint>

#include "base/int128.h"
#include "engine/perpetual/fill_booking.h"
#include "engine/perpetual/futures_funding.h"
#include "engine/perpetual/futures_host.h"
#include "engine/perpetual/futures_records.h"
#include "engine/perpetual/futures_state.h"
#include "engine/perpetual/futures_terms.h"
#include "engine/perpetual/rounding.h"

namespace lockstep {
namespace {

// The Books of fill_booking.h.
class HoldingInState {
 public:
  HoldingInState(FuturesState& state, std::uint32_t holding)
      : state_(state),
        stake_(state.StakeOf(holding)),
        one_(state.HoldingAt(holding)),
        holding_(holding) {}

  [[nodiscard]] std::int64_t lots() const { return one_.lots; }
  [[nodiscard]] std::int64_t cost() const { return one_.cost; }
  [[nodiscard]] std::int64_t isolated() const { return one_.isolated; }
  [[nodiscard]] std::int64_t wallet() const { return state_.Account(stake_.account).wallet; }
  [[nodiscard]] bool is_isolated() const { return stake_.is_isolated; }
  [[nodiscard]] std::int32_t leverage() const { return stake_.leverage; }

  void AddLots(std::int64_t lots, std::int64_t cost) { state_.AddLots(holding_, lots, cost); }
  void AddIsolated(std::int64_t amount) { state_.AddIsolated(holding_, amount); }
  void AddWallet(std::int64_t amount) { state_.AddWallet(stake_.account, amount); }

 private:
  FuturesState& state_;
  const Stake& stake_;
  const Holding& one_;
  std::uint32_t holding_;
};

// One side of a trade in the book.
struct PartySide {
  FuturesParty party;
  std::int64_t lots;
  std::int32_t fee_ppm;
  bool keeps_margin;
};

FillResult BookParty(FuturesState& state, std::uint32_t contract, std::int64_t notional,
                     const PartySide& side) {
  return BookFill(state, {.account = side.party.account,
                          .contract = contract,
                          .side = side.party.side,
                          .lots = side.lots,
                          .notional = notional,
                          .fee = ContractFee(notional, side.fee_ppm),
                          .keeps_margin = side.keeps_margin});
}

}  // namespace

FillResult BookFill(FuturesState& state, const HoldingFill& fill) {
  const std::uint32_t stake_slot = state.OpenStake(fill.account, fill.contract);
  const std::uint32_t holding = 2 * stake_slot + (fill.side == HoldingSide::kShort ? 1 : 0);
  const std::int64_t funding = SettleFunding(state, holding);
  HoldingInState books(state, holding);
  Holding& one = state.HoldingAt(holding);
  const std::int64_t realised = one.lots == 0 ? 0 : one.realised;
  const std::int64_t profit = BookAmounts(books, {.lots = fill.lots,
                                                  .notional = fill.notional,
                                                  .fee = fill.fee,
                                                  .keeps_margin = fill.keeps_margin});
  state.AddFees(fill.fee);
  if (state.counts_realised()) {
    one.realised = ToAmount(Int128{realised} + profit);
  }
  return {.profit = profit, .fee = fill.fee, .funding = funding};
}

TradeResult BookTrade(FuturesState& state, const FuturesTrade& trade) {
  const FuturesTerms& terms = state.Contract(trade.contract).terms;
  const std::int64_t notional = terms.Notional(trade.lots, trade.price_ticks);
  const std::int64_t taken = trade.is_taker_buying ? trade.lots : -trade.lots;
  const FillResult maker =
      BookParty(state, trade.contract, notional, {trade.maker, -taken, terms.maker_ppm, false});
  const FillResult taker =
      BookParty(state, trade.contract, notional, {trade.taker, taken, terms.taker_ppm, false});
  return {.maker = maker, .taker = taker};
}

TradeResult ForcedTrades::Book(const FuturesParty& maker, std::int64_t lots,
                               std::int64_t price_ticks) {
  const FuturesTerms& terms = state_.Contract(order_.contract).terms;
  const std::int64_t notional = terms.Notional(lots, price_ticks);
  const std::int64_t taken = order_.is_buy ? lots : -lots;
  lots_ += lots;
  notional_ += notional;
  const FillResult made =
      BookParty(state_, order_.contract, notional, {maker, -taken, terms.maker_ppm, false});
  const FillResult forced = BookParty(state_, order_.contract, notional,
                                      {{order_.account, order_.side}, taken, 0, keeps_margin_});
  return {.maker = made, .taker = forced};
}

}  // namespace lockstep
