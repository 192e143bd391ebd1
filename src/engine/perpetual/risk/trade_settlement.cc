#include "engine/perpetual/risk/trade_settlement.h"

#include <algorithm>
#include <cstdlib>

#include "engine/perpetual/risk/fill_booking.h"
#include "engine/perpetual/risk/funding.h"
#include "engine/perpetual/risk/held_gains.h"

namespace lockstep {
namespace {

// The Books of fill_booking.h.
class PositionInState {
 public:
  PositionInState(FuturesState& state, std::uint32_t position)
      : state_(state),
        contract_account_(state.ContractAccountOf(position)),
        record_(state.PositionAt(position)),
        position_(position) {}

  [[nodiscard]] std::int64_t lots() const { return record_.lots; }
  [[nodiscard]] std::int64_t cost() const { return record_.cost; }
  [[nodiscard]] std::int64_t isolated() const { return record_.isolated; }
  [[nodiscard]] std::int64_t wallet() const {
    return state_.Account(contract_account_.account).wallet;
  }
  [[nodiscard]] bool is_isolated() const { return contract_account_.is_isolated; }
  [[nodiscard]] std::int32_t leverage() const { return contract_account_.leverage; }

  void AddLots(std::int64_t lots, std::int64_t cost) { state_.AddLots(position_, lots, cost); }
  void AddIsolated(std::int64_t amount) { state_.AddIsolated(position_, amount); }
  void AddWallet(std::int64_t amount) { state_.AddWallet(contract_account_.account, amount); }

