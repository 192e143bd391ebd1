#include "testing/model/futures_ledger.h"

#include <algorithm>
#include <cstdlib>
#include <ranges>
#include <string>

#include "base/limits.h"

namespace lockstep::model {

// ---- stakes ----

Stake* FuturesLedger::FindStake(Holder holder, std::uint32_t contract) const {
  std::list<Stake>& stakes = futures_.wallets[holder].stakes;
  const auto found = std::ranges::find(stakes, contract, &Stake::contract);
  return found == stakes.end() ? nullptr : &*found;
}

Stake& FuturesLedger::OpenStake(Holder holder, std::uint32_t contract) {
  if (FindStake(holder, contract) == nullptr) {
    Stake stake;
    stake.contract = contract;
    stake.leverage = LeverageOf(holder, contract);
    futures_.wallets[holder].stakes.push_front(stake);
  }
  return *FindStake(holder, contract);
}

const Holding& FuturesLedger::HoldingOf(const HoldingKey& key) const {
  static constexpr Holding kNothing;
  const Stake* stake = FindStake(key.holder, key.contract);
  return stake == nullptr ? kNothing : stake->holdings[key.is_short];
}

std::int32_t FuturesLedger::LeverageOf(Holder holder, std::uint32_t contract) const {
  const Stake* stake = FindStake(holder, contract);
  return stake != nullptr ? stake->leverage : std::min(20, TierOf(contract, 0).highest_leverage);
}

bool FuturesLedger::IsIsolated(const HoldingKey& key) const {
  const Stake* stake = FindStake(key.holder, key.contract);
  return stake != nullptr && stake->is_isolated;
}

bool FuturesLedger::IsEmpty(Holder holder, const Stake& stake) const {
  for (const bool is_short : {false, true}) {
    if (stake.is_isolated || stake.holdings[is_short].lots != 0) {
      return false;
    }
    if (const OpenNotional open = OpenOf({holder, stake.contract, is_short});
        open.buys + open.sells != 0) {
      return false;
    }
  }
  return stake.leverage == std::min(20, TierOf(stake.contract, 0).highest_leverage);
}

Scope FuturesLedger::ScopeOf(const HoldingKey& key) const {
  return IsIsolated(key) ? key : Scope{key.holder};
}

HoldingSide FuturesLedger::SideOf(const HoldingKey& key) const {
  return key.is_short                             ? sbe::HoldingSide::SHORT
         : futures_.wallets[key.holder].is_hedged ? sbe::HoldingSide::LONG
                                                  : sbe::HoldingSide::BOTH;
}

Finding& FuturesLedger::FindingOf(const Scope& scope) const {
  return scope.contract == 0
             ? futures_.wallets[scope.holder].finding
             : FindStake(scope.holder, scope.contract)->holdings[scope.is_short].finding;
}

std::vector<HoldingKey> FuturesLedger::HoldingsOf(const Scope& scope) const {
  std::vector<HoldingKey> keys;
  for (const Stake& stake : futures_.wallets[scope.holder].stakes) {
    for (const bool is_short : {false, true}) {
      const HoldingKey key{scope.holder, stake.contract, is_short};
      if (stake.holdings[is_short].lots != 0 && ScopeOf(key) == scope) {
        keys.push_back(key);
      }
    }
  }
  return keys;
}

std::vector<HoldingKey> FuturesLedger::HoldingsIn(std::uint32_t contract) const {
  std::map<std::uint64_t, HoldingKey> by_number;
  ForEachHolding(contract, [&](const HoldingKey& key, const Holding& holding) {
    if (holding.lots != 0) {
      by_number[holding.number] = key;
    }
  });
  const auto keys = std::views::values(by_number);
  return {keys.begin(), keys.end()};
}

std::uint64_t FuturesLedger::OpenedAfter(std::uint32_t contract, std::uint64_t number) const {
  std::uint64_t next = 0;
  ForEachHolding(contract, [&](const HoldingKey&, const Holding& holding) {
    if (holding.lots != 0 && holding.number > number && (next == 0 || holding.number < next)) {
      next = holding.number;
    }
  });
  return next;
}

// ---- §1 ----

Wide FuturesLedger::UnitOf(std::uint32_t contract) const {
  return PowerOfTen(symbols_.at(contract).quantity_scale);
}

Wide FuturesLedger::Value(std::uint32_t contract, Wide lots) const {
  return lots * futures_.contracts.at(contract).mark / UnitOf(contract);
}

const TierRow& FuturesLedger::TierOf(std::uint32_t contract, Wide notional) const {
  const std::vector<TierRow>& tiers = futures_.contracts.at(contract).tiers;
  return *std::find_if(tiers.rbegin(), tiers.rend(),
                       [&](const TierRow& tier) { return tier.floor <= notional; });
}

Wide FuturesLedger::DeductionOf(std::uint32_t contract, const TierRow& tier) const {
  Wide deduction = 0;
  std::int32_t before_ppm = 0;
  for (const TierRow& one : futures_.contracts.at(contract).tiers) {
    if (one.floor <= tier.floor) {
      deduction += Wide{one.floor} * (one.maintenance_ppm - before_ppm) / limits::kPpm;
      before_ppm = one.maintenance_ppm;
    }
  }
  return deduction;
}

Wide FuturesLedger::Maintenance(std::uint32_t contract, Wide lots) const {
  const Wide notional = Absolute(Value(contract, lots));
  const TierRow& tier = TierOf(contract, notional);
  return std::max<Wide>(
      0, notional * tier.maintenance_ppm / limits::kPpm - DeductionOf(contract, tier));
}

Wide FuturesLedger::Profit(const HoldingKey& key) const {
  return Value(key.contract, HoldingOf(key).lots) - HoldingOf(key).cost;
}

Wide FuturesLedger::Gain(const HoldingKey& key) const {
  const Wide lots = HoldingOf(key).lots;
  return Value(key.contract, lots) -
         lots * futures_.contracts.at(key.contract).settled_mark / UnitOf(key.contract);
}

Wide FuturesLedger::Owed(const HoldingKey& key) const {
  const Holding& holding = HoldingOf(key);
  return RoundUp(
      holding.lots * (futures_.contracts.at(key.contract).funding_index - holding.funding_index),
      UnitOf(key.contract) * PowerOfTen(8));
}

Wide FuturesLedger::AverageOf(const HoldingKey& key) const {
  const Wide lots = std::abs(HoldingOf(key).lots);
  return lots == 0 ? 0
                   : (2 * Absolute(HoldingOf(key).cost) * UnitOf(key.contract) + lots) / (2 * lots);
}

OpenNotional FuturesLedger::OpenOf(const HoldingKey& key) const {
  const Symbol& symbol = symbols_.at(key.contract);
  OpenNotional open;
  for (const auto& [id, order] : symbol.orders) {
    if (KeyOf(order) == key && order.stage == Stage::kBook && !order.IsReducing()) {
      (order.IsBuy() ? open.buys : open.sells) += symbol.notional.Floor(order.price, order.leaves);
    }
  }
  return open;
}

Wide FuturesLedger::InitialMargin(const HoldingKey& key, const OpenNotional& open,
                                  std::int32_t leverage) const {
  const Wide value = Value(key.contract, HoldingOf(key).lots);
  return RoundUp(std::max(Absolute(value + open.buys), Absolute(value - open.sells)), leverage);
}

Health FuturesLedger::HealthOf(const Scope& scope) const {
  Health health;
  health.equity = scope.contract == 0 ? futures_.wallets[scope.holder].money : 0;
  for (const HoldingKey& key : HoldingsOf(scope)) {
    health.equity += HoldingOf(key).isolated + Profit(key) - Owed(key);
    health.maintenance += Maintenance(key.contract, HoldingOf(key).lots);
    ++health.holdings;
    if (futures_.contracts.at(key.contract).prices.is_stale) {
      ++health.frozen;
      health.frozen_margin += Absolute(Value(key.contract, HoldingOf(key).lots)) / 5;
    }
  }
  return health;
}

Wide FuturesLedger::Available(Holder holder) const {
  Wide available = HealthOf({holder}).equity;
  for (const Stake& stake : futures_.wallets[holder].stakes) {
    for (const bool is_short : {false, true}) {
      const HoldingKey key{holder, stake.contract, is_short};
      available -= InitialMargin(key, OpenOf(key), stake.leverage);
      available += stake.is_isolated ? InitialMargin(key, {}, stake.leverage) : 0;
    }
  }
  return available;
}

Wide FuturesLedger::MayLeave(Holder holder) const {
  Wide profit = 0;
  for (const HoldingKey& key : HoldingsOf({holder})) {
    profit += Profit(key);
  }
  return std::max<Wide>(0,
                        std::min(Available(holder) - std::max<Wide>(0, profit), Spare({holder})));
}

Wide FuturesLedger::Spare(const Scope& scope) const {
  const Health health = HealthOf(scope);
  return futures_.has_safeguards && health.holdings != 0
             ? health.equity - health.maintenance - health.frozen_margin - 1
             : kHuge;
}

Wide FuturesLedger::AllowanceOf(Holder holder) const {
  Wide money = futures_.wallets[holder].money;
  Wide for_holdings = 0;
  for (const Stake& stake : futures_.wallets[holder].stakes) {
    for (const Holding& holding : stake.holdings) {
      money += holding.isolated;
      for_holdings += holding.lots != 0 ? 4 : 0;
    }
  }
  return for_holdings + std::max<Wide>(0, money / PowerOfTen(8));
}

std::int64_t FuturesLedger::Closable(const HoldingKey& key, bool is_buy) const {
  const std::int64_t lots = HoldingOf(key).lots;
  return (lots < 0) == is_buy ? std::abs(lots) : 0;
}

Status FuturesLedger::CheckLaw() const {
  Wide money = futures_.fees;
  std::map<std::uint32_t, Wide> lots;
  for (const auto& [holder, wallet] : futures_.wallets) {
    money += wallet.money;
    for (const Stake& stake : wallet.stakes) {
      for (const Holding& holding : stake.holdings) {
        money += holding.isolated - holding.cost;
        lots[stake.contract] += holding.lots;
      }
    }
  }
  for (const auto& [id, contract] : futures_.contracts) {
    money += contract.pot;
    if (lots[id] != 0 && !contract.is_closing) {
      return {StatusCode::kCorruption, "long and short differ in " + symbols_.at(id).name};
    }
  }
  return money == futures_.paid_in ? Status::Ok()
                                   : Status(StatusCode::kCorruption, "the law of the futures");
}

// ---- changes ----

bool FuturesLedger::IsNoted(const Scope& scope) const {
  return std::ranges::count(futures_.noted, scope) + std::ranges::count(futures_.waiting, scope) +
             std::ranges::count(futures_.queued, scope) !=
         0;
}

void FuturesLedger::Note(const Scope& scope) {
  if (scope.holder < kFirstFund && !IsNoted(scope)) {
    futures_.noted.push_back(scope);
  }
}

void FuturesLedger::Unnote(const Scope& scope) {
  futures_.noted.remove(scope);
  futures_.waiting.remove(scope);
  futures_.queued.remove(scope);
}

void FuturesLedger::AddMoney(Holder holder, Wide amount) {
  futures_.wallets[holder].money += amount;
  if (amount < 0) {
    Note({holder});
  }
}

void FuturesLedger::AddIsolated(const HoldingKey& key, Wide amount) {
  OpenStake(key.holder, key.contract).holdings[key.is_short].isolated += amount;
  if (amount < 0) {
    Note(key);
  }
}

void FuturesLedger::Pay(const HoldingKey& key, Wide amount) {
  if (IsIsolated(key) && HoldingOf(key).lots != 0) {
    AddIsolated(key, -amount);
  } else {
    AddMoney(key.holder, -amount);
  }
}

void FuturesLedger::AddLots(const HoldingKey& key, std::int64_t lots, Wide cost) {
  Holding& holding = OpenStake(key.holder, key.contract).holdings[key.is_short];
  holding.number = holding.lots == 0 ? ++futures_.opened : holding.number;
  holding.lots += lots;
  holding.cost += cost;
  std::uint64_t& next_visit = futures_.contracts.at(key.contract).next_visit;
  if (holding.lots == 0 && next_visit == holding.number) {
    next_visit = OpenedAfter(key.contract, holding.number);
  }
  Note(ScopeOf(key));
}

Wide FuturesLedger::BookFunding(const HoldingKey& key) {
  Contract& contract = futures_.contracts.at(key.contract);
  const Wide owed = Owed(key);
  Holding& holding = OpenStake(key.holder, key.contract).holdings[key.is_short];
  holding.funding_index = contract.funding_index;
  if (key.holder >= kFirstFund && futures_.has_safeguards) {
    holding.cost += owed;
  } else {
    Pay(key, owed);
  }
  contract.pot += owed;
  return owed;
}

Booked FuturesLedger::Book(const Booking& booking) {
  const HoldingKey& key = booking.key;
  Booked booked;
  booked.funding = BookFunding(key);
  Holding& holding = OpenStake(key.holder, key.contract).holdings[key.is_short];
  if (holding.lots == 0) {
    holding.realised = 0;
  }
  const std::int64_t sign = booking.lots > 0 ? 1 : -1;
  const std::int64_t lots = std::abs(booking.lots);
  const std::int64_t held = Closable(key, sign > 0);
  const std::int64_t closed = std::min(lots, held);
  const Wide closed_for = RoundDown(booking.notional * closed, lots);
  const Wide closed_fee =
      futures_.has_safeguards && IsIsolated(key) ? booking.fee * closed / lots : 0;
  if (closed != 0) {
    const Wide cost = holding.cost * closed / held;
    const Wide margin = RoundDown(holding.isolated * closed, held);
    booked.profit = -sign * closed_for - cost;
    if (futures_.counts_realised) {
      holding.realised = std::clamp<Wide>(holding.realised + booked.profit, -limits::kMaxAmount,
                                          limits::kMaxAmount);
    }
    AddLots(key, sign * closed, -cost);
    const Wide result = booked.profit - closed_fee;
    if (IsIsolated(key) && closed < held && (margin + result < 0 || booking.is_liquidation)) {
      AddIsolated(key, result);
    } else {
      AddIsolated(key, -margin);
      AddMoney(key.holder, margin + result);
      booked.overdraws = IsIsolated(key) && margin + result < 0;
    }
  }
  if (closed < lots) {
    const Wide opened_for = booking.notional - closed_for;
    AddLots(key, sign * (lots - closed), sign * opened_for);
    if (IsIsolated(key)) {
      const Wide margin = std::min(RoundUp(opened_for, LeverageOf(key.holder, key.contract)),
                                   std::max<Wide>(0, futures_.wallets[key.holder].money));
      AddMoney(key.holder, -margin);
      AddIsolated(key, margin);
    }
  }
  Pay(key, booking.fee - closed_fee);
  futures_.fees += booking.fee;
  return booked;
}

}  // namespace lockstep::model
