#include "engine/perpetual/risk/fill_trial.h"

#include <algorithm>
#include <cstddef>
#include <cstdlib>

#include "engine/perpetual/risk/funding.h"
#include "engine/perpetual/risk/held_gains.h"

namespace lockstep {
namespace {

// As far from the mark as a liquidation may trade.
constexpr std::int64_t kRestrictedPercent = 1;

std::size_t SideIndex(PositionSide side) { return side == PositionSide::kShort ? 1 : 0; }

}  // namespace

class FillTrial::Books {
 public:
  Books(FillTrial& trial, PositionSide side)
      : trial_(trial), position_(trial.positions_[SideIndex(side)]) {}

  [[nodiscard]] std::int64_t lots() const { return position_.lots; }
  [[nodiscard]] std::int64_t cost() const { return position_.cost; }
  [[nodiscard]] std::int64_t isolated() const { return position_.isolated; }
  [[nodiscard]] std::int64_t wallet() const { return trial_.wallet_; }
  [[nodiscard]] bool is_isolated() const { return trial_.is_isolated_; }
  [[nodiscard]] std::int32_t leverage() const { return trial_.leverage_; }

  void AddLots(std::int64_t lots, std::int64_t cost) {
    position_.lots += lots;
    position_.cost += cost;
  }
  void AddIsolated(std::int64_t amount) { position_.isolated += amount; }
  void AddWallet(std::int64_t amount) { trial_.wallet_ += amount; }

