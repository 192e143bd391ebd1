#include "testing/model/futures_ledger.h"

#include <algorithm>
#include <cstdlib>
#include <ranges>
#include <string>

#include "base/limits.h"

namespace lockstep::model {

// ---- contract accounts ----

ContractAccount* FuturesLedger::FindContractAccount(Holder holder, std::uint32_t contract) const {
  std::list<ContractAccount>& contract_accounts = futures_.wallets[holder].contract_accounts;
  const auto found = std::ranges::find(contract_accounts, contract, &ContractAccount::contract);
  return found == contract_accounts.end() ? nullptr : &*found;
}

ContractAccount& FuturesLedger::OpenContractAccount(Holder holder, std::uint32_t contract) {
  if (FindContractAccount(holder, contract) == nullptr) {
    ContractAccount contract_account;
    contract_account.contract = contract;
    contract_account.leverage = LeverageOf(holder, contract);
    futures_.wallets[holder].contract_accounts.push_front(contract_account);
  }
  return *FindContractAccount(holder, contract);
}

const Position& FuturesLedger::PositionOf(const PositionKey& key) const {
  static constexpr Position kNothing;
  const ContractAccount* contract_account = FindContractAccount(key.holder, key.contract);
  return contract_account == nullptr ? kNothing : contract_account->positions[key.is_short];
}

std::int32_t FuturesLedger::LeverageOf(Holder holder, std::uint32_t contract) const {
  const ContractAccount* contract_account = FindContractAccount(holder, contract);
  return contract_account != nullptr ? contract_account->leverage
                                     : std::min(20, TierOf(contract, 0).max_leverage);
}

bool FuturesLedger::IsIsolated(const PositionKey& key) const {
  const ContractAccount* contract_account = FindContractAccount(key.holder, key.contract);
  return contract_account != nullptr && contract_account->is_isolated;
}

bool FuturesLedger::IsEmpty(Holder holder, const ContractAccount& contract_account) const {
  for (const bool is_short : {false, true}) {
    if (contract_account.is_isolated || contract_account.positions[is_short].lots != 0) {
      return false;
    }
    if (const OpenNotional open = OpenOf({holder, contract_account.contract, is_short});
        open.buys + open.sells != 0) {
      return false;
    }
  }
  return contract_account.leverage ==
         std::min(20, TierOf(contract_account.contract, 0).max_leverage);
}

MarginGroup FuturesLedger::MarginGroupOf(const PositionKey& key) const {
  return IsIsolated(key) ? key : MarginGroup{key.holder};
}

PositionSide FuturesLedger::SideOf(const PositionKey& key) const {
  return key.is_short                             ? sbe::HoldingSide::SHORT
         : futures_.wallets[key.holder].is_hedged ? sbe::HoldingSide::LONG
                                                  : sbe::HoldingSide::BOTH;
}

MarginStatus& FuturesLedger::MarginStatusOf(const MarginGroup& group) const {
  return group.contract == 0 ? futures_.wallets[group.holder].margin_status
                             : FindContractAccount(group.holder, group.contract)
                                   ->positions[group.is_short]
                                   .margin_status;
}

std::vector<PositionKey> FuturesLedger::PositionsOf(const MarginGroup& group) const {
  std::vector<PositionKey> keys;
  for (const ContractAccount& contract_account : futures_.wallets[group.holder].contract_accounts) {
    for (const bool is_short : {false, true}) {
      const PositionKey key{group.holder, contract_account.contract, is_short};
      if (contract_account.positions[is_short].lots != 0 && MarginGroupOf(key) == group) {
        keys.push_back(key);
      }
    }
  }
  return keys;
}

std::vector<PositionKey> FuturesLedger::PositionsIn(std::uint32_t contract) const {
  std::map<std::uint64_t, PositionKey> by_number;
  ForEachPosition(contract, [&](const PositionKey& key, const Position& position) {
    if (position.lots != 0) {
      by_number[position.number] = key;
    }
  });
  const auto keys = std::views::values(by_number);
  return {keys.begin(), keys.end()};
}

std::uint64_t FuturesLedger::OpenedAfter(std::uint32_t contract, std::uint64_t number) const {
  std::uint64_t next = 0;
  ForEachPosition(contract, [&](const PositionKey&, const Position& position) {
    if (position.lots != 0 && position.number > number && (next == 0 || position.number < next)) {
      next = position.number;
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

Wide FuturesLedger::Profit(const PositionKey& key) const {
  return Value(key.contract, PositionOf(key).lots) - PositionOf(key).cost;
}

Wide FuturesLedger::Gain(const PositionKey& key) const {
  const Wide lots = PositionOf(key).lots;
  return Value(key.contract, lots) -
         lots * futures_.contracts.at(key.contract).settled_mark / UnitOf(key.contract);
}

Wide FuturesLedger::Owed(const PositionKey& key) const {
  const Position& position = PositionOf(key);
  return RoundUp(
      position.lots * (futures_.contracts.at(key.contract).funding_index - position.funding_index),
      UnitOf(key.contract) * PowerOfTen(8));
}

Wide FuturesLedger::AverageOf(const PositionKey& key) const {
  const Wide lots = std::abs(PositionOf(key).lots);
  return lots == 0
             ? 0
             : (2 * Absolute(PositionOf(key).cost) * UnitOf(key.contract) + lots) / (2 * lots);
}

Wide FuturesLedger::ScoreOf(const PositionKey& key) const {
  const auto clamped = [](Wide number) {
    return std::clamp<Wide>(number, -limits::kMaxAmount, limits::kMaxAmount);
  };
  const Wide profit = Profit(key) * PowerOfTen(9);
  const Wide equity = std::max<Wide>(1, HealthOf(MarginGroupOf(key)).equity);
  const Wide value = std::max<Wide>(1, Absolute(Value(key.contract, PositionOf(key).lots)));
  return clamped(profit >= 0 ? profit / equity : clamped(profit / value) * equity / value);
}

OpenNotional FuturesLedger::OpenOf(const PositionKey& key) const {
  const Symbol& symbol = symbols_.at(key.contract);
  OpenNotional open;
  for (const auto& [id, order] : symbol.orders) {
    if (KeyOf(order) == key && order.stage == Stage::kBook && !order.IsReducing()) {
      (order.IsBuy() ? open.buys : open.sells) += symbol.notional.Floor(order.price, order.leaves);
    }
  }
  return open;
}

Wide FuturesLedger::InitialMargin(const PositionKey& key, const OpenNotional& open,
                                  std::int32_t leverage) const {
  const Wide value = Value(key.contract, PositionOf(key).lots);
  return RoundUp(std::max(Absolute(value + open.buys), Absolute(value - open.sells)), leverage);
}

Health FuturesLedger::HealthOf(const MarginGroup& group) const {
  Health health;
  health.equity = group.contract == 0 ? futures_.wallets[group.holder].balance : 0;
  for (const PositionKey& key : PositionsOf(group)) {
    health.equity += PositionOf(key).isolated + Profit(key) - Owed(key);
    health.maintenance += Maintenance(key.contract, PositionOf(key).lots);
    ++health.positions;
    if (futures_.contracts.at(key.contract).prices.is_stale) {
      ++health.frozen;
      health.frozen_margin += Absolute(Value(key.contract, PositionOf(key).lots)) / 5;
    }
  }
  return health;
}

Wide FuturesLedger::Available(Holder holder) const {
  Wide available = HealthOf({holder}).equity;
  for (const ContractAccount& contract_account : futures_.wallets[holder].contract_accounts) {
    for (const bool is_short : {false, true}) {
      const PositionKey key{holder, contract_account.contract, is_short};
      available -= InitialMargin(key, OpenOf(key), contract_account.leverage);
      available +=
          contract_account.is_isolated ? InitialMargin(key, {}, contract_account.leverage) : 0;
    }
  }
  return available;
}

Wide FuturesLedger::Withdrawable(Holder holder) const {
  Wide profit = 0;
  for (const PositionKey& key : PositionsOf({holder})) {
    profit += Profit(key);
  }
  return std::max<Wide>(0,
                        std::min(Available(holder) - std::max<Wide>(0, profit), Spare({holder})));
}

Wide FuturesLedger::Spare(const MarginGroup& group) const {
  const Health health = HealthOf(group);
  if (health.positions == 0 && Held(group) != 0) {
    return health.equity - Held(group);
  }
  return futures_.has_safeguards && health.positions != 0
             ? health.equity - Held(group) - health.maintenance - health.frozen_margin - 1
             : kHuge;
}

Wide FuturesLedger::AllowanceOf(Holder holder) const {
  Wide balance = futures_.wallets[holder].balance;
  Wide for_positions = 0;
  for (const ContractAccount& contract_account : futures_.wallets[holder].contract_accounts) {
    for (const Position& position : contract_account.positions) {
      balance += position.isolated;
      for_positions += position.lots != 0 ? 4 : 0;
    }
  }
  return for_positions + std::max<Wide>(0, balance / PowerOfTen(8));
}

std::int64_t FuturesLedger::Closable(const PositionKey& key, bool is_buy) const {
  const std::int64_t lots = PositionOf(key).lots;
  return (lots < 0) == is_buy ? std::abs(lots) : 0;
}

Status FuturesLedger::CheckConservation() const {
  Wide balance = futures_.fees;
  std::map<std::uint32_t, Wide> lots;
  for (const auto& [holder, wallet] : futures_.wallets) {
    balance += wallet.balance;
    for (const ContractAccount& contract_account : wallet.contract_accounts) {
      for (const Position& position : contract_account.positions) {
        balance += position.isolated - position.cost;
        lots[contract_account.contract] += position.lots;
      }
    }
  }
  for (const auto& [id, contract] : futures_.contracts) {
    balance += contract.pot;
    if (lots[id] != 0 && !contract.is_closing) {
      return {StatusCode::kCorruption,
              "long and short positions differ in " + symbols_.at(id).name};
    }
  }
  return balance == futures_.paid_in
             ? Status::Ok()
             : Status(StatusCode::kCorruption, "conservation of futures balances");
}

// ---- changes ----

bool FuturesLedger::IsCheckScheduled(const MarginGroup& group) const {
  return std::ranges::count(futures_.scheduled, group) +
             std::ranges::count(futures_.waiting, group) +
             std::ranges::count(futures_.queued, group) !=
         0;
}

void FuturesLedger::ScheduleCheck(const MarginGroup& group) {
  if (group.holder < kFirstFund && !IsCheckScheduled(group)) {
    futures_.scheduled.push_back(group);
  }
}

void FuturesLedger::UnscheduleCheck(const MarginGroup& group) {
  futures_.scheduled.remove(group);
  futures_.waiting.remove(group);
  futures_.queued.remove(group);
}

void FuturesLedger::AddBalance(Holder holder, Wide amount) {
  futures_.wallets[holder].balance += amount;
  if (amount < 0) {
    ScheduleCheck({holder});
  }
}

void FuturesLedger::AddIsolated(const PositionKey& key, Wide amount) {
  OpenContractAccount(key.holder, key.contract).positions[key.is_short].isolated += amount;
  if (amount < 0) {
    ScheduleCheck(key);
  }
}

void FuturesLedger::Pay(const PositionKey& key, Wide amount) {
  if (IsIsolated(key) && PositionOf(key).lots != 0) {
    AddIsolated(key, -amount);
  } else {
    AddBalance(key.holder, -amount);
  }
}

void FuturesLedger::AddLots(const PositionKey& key, std::int64_t lots, Wide cost) {
  Position& position = OpenContractAccount(key.holder, key.contract).positions[key.is_short];
  position.number = position.lots == 0 ? ++futures_.opened : position.number;
  position.lots += lots;
  position.cost += cost;
  std::uint64_t& next_visit = futures_.contracts.at(key.contract).next_visit;
  if (position.lots == 0 && next_visit == position.number) {
    next_visit = OpenedAfter(key.contract, position.number);
  }
  ScheduleCheck(MarginGroupOf(key));
}

Wide FuturesLedger::BookFunding(const PositionKey& key) {
  Contract& contract = futures_.contracts.at(key.contract);
  const Wide owed = Owed(key);
  Position& position = OpenContractAccount(key.holder, key.contract).positions[key.is_short];
  position.funding_index = contract.funding_index;
  if (key.holder >= kFirstFund && futures_.has_safeguards) {
    position.cost += owed;
  } else {
    Pay(key, owed);
  }
  contract.pot += owed;
  return owed;
}

Booked FuturesLedger::Book(const Booking& booking) {
  const PositionKey& key = booking.key;
  Booked booked;
  booked.funding = BookFunding(key);
  Position& position = OpenContractAccount(key.holder, key.contract).positions[key.is_short];
  if (position.lots == 0) {
    position.realised = 0;
  }
  const std::int64_t sign = booking.lots > 0 ? 1 : -1;
  const std::int64_t lots = std::abs(booking.lots);
  const std::int64_t held = Closable(key, sign > 0);
  const std::int64_t closed = std::min(lots, held);
  const Wide closed_for = RoundDown(booking.notional * closed, lots);
  const Wide closed_fee =
      futures_.has_safeguards && IsIsolated(key) ? booking.fee * closed / lots : 0;
  if (futures_.is_fair) {
    ContractAccount& account = OpenContractAccount(key.holder, key.contract);
    const Wide all = Absolute(account.positions[0].lots) + Absolute(account.positions[1].lots);
    booked.fee_credit = account.fee_credit * closed / std::max<Wide>(1, all);
    account.fee_credit += booking.fee_credit * (lots - closed) / lots - booked.fee_credit;
  }
  if (futures_.holds_gains) {
    const auto settled_value = [&](Wide some) {
      return some * futures_.contracts.at(key.contract).settled_mark / UnitOf(key.contract);
    };
    OpenUnsettled(key).gain += settled_value(position.lots + booking.lots) -
                               settled_value(position.lots) - sign * booking.notional;
  }
  if (closed != 0) {
    const Wide cost = position.cost * closed / held;
    const Wide margin = RoundDown(position.isolated * closed, held);
    booked.profit = -sign * closed_for - cost;
    if (futures_.counts_realised) {
      position.realised = std::clamp<Wide>(position.realised + booked.profit, -limits::kMaxAmount,
                                           limits::kMaxAmount);
    }
    AddLots(key, sign * closed, -cost);
    const Wide result = booked.profit - closed_fee;
    if (IsIsolated(key) && closed < held && (margin + result < 0 || booking.is_liquidation)) {
      AddIsolated(key, result);
    } else {
      AddIsolated(key, -margin);
      AddBalance(key.holder, margin + result);
      booked.overdraws = IsIsolated(key) && margin + result < 0;
    }
  }
  if (closed < lots) {
    const Wide opened_for = booking.notional - closed_for;
    AddLots(key, sign * (lots - closed), sign * opened_for);
    if (IsIsolated(key)) {
      const Wide margin = std::min(RoundUp(opened_for, LeverageOf(key.holder, key.contract)),
                                   std::max<Wide>(0, futures_.wallets[key.holder].balance));
      AddBalance(key.holder, -margin);
      AddIsolated(key, margin);
    }
  }
  Pay(key, booking.fee - closed_fee);
  futures_.fees += booking.fee;
  return booked;
}

}  // namespace lockstep::model