 private:
  FuturesState& state_;
  const ContractAccount& contract_account_;
  const Position& record_;
  std::uint32_t position_;
};

// One side of a trade in the book.
struct PartySide {
  FuturesParty party;
  std::int64_t lots;
  std::int64_t fee;
  bool keeps_margin;
  std::int64_t fee_credit = 0;
};

FillResult BookParty(FuturesState& state, std::uint32_t contract, std::int64_t notional,
                     const PartySide& side) {
  return BookFill(state, {.account = side.party.account,
                          .contract = contract,
                          .side = side.party.side,
                          .lots = side.lots,
                          .notional = notional,
                          .fee = side.fee,
                          .keeps_margin = side.keeps_margin,
                          .fee_credit = side.fee_credit});
}

// What the exchange keeps of one side's fee after the other side's rebate.
std::int64_t CreditOf(std::int64_t fee, std::int64_t other_fee) {
  return std::max<std::int64_t>(0, fee + std::min<std::int64_t>(0, other_fee));
}

// Runs before the fill changes the position of `held` lots. Returns the credit of the closed lots.
std::int64_t BookFeeCredit(ContractAccount& account, std::int64_t held, const PositionFill& fill) {
  const std::int64_t lots = std::abs(fill.lots);
  const std::int64_t closed = std::clamp<std::int64_t>(fill.lots > 0 ? -held : held, 0, lots);
  const std::int64_t all =
      std::abs(account.positions[0].lots) + std::abs(account.positions[1].lots);
  const std::int64_t released = closed == 0 ? 0 : ShareOf(account.fee_credit, closed, all);
  const std::int64_t added =
      closed == 0 ? fill.fee_credit : ShareOf(fill.fee_credit, lots - closed, lots);
  account.fee_credit = ToAmount(Int128{account.fee_credit} + added - released);
  return released;
}

// The fund gets only the credit that the fee account can pay. The operator may have collected the rest.
void PayFeeCredit(FuturesState& state, std::uint32_t contract, std::int64_t held, std::int64_t lots,
                  std::int64_t credit) {
  const std::int64_t size = std::abs(lots);
  const std::int64_t opened = size - std::clamp<std::int64_t>(lots > 0 ? -held : held, 0, size);
  const std::int64_t paid =
      ToAmount(std::clamp<Int128>(state.sums().fees, 0, ShareOf(credit, opened, size)));
  ContractAccount& fund = state.ContractAccountAt(state.PositionOfFund(contract) / 2);
  fund.fee_credit = ToAmount(Int128{fund.fee_credit} + paid);
  state.AddFees(-paid);
  state.AddWallet(fund.account, paid);
  state.Contract(contract).new_fees += paid;
}

TradeResult EndTrade(FuturesState& state, const TradeResult& result, std::int64_t maker_lots,
                     std::int64_t notional) {
  if (state.Has(Safeguard::kEarlyTrades)) {
    CarryIfEarly(state, result.maker.unsettled_row, result.taker.unsettled_row, maker_lots,
                 notional);
  }
  return result;
}

}  // namespace

FillResult BookFill(FuturesState& state, const PositionFill& fill) {
  const std::uint32_t contract_account_slot =
      state.OpenContractAccount(fill.account, fill.contract);
  const std::uint32_t position =
      2 * contract_account_slot + (fill.side == PositionSide::kShort ? 1 : 0);
  const std::int64_t funding = SettleFunding(state, position);
  PositionInState books(state, position);
  Position& record = state.PositionAt(position);
  const std::int64_t realised = record.lots == 0 ? 0 : record.realised;
  const std::int64_t fee_credit =
      state.Has(Safeguard::kFeeCredit)
          ? BookFeeCredit(state.ContractAccountAt(contract_account_slot), record.lots, fill)
          : 0;
  const std::uint32_t row =
      state.safeguards().TracksGains()
          ? state.unsettled.Add(
                IdOf(state, position), books.is_isolated(),
                GainOfFill(state.Contract(fill.contract), record.lots, fill.lots, fill.notional))
          : 0;
  const FillAmounts amounts{.lots = fill.lots,
                            .notional = fill.notional,
                            .fee = fill.fee,
                            .keeps_margin = fill.keeps_margin,
                            .isolates_fee = state.Has(Safeguard::kIsolation)};
  const std::int64_t profit = BookAmounts(books, amounts).profit;
  state.AddFees(fill.fee);
  if (state.counts_realised()) {
    record.realised = ToAmount(Int128{realised} + profit);
  }
  return {.profit = profit,
          .fee = fill.fee,
          .funding = funding,
          .fee_credit = fee_credit,
          .unsettled_row = row};
}

void CloseAgainstFund(FuturesState& state, FuturesHost& host, std::uint32_t position,
                      const Handover& handover) {
  const std::uint32_t contract = state.ContractAccountOf(position).contract;
  const FuturesParty owner{.account = state.ContractAccountOf(position).account,
                           .side = state.SideOf(position)};
  const FuturesParty fund{.account = FuturesState::FundOf(contract), .side = PositionSide::kBoth};
  const std::int64_t lots = state.PositionAt(position).lots > 0 ? handover.lots : -handover.lots;
  const FillResult closed = BookParty(state, contract, handover.notional, {owner, -lots, 0, false});
  const std::int64_t held = state.PositionAt(state.PositionOfFund(contract)).lots;
  const bool is_paid = state.Has(Safeguard::kPaidCredit);
  BookParty(state, contract, handover.notional,
            {fund, lots, 0, false, is_paid ? 0 : closed.fee_credit});
  if (is_paid) {
    PayFeeCredit(state, contract, held, lots, closed.fee_credit);
  }
  host.Report({.change = handover.change,
               .account = owner.account,
               .contract = contract,
               .side = owner.side,
               .lots = handover.lots,
               .amount = handover.notional,
               .profit = closed.profit,
               .was_short = lots < 0,
               .funding = -closed.funding});
}

TradeFees FeesOfTrade(const FuturesState& state, std::int64_t notional, const FeeRates& rates) {
  const std::int64_t maker = ContractFee(notional, rates.maker_ppm);
  const std::int64_t taker = ContractFee(notional, rates.taker_ppm);
  if (!state.Has(Safeguard::kRebateCap)) {
    return {.maker = maker, .taker = taker};
  }
  return {.maker = std::max(maker, -std::max<std::int64_t>(0, taker)),
          .taker = std::max(taker, -std::max<std::int64_t>(0, maker))};
}

TradeResult BookTrade(FuturesState& state, const FuturesTrade& trade) {
  const ContractSpec& spec = state.Contract(trade.contract).spec;
  const std::int64_t notional = spec.Notional(trade.lots, trade.price_ticks);
  const std::int64_t taken = trade.is_taker_buying ? trade.lots : -trade.lots;
  const TradeFees fees =
      FeesOfTrade(state, notional, trade.rates.value_or(FeeRates{spec.maker_ppm, spec.taker_ppm}));
  const FillResult maker =
      BookParty(state, trade.contract, notional,
                {trade.maker, -taken, fees.maker, false, CreditOf(fees.maker, fees.taker)});
  const FillResult taker =
      BookParty(state, trade.contract, notional,
                {trade.taker, taken, fees.taker, false, CreditOf(fees.taker, fees.maker)});
  return EndTrade(state, {.maker = maker, .taker = taker}, -taken, notional);
}

TradeResult ForcedTrades::Book(const FuturesParty& maker, std::int64_t lots,
                               std::int64_t price_ticks, std::optional<std::int32_t> maker_ppm) {
  const ContractSpec& spec = state_.Contract(order_.contract).spec;
  const std::int64_t notional = spec.Notional(lots, price_ticks);
  const std::int64_t taken = order_.is_buy ? lots : -lots;
  lots_ += lots;
  notional_ += notional;
  const TradeFees fees = FeesOfTrade(state_, notional, {maker_ppm.value_or(spec.maker_ppm), 0});
  const FillResult maker_result =
      BookParty(state_, order_.contract, notional,
                {maker, -taken, fees.maker, false, CreditOf(fees.maker, fees.taker)});
  const FillResult forced = BookParty(state_, order_.contract, notional,
                                      {{order_.account, order_.side}, taken, 0, keeps_margin_});
  return EndTrade(state_, {.maker = maker_result, .taker = forced}, -taken, notional);
}

}  // namespace lockstep