 private:
  FillTrial& trial_;
  Copy& position_;
};

FillTrial::FillTrial(const FuturesState& state, std::uint32_t account, std::uint32_t contract,
                     bool is_restricted)
    : positions_{},
      wallet_(state.Account(account).wallet),
      elsewhere_{},
      held_elsewhere_(0),
      safeguards_(state.safeguards()),
      leverage_(0),
      is_isolated_(false),
      is_restricted_(is_restricted) {
  const FuturesContract& market = state.Contract(contract);
  const std::uint32_t slot = state.FindContractAccount(account, contract);
  if (state.Account(account).contract_accounts > (slot != 0 ? 1 : 0)) {
    elsewhere_ = HealthElsewhere(state, account, contract);
  }
  if (slot == 0) {
    leverage_ = state.LeverageOf(account, contract);
  } else {
    const ContractAccount& contract_account = state.ContractAccountAt(slot);
    leverage_ = contract_account.leverage;
    is_isolated_ = contract_account.is_isolated;
    for (std::size_t i = 0; i < positions_.size(); ++i) {
      const Position& position = contract_account.positions[i];
      positions_[i] = {
          .lots = position.lots, .cost = position.cost, .isolated = position.isolated, .traded = 0};
      (is_isolated_ ? positions_[i].isolated : wallet_) -= FundingDue(market, position);
    }
  }
  if (safeguards_.Has(Safeguard::kHeldGains)) {
    Int128 held = elsewhere_.mark_gains;
    state.unsettled.ForEachOf(account, [&](const UnsettledTrades::Row& row) {
      if (row.contract == contract) {
        positions_[row.is_short ? 1 : 0].traded = HeldOfTrades(row);
      } else {
        held += HeldForRow(state, row);
      }
    });
    held_elsewhere_ = ToAmount(held);
  }
}

Int128 FillTrial::HeldHere(const FuturesContract& contract) const {
  if (!safeguards_.Has(Safeguard::kHeldGains)) {
    return 0;
  }
  Int128 held = 0;
  for (const Copy& position : positions_) {
    if (is_isolated_) {
      held += HeldForIsolated(contract, position.traded, position.lots,
                              Int128{position.isolated} - position.cost);
    } else if (contract.mark == contract.settled_mark) {
      held += std::max<std::int64_t>(0, position.traded);
    } else {
      held += std::max<Int128>(0, Int128{position.traded} +
                                      contract.spec.Value(position.lots, contract.mark) -
                                      contract.spec.Value(position.lots, contract.settled_mark));
    }
  }
  return held;
}

bool FillTrial::ClosesNearMark(const FuturesContract& contract, const Fill& fill) const {
  const Int128 value = contract.spec.Value(std::abs(fill.lots), contract.mark);
  const Int128 loss = fill.lots > 0 ? fill.notional - value : value - fill.notional;
  return std::abs(fill.lots) <= Reducible(fill.side, fill.lots > 0) &&
         100 * loss <= kRestrictedPercent * value;
}

// The totals of one margin group.
struct FillTrial::Sums {
  Int128 equity = 0;
  Int128 maintenance = 0;
  Int128 frozen_margin = 0;
  std::uint32_t positions = 0;
};

void FillTrial::Add(const FuturesContract& contract, const Copy& position, Sums& sums) const {
  sums.equity += position.isolated;
  if (position.lots != 0) {
    const std::int64_t value = contract.spec.Value(position.lots, contract.mark);
    sums.equity += Int128{value} - position.cost;
    sums.maintenance += contract.spec.Maintenance(value);
    sums.frozen_margin += FrozenMargin(safeguards_, contract, value);
    ++sums.positions;
  }
}

bool FillTrial::IsEnough(const Sums& sums, bool opens) const {
  const Int128 frozen_margin = opens ? sums.frozen_margin : 0;
  if (sums.positions == 0 || (!safeguards_.Has(Safeguard::kHealthy) && frozen_margin == 0)) {
    return sums.equity >= 0;
  }
  return sums.equity > sums.maintenance + frozen_margin;
}

// What one margin group has at stake behind frozen marks.
struct FillTrial::FrozenRisk {
  Int128 cover = 0;   // the equity that its live positions do not need
  Int128 margin = 0;  // the FrozenMargin; a long and a short position in this contract cancel out
  std::int64_t net_lots = 0;  // in this contract, if it is frozen
};

FillTrial::FrozenRisk FillTrial::FrozenRiskOf(const FuturesContract& contract,
                                              PositionSide side) const {
  FrozenRisk risk;
  if (!is_isolated_) {
    risk.cover = Int128{wallet_} + elsewhere_.equity - elsewhere_.maintenance +
                 elsewhere_.frozen_maintenance;
    risk.margin = elsewhere_.frozen_margin;
  }
  Sums here;
  for (std::size_t i = 0; i < positions_.size(); ++i) {
    if (!is_isolated_ || i == SideIndex(side)) {
      Add(contract, positions_[i], here);
      risk.net_lots += contract.is_stale ? positions_[i].lots : 0;
    }
  }
  risk.cover = ToAmount(risk.cover + here.equity - (contract.is_stale ? 0 : here.maintenance));
  risk.margin +=
      FrozenMargin(safeguards_, contract, contract.spec.Value(risk.net_lots, contract.mark));
  return risk;
}

bool FillTrial::ShiftsMargin(const FuturesContract& contract, const Fill& fill) const {
  constexpr int kRoundingUnits = 4;
  if (std::abs(fill.lots) > Reducible(fill.side, fill.lots > 0)) {
    return false;
  }
  FillTrial booked = *this;
  booked.Book(contract, fill);
  const FrozenRisk before = FrozenRiskOf(contract, fill.side);
  const FrozenRisk after = booked.FrozenRiskOf(contract, fill.side);
  const bool is_smaller = Int128{after.net_lots} * (before.net_lots - after.net_lots) >= 0;
  return after.cover < after.margin &&
         (!is_smaller ||
          (after.cover + kRoundingUnits) * before.margin < before.cover * after.margin);
}

BookedAmounts FillTrial::Book(const FuturesContract& contract, const Fill& fill) {
  Copy& position = positions_[SideIndex(fill.side)];
  position.traded = ToAmount(Int128{position.traded} +
                             GainOfFill(contract, position.lots, fill.lots, fill.notional));
  Books books(*this, fill.side);
  return BookAmounts(books, {.lots = fill.lots,
                             .notional = fill.notional,
                             .fee = fill.fee,
                             .keeps_margin = false,
                             .isolates_fee = safeguards_.Has(Safeguard::kIsolation)});
}

bool FillTrial::BookAndCheck(const FuturesContract& contract, const Fill& fill) {
  if ((contract.is_stale || elsewhere_.frozen != 0) && safeguards_.Has(Safeguard::kFrozenClosing) &&
      ShiftsMargin(contract, fill)) {
    return false;
  }
  if (is_restricted_ && !ClosesNearMark(contract, fill)) [[unlikely]] {
    return false;
  }
  const Int128 wallet_before = is_isolated_ ? wallet_ - HeldHere(contract) : 0;
  if (Book(contract, fill).overdraws && safeguards_.Has(Safeguard::kIsolation)) {
    return false;
  }
  const Copy& changed = positions_[SideIndex(fill.side)];
  const bool opens = fill.lots > 0 ? changed.lots > 0 : changed.lots < 0;
  const Int128 wallet = wallet_ - HeldHere(contract);
  Sums cross{.equity = wallet + elsewhere_.equity - held_elsewhere_,
             .maintenance = elsewhere_.maintenance,
             .frozen_margin = elsewhere_.frozen_margin,
             .positions = elsewhere_.positions};
  if (is_isolated_) {
    Sums isolated;
    Add(contract, changed, isolated);
    return IsEnough(isolated, opens) && (wallet >= wallet_before || IsEnough(cross, opens));
  }
  for (const Copy& position : positions_) {
    Add(contract, position, cross);
  }
  return IsEnough(cross, opens);
}

bool FillTrial::CanAfford(const FuturesContract& contract, const Fill& fill) {
  FillTrial after = *this;
  if (!after.BookAndCheck(contract, fill)) {
    return false;
  }
  *this = after;
  return true;
}

std::int64_t FillTrial::Reducible(PositionSide side, bool is_buy) const {
  const std::int64_t held = positions_[SideIndex(side)].lots;
  return std::max<std::int64_t>(0, is_buy ? -held : held);
}

}  // namespace lockstep
