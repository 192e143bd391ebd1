#include "testing/model/futures_ledger.h"

#include <algorithm>
#include <cstdlib>
#include <ranges>
#include <string>

#include "base/limits.h"

namespace lockstep::model {

// ---- stakes ----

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

const Holding& FuturesLedger::PositionOf(const PositionKey& key) const {
  static constexpr Holding kNothing;
  const ContractAccount* contract_account = FindContractAccount(key.holder, key.contract);
  return contract_account == nullptr ? kNothing : contract_account->holdings[key.is_short];
}

std::int32_t FuturesLedger::LeverageOf(Holder holder, std::uint32_t contract) const {
  const ContractAccount* contract_account = FindContractAccount(holder, contract);
  return contract_account != nullptr ? contract_account->leverage
                                     : std::min(20, TierOf(contract, 0).highest_leverage);
}

bool FuturesLedger::IsIsolated(const PositionKey& key) const {
  const ContractAccount* contract_account = FindContractAccount(key.holder, key.contract);
  return contract_account != nullptr && contract_account->is_isolated;
}

bool FuturesLedger::IsEmpty(Holder holder, const ContractAccount& contract_account) const {
  for (const bool is_short : {false, true}) {
    if (contract_account.is_isolated || contract_account.holdings[is_short].lots != 0) {
      return false;
    }
    if (const OpenNotional open = OpenOf({holder, contract_account.contract, is_short});
        open.buys + open.sells != 0) {
      return false;
    }
  }
  return contract_account.leverage ==
         std::min(20, TierOf(contract_account.contract, 0).highest_leverage);
}

MarginGroup FuturesLedger::MarginGroupOf(const PositionKey& key) const {
  return IsIsolated(key) ? key : MarginGroup{key.holder};
}

HoldingSide FuturesLedger::SideOf(const PositionKey& key) const {
  return key.is_short                             ? sbe::HoldingSide::SHORT
         : futures_.wallets[key.holder].is_hedged ? sbe::HoldingSide::LONG
                                                  : sbe::HoldingSide::BOTH;
}

Finding& FuturesLedger::FindingOf(const MarginGroup& scope) const {
  return scope.contract == 0
             ? futures_.wallets[scope.holder].finding
             : FindContractAccount(scope.holder, scope.contract)->holdings[scope.is_short].finding;
}

std::vector<PositionKey> FuturesLedger::PositionsOf(const MarginGroup& scope) const {
  std::vector<PositionKey> keys;
  for (const ContractAccount& contract_account : futures_.wallets[scope.holder].contract_accounts) {
    for (const bool is_short : {false, true}) {
      const PositionKey key{scope.holder, contract_account.contract, is_short};
      if (contract_account.holdings[is_short].lots != 0 && MarginGroupOf(key) == scope) {
        keys.push_back(key);
      }
    }
  }
  return keys;
}

std::vector<PositionKey> FuturesLedger::PositionsIn(std::uint32_t contract) const {
  std::map<std::uint64_t, PositionKey> by_number;
  ForEachPosition(contract, [&](const PositionKey& key, const Holding& holding) {
    if (holding.lots != 0) {
      by_number[holding.number] = key;
    }
  });
  const auto keys = std::views::values(by_number);
  return {keys.begin(), keys.end()};
}

std::uint64_t FuturesLedger::OpenedAfter(std::uint32_t contract, std::uint64_t number) const {
  std::uint64_t next = 0;
  ForEachPosition(contract, [&](const PositionKey&, const Holding& holding) {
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

Wide FuturesLedger::Profit(const PositionKey& key) const {
  return Value(key.contract, PositionOf(key).lots) - PositionOf(key).cost;
}

Wide FuturesLedger::Gain(const PositionKey& key) const {
  const Wide lots = PositionOf(key).lots;
  return Value(key.contract, lots) -
         lots * futures_.contracts.at(key.contract).settled_mark / UnitOf(key.contract);
}

Wide FuturesLedger::Owed(const PositionKey& key) const {
  const Holding& holding = PositionOf(key);
  return RoundUp(
      holding.lots * (futures_.contracts.at(key.contract).funding_index - holding.funding_index),
      UnitOf(key.contract) * PowerOfTen(8));
}

Wide FuturesLedger::AverageOf(const PositionKey& key) const {
  const Wide lots = std::abs(PositionOf(key).lots);
  return lots == 0
             ? 0
             : (2 * Absolute(PositionOf(key).cost) * UnitOf(key.contract) + lots) / (2 * lots);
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

Health FuturesLedger::HealthOf(const MarginGroup& scope) const {
  Health health;
  health.equity = scope.contract == 0 ? futures_.wallets[scope.holder].money : 0;
  for (const PositionKey& key : PositionsOf(scope)) {
    health.equity += PositionOf(key).isolated + Profit(key) - Owed(key);
    health.maintenance += Maintenance(key.contract, PositionOf(key).lots);
    ++health.holdings;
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

Wide FuturesLedger::MayLeave(Holder holder) const {
  Wide profit = 0;
  for (const PositionKey& key : PositionsOf({holder})) {
    profit += Profit(key);
  }
  return std::max<Wide>(0,
                        std::min(Available(holder) - std::max<Wide>(0, profit), Spare({holder})));
}

Wide FuturesLedger::Spare(const MarginGroup& scope) const {
  const Health health = HealthOf(scope);
  return futures_.has_safeguards && health.holdings != 0
             ? health.equity - health.maintenance - health.frozen_margin - 1
             : kHuge;
}

Wide FuturesLedger::AllowanceOf(Holder holder) const {
  Wide money = futures_.wallets[holder].money;
  Wide for_positions = 0;
  for (const ContractAccount& contract_account : futures_.wallets[holder].contract_accounts) {
    for (const Holding& holding : contract_account.holdings) {
      money += holding.isolated;
      for_positions += holding.lots != 0 ? 4 : 0;
    }
  }
  return for_positions + std::max<Wide>(0, money / PowerOfTen(8));
}

std::int64_t FuturesLedger::Closable(const PositionKey& key, bool is_buy) const {
  const std::int64_t lots = PositionOf(key).lots;
  return (lots < 0) == is_buy ? std::abs(lots) : 0;
}

Status FuturesLedger::CheckConservation() const {
  Wide money = futures_.fees;
  std::map<std::uint32_t, Wide> lots;
  for (const auto& [holder, wallet] : futures_.wallets) {
    money += wallet.money;
    for (const ContractAccount& contract_account : wallet.contract_accounts) {
      for (const Holding& holding : contract_account.holdings) {
        money += holding.isolated - holding.cost;
        lots[contract_account.contract] += holding.lots;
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

bool FuturesLedger::IsNoted(const MarginGroup& scope) const {
  return std::ranges::count(futures_.noted, scope) + std::ranges::count(futures_.waiting, scope) +
             std::ranges::count(futures_.queued, scope) !=
         0;
}

void FuturesLedger::Note(const MarginGroup& scope) {
  if (scope.holder < kFirstFund && !IsNoted(scope)) {
    futures_.noted.push_back(scope);
  }
}

void FuturesLedger::Unnote(const MarginGroup& scope) {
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

void FuturesLedger::AddIsolated(const PositionKey& key, Wide amount) {
  OpenContractAccount(key.holder, key.contract).holdings[key.is_short].isolated += amount;
  if (amount < 0) {
    Note(key);
  }
}

void FuturesLedger::Pay(const PositionKey& key, Wide amount) {
  if (IsIsolated(key) && PositionOf(key).lots != 0) {
    AddIsolated(key, -amount);
  } else {
    AddMoney(key.holder, -amount);
  }
}

void FuturesLedger::AddLots(const PositionKey& key, std::int64_t lots, Wide cost) {
  Holding& holding = OpenContractAccount(key.holder, key.contract).holdings[key.is_short];
  holding.number = holding.lots == 0 ? ++futures_.opened : holding.number;
  holding.lots += lots;
  holding.cost += cost;
  std::uint64_t& next_visit = futures_.contracts.at(key.contract).next_visit;
  if (holding.lots == 0 && next_visit == holding.number) {
    next_visit = OpenedAfter(key.contract, holding.number);
  }
  Note(MarginGroupOf(key));
}

Wide FuturesLedger::BookFunding(const PositionKey& key) {
  Contract& contract = futures_.contracts.at(key.contract);
  const Wide owed = Owed(key);
  Holding& holding = OpenContractAccount(key.holder, key.contract).holdings[key.is_short];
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
  const PositionKey& key = booking.key;
  Booked booked;
  booked.funding = BookFunding(key);
  Holding& holding = OpenContractAccount(key.holder, key.contract).holdings[key.is_short];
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
