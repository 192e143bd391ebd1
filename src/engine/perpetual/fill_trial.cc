#include "engine/perpetual/fill_trial.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <cstdlib>

#include "base/int128.h"
#include "engine/perpetual/fill_booking.h"
#include "engine/perpetual/futures_funding.h"
#include "engine/perpetual/futures_margin.h"
#include "engine/perpetual/futures_records.h"
#include "engine/perpetual/futures_state.h"

namespace lockstep {
namespace {

std::size_t PlaceOf(HoldingSide side) { return side == HoldingSide::kShort ? 1 : 0; }

}  // namespace

class FillTrial::Books {
 public:
  Books(FillTrial& trial, HoldingSide side) : trial_(trial), one_(trial.holdings_[PlaceOf(side)]) {}

  [[nodiscard]] std::int64_t lots() const { return one_.lots; }
  [[nodiscard]] std::int64_t cost() const { return one_.cost; }
  [[nodiscard]] std::int64_t isolated() const { return one_.isolated; }
  [[nodiscard]] std::int64_t wallet() const { return trial_.wallet_; }
  [[nodiscard]] bool is_isolated() const { return trial_.is_isolated_; }
  [[nodiscard]] std::int32_t leverage() const { return trial_.leverage_; }

  void AddLots(std::int64_t lots, std::int64_t cost) {
    one_.lots += lots;
    one_.cost += cost;
  }
  void AddIsolated(std::int64_t amount) { one_.isolated += amount; }
  void AddWallet(std::int64_t amount) { trial_.wallet_ += amount; }

 private:
  FillTrial& trial_;
  Copy& one_;
};

FillTrial::FillTrial(const FuturesState& state, std::uint32_t account, std::uint32_t contract)
    : holdings_{},
      wallet_(state.Account(account).wallet),
      leverage_(state.LeverageOf(account, contract)),
      is_isolated_(false) {
  const FuturesContract& terms_of = state.Contract(contract);
  if (const std::uint32_t slot = state.FindStake(account, contract); slot != 0) {
    const Stake& stake = state.StakeAt(slot);
    is_isolated_ = stake.is_isolated;
    for (std::size_t i = 0; i < holdings_.size(); ++i) {
      const Holding& one = stake.holdings[i];
      holdings_[i] = {.lots = one.lots, .cost = one.cost, .isolated = one.isolated};
      (is_isolated_ ? holdings_[i].isolated : wallet_) -= FundingDue(terms_of, one);
    }
  }
  const Scope cross{.account = account, .contract = 0, .side = HoldingSide::kBoth};
  elsewhere_ = HealthOf(state, cross).equity - wallet_ - CrossProfit(terms_of);
}

std::int64_t FillTrial::CrossProfit(const FuturesContract& contract) const {
  std::int64_t profit = 0;
  for (const Copy& one : holdings_) {
    profit += is_isolated_ || one.lots == 0
                  ? 0
                  : contract.terms.Value(one.lots, contract.mark) - one.cost;
  }
  return profit;
}

bool FillTrial::Bears(const FuturesContract& contract, HoldingSide side, std::int64_t lots,
                      std::int64_t price_ticks, std::int32_t fee_ppm) {
  const std::int64_t notional = contract.terms.Notional(std::abs(lots), price_ticks);
  FillTrial after = *this;
  Books books(after, side);
  BookAmounts(books, {.lots = lots,
                      .notional = notional,
                      .fee = ContractFee(notional, fee_ppm),
                      .keeps_margin = false});
  const bool touches_cross = !is_isolated_ || after.wallet_ < wallet_;
  if (touches_cross && Int128{after.wallet_} + elsewhere_ + after.CrossProfit(contract) < 0) {
    return false;
  }
  if (is_isolated_ &&
      Int128{books.isolated()} + contract.terms.Value(books.lots(), contract.mark) < books.cost()) {
    return false;
  }
  *this = after;
  return true;
}

std::int64_t FillTrial::Reducible(HoldingSide side, bool is_buy) const {
  const std::int64_t held = holdings_[PlaceOf(side)].lots;
  return std::max<std::int64_t>(0, is_buy ? -held : held);
}

}  // namespace lockstep
