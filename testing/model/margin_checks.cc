// docs/futures-rules.md §7.
#include <algorithm>
#include <cstdlib>
#include <numeric>
#include <ranges>
#include <string>
#include <tuple>

#include "base/limits.h"
#include "testing/model/contracts.h"

namespace lockstep::model {

namespace {

// Parts of `amount` in proportion to the weights.
std::vector<Wide> PartsOf(Wide amount, const std::vector<Wide>& weights) {
  std::vector<Wide> parts;
  for (auto weight = weights.begin(); weight != weights.end(); ++weight) {
    const Wide left = std::accumulate(weight, weights.end(), Wide{0});
    parts.push_back(left == 0 ? 0 : amount * *weight / left);
    amount -= parts.back();
  }
  return parts;
}

}  // namespace

bool Contracts::TakeLook(MarginGroup scope) {
  steps_ += Look(scope) ? 1U : 0U;
  return ++looks_ < 4 * engine_.limits_.steps_in_entry && steps_ < engine_.limits_.steps_in_entry;
}

bool Contracts::Settle() {
  while (!futures_.is_settled) {
    if (!TakeLooks() || ranked_ >= 1'024) {
      return false;
    }
    bool repeats = false;
    for (const std::uint32_t id : InOrder()) {
      if (!futures_.contracts.at(id).prices.is_stale && DeficitOf(id) != 0) {
        repeats = Deleverage(id, std::abs(ledger_.PositionOf({FundOf(id), id}).lots)) || repeats;
      }
    }
    futures_.is_settled = !repeats;
    for (auto& [id, contract] : futures_.contracts) {
      contract.settled_mark =
          repeats || contract.prices.is_stale ? contract.settled_mark : contract.mark;
    }
  }
  return true;
}

bool Contracts::SendForcedOrders() {
  while (!futures_.queued.empty() && TakeLook(futures_.queued.front())) {
  }
  return futures_.queued.empty();
}

bool Contracts::TakeLooks() {
  for (const std::uint32_t id : InOrder()) {
    if (engine_.symbols_.at(id).number < futures_.alarms_from) {
      continue;
    }
    futures_.alarms_from = engine_.symbols_.at(id).number;
    for (const PositionKey& key : CrossedRiskThresholds(id)) {
      if (!TakeLook(ledger_.MarginGroupOf(key))) {
        return false;
      }
    }
  }
  futures_.alarms_from = UINT64_MAX;
  while (!futures_.waiting.empty()) {
    if (!TakeLook(futures_.waiting.front())) {
      return false;
    }
  }
  return true;
}

// A look changes only the alarms of its own scope, and sets none that is reached.
std::vector<PositionKey> Contracts::CrossedRiskThresholds(std::uint32_t id) const {
  const Wide mark = futures_.contracts.at(id).mark;
  // Whether it is a high one, its price in the order of the looks, the account's age, and the side.
  std::map<std::tuple<bool, Wide, std::uint64_t, bool>, PositionKey> reached;
  ledger_.ForEachPosition(id, [&](const PositionKey& key, const Holding& holding) {
    if (holding.low >= mark) {
      reached[{false, -holding.low, engine_.accounts_.at(key.holder).number, key.is_short}] = key;
    } else if (holding.high != 0 && holding.high <= mark) {
      reached[{true, holding.high, engine_.accounts_.at(key.holder).number, key.is_short}] = key;
    }
  });
  const auto keys = std::views::values(reached);
  return {keys.begin(), keys.end()};
}

Wide Contracts::AboveTakeover(const Health& health) const {
  return health.equity - (futures_.has_safeguards ? RoundUp(3 * health.maintenance, 4) : 0);
}

bool Contracts::Look(const MarginGroup& scope) {
  if (futures_.has_safeguards) {
    CancelExcess(scope.holder);
  }
  ledger_.Unnote(scope);
  RemoveRiskThresholds(scope);
  const Health health = ledger_.HealthOf(scope);
  Finding& finding = ledger_.FindingOf(scope);
  if (futures_.has_safeguards ? !health.IsHealthy() && health.frozen == health.holdings
                              : health.frozen != 0) {
    finding =
        futures_.has_safeguards && finding == Finding::kInLiquidation ? Finding::kLow : finding;
    ledger_.Note(scope);
    return false;
  }
  if (!health.IsHealthy()) {
    if (std::exchange(finding, Finding::kInLiquidation) != Finding::kInLiquidation) {
      CancelOrdersOf(scope);
    }
    if (futures_.has_safeguards && !futures_.is_settled && AboveTakeover(health) > 0) {
      ledger_.Unnote(scope);
      futures_.queued.push_back(scope);
      return false;
    }
    TakeStep(scope);
    ledger_.Note(scope);
    return true;
  }
  const bool is_low =
      engine_.rules_ >= 7 && health.holdings != 0 && 4 * health.equity <= 5 * health.maintenance;
  if (std::exchange(finding, is_low ? Finding::kLow : Finding::kHealthy) != Finding::kLow &&
      is_low) {
    for (const PositionKey& key : ledger_.PositionsOf(scope)) {
      engine_.events_.MarginCall(engine_.Place(key.holder, key.contract), ViewOf(key));
    }
  }
  if (scope.contract == 0) {
    ForgetEmpty(scope.holder, 0);
  }
  if (health.holdings != 0 && !SetRiskThresholds(scope, health, is_low)) {
    RemoveRiskThresholds(scope);
    ledger_.Note(scope);
  }
  return false;
}

// The holdings in which the scope has its alarms.
std::vector<PositionKey> Contracts::RiskThresholdsOf(const MarginGroup& scope) const {
  if (scope.contract != 0) {
    return {scope};
  }
  std::vector<PositionKey> keys;
  for (const ContractAccount& contract_account : futures_.wallets[scope.holder].contract_accounts) {
    if (!contract_account.is_isolated) {
      keys.push_back({scope.holder, contract_account.contract});
    }
  }
  return keys;
}

void Contracts::RemoveRiskThresholds(const MarginGroup& scope) {
  for (const PositionKey& key : RiskThresholdsOf(scope)) {
    Holding& holding = ledger_.OpenContractAccount(key.holder, key.contract).holdings[key.is_short];
    holding.low = holding.high = 0;
  }
}

bool Contracts::SetRiskThresholds(const MarginGroup& scope, const Health& health, bool is_low) {
  const Wide quarters = engine_.rules_ >= 7 && !is_low ? 5 : 4;
  const Wide slack =
      health.equity - RoundUp(quarters * health.maintenance, 4) - quarters * health.holdings;
  bool is_watched = slack > 0;
  for (const PositionKey& place : RiskThresholdsOf(scope)) {
    const Contract& contract = futures_.contracts.at(place.contract);
    Wide net = 0;
    Wide gross = 0;
    Wide maintenance = 0;
    for (const PositionKey& key : ledger_.PositionsOf(scope)) {
      const std::int64_t lots = key.contract == place.contract ? ledger_.PositionOf(key).lots : 0;
      net += lots;
      gross += std::abs(lots);
      maintenance += ledger_.Maintenance(key.contract, lots);
    }
    const Wide part = slack * maintenance / std::max<Wide>(1, health.maintenance) *
                      ledger_.UnitOf(place.contract);
    const Wide divisor =
        quarters * gross * contract.tiers.back().maintenance_ppm - 4 * net * limits::kPpm;
    Wide below = net > 0 ? part / net : kHuge;
    Wide above = divisor > 0 ? part * 4 * limits::kPpm / divisor : kHuge;
    if (is_low && gross != 0) {
      below = std::min<Wide>(below, contract.mark / 100);
      above = std::min<Wide>(above, contract.mark / 100);
    }
    Holding& holding =
        ledger_.OpenContractAccount(place.holder, place.contract).holdings[place.is_short];
    holding.low = std::max<Wide>(0, contract.mark - below);
    holding.high = above == kHuge ? 0 : contract.mark + above;
    is_watched = is_watched && below > 0 && above > 0;
  }
  return is_watched;
}

void Contracts::CancelOrdersOf(const MarginGroup& scope) {
  for (const std::uint32_t id : InOrder()) {
    Symbol& symbol = engine_.symbols_.at(id);
    std::vector<std::uint64_t> own;
    for (const auto& [order_id, order] : symbol.orders) {
      if (ledger_.MarginGroupOf(KeyOf(order)) == scope) {
        own.push_back(order_id);
      }
    }
    for (const std::uint64_t order_id : own) {
      engine_.CancelResting(symbol, order_id, sbe::EndReason::LIQUIDATION, {});
    }
  }
}

std::int64_t Contracts::LotsOfStep(const PositionKey& key, const Health& health) const {
  const std::uint32_t id = key.contract;
  const Contract& contract = futures_.contracts.at(id);
  const std::int64_t held = std::abs(ledger_.PositionOf(key).lots);
  const auto is_enough = [&](std::int64_t lots) {
    const Wide fee = ledger_.Value(id, lots) * contract.liquidation_ppm / limits::kPpm;
    return 4 * (health.equity - fee) >= 5 * (health.maintenance - ledger_.Maintenance(id, held) +
                                             ledger_.Maintenance(id, held - lots));
  };
  std::int64_t before = 0;
  for (auto tier = contract.tiers.rbegin(); tier != contract.tiers.rend(); ++tier) {
    const Wide lots = held - RoundUp(tier->floor * ledger_.UnitOf(id), contract.mark);
    if (lots <= before) {
      continue;
    }
    if (is_enough(Narrow(lots))) {
      const std::int64_t fewest = FirstByHalving(before, Narrow(lots), is_enough);
      return ledger_.Value(id, held - fewest) < engine_.symbols_.at(id).filters.min_notional
                 ? held
                 : fewest;
    }
    before = Narrow(lots);
  }
  return held;
}

bool Contracts::Stays(const PositionKey& key) const {
  return futures_.has_safeguards && futures_.contracts.at(key.contract).prices.is_stale;
}

std::vector<Wide> Contracts::SharesOf(const std::vector<PositionKey>& keys,
                                      const Health& health) const {
  std::vector<Wide> shares;
  std::vector<Wide> losses;
  std::vector<Wide> margins;
  for (const PositionKey& key : keys) {
    const Wide margin = ledger_.Maintenance(key.contract, ledger_.PositionOf(key).lots);
    shares.push_back(futures_.has_safeguards
                         ? ledger_.Gain(key)
                         : health.equity * margin / std::max<Wide>(1, health.maintenance));
    losses.push_back(std::max<Wide>(0, -shares.back()));
    margins.push_back(std::max<Wide>(1, margin));
  }
  const Wide rest = health.equity - std::accumulate(shares.begin(), shares.end(), Wide{0});
  if (!futures_.has_safeguards) {
    shares.back() += rest;
    return shares;
  }
  if (rest < 0) {
    return PartsOf(health.equity, margins);
  }
  const Wide cover = std::min(rest, std::accumulate(losses.begin(), losses.end(), Wide{0}));
  for (std::size_t i = 0; i < keys.size(); ++i) {
    shares[i] += PartsOf(cover, losses)[i] + PartsOf(rest - cover, margins)[i];
  }
  return shares;
}

void Contracts::TakeStep(const MarginGroup& scope) {
  const Health health = ledger_.HealthOf(scope);
  const auto maintenance_of = [&](const PositionKey& key) {
    return ledger_.Maintenance(key.contract, ledger_.PositionOf(key).lots);
  };
  std::vector<PositionKey> keys = ledger_.PositionsOf(scope);
  std::ranges::sort(keys, {}, [&](const PositionKey& key) {
    return std::tuple(Stays(key), -maintenance_of(key), ledger_.PositionOf(key).number);
  });
  if (AboveTakeover(health) <= 0) {
    const std::vector<Wide> shares = SharesOf(keys, health);
    for (std::size_t i = 0; i < keys.size() && !Stays(keys[i]); ++i) {
      Hand(keys[i], sbe::HoldingChange::TAKEOVER, std::abs(ledger_.PositionOf(keys[i]).lots),
           WorthOf(keys[i], shares[i]));
    }
    return;
  }
  const PositionKey key = keys.front();
  const Wide share = health.equity * maintenance_of(key) / std::max<Wide>(1, health.maintenance);
  const Wide money_before = futures_.wallets[key.holder].money;
  const Wide notional = Force(key, LotsOfStep(key, health), LimitOf(key, share));
  const Wide left = scope.contract != 0 && ledger_.PositionOf(key).lots == 0
                        ? futures_.wallets[key.holder].money - money_before
                        : AboveTakeover(ledger_.HealthOf(scope));
  const Wide fee =
      std::min(notional * futures_.contracts.at(key.contract).liquidation_ppm / limits::kPpm, left);
  if (fee > 0) {
    ledger_.Pay(key, fee);
    ledger_.AddMoney(FundOf(key.contract), fee);
    ReportForced(key, {.what = sbe::HoldingChange::LIQUIDATION_FEE, .amount = -fee});
  }
}

Status Contracts::Audit() const {
  for (const auto& [holder, wallet] : futures_.wallets) {
    for (const ContractAccount& contract_account : wallet.contract_accounts) {
      for (const bool is_short : {false, true}) {
        const MarginGroup scope =
            ledger_.MarginGroupOf({holder, contract_account.contract, is_short});
        if (holder < kFirstFund && contract_account.holdings[is_short].lots != 0 &&
            !ledger_.HealthOf(scope).IsHealthy() && !WillBeLookedAt(scope)) {
          return {StatusCode::kCorruption, "account " + std::to_string(holder) + " is overlooked"};
        }
      }
    }
  }
  return ledger_.CheckConservation();
}

// A scope that is in liquidation is always noted.
bool Contracts::WillBeLookedAt(const MarginGroup& scope) const {
  return ledger_.IsNoted(scope) ||
         std::ranges::any_of(RiskThresholdsOf(scope), [&](const PositionKey& key) {
           const Contract& contract = futures_.contracts.at(key.contract);
           const Holding& holding = ledger_.PositionOf(key);
           const bool is_reached =
               holding.low >= contract.mark || (holding.high != 0 && holding.high <= contract.mark);
           // A visit, or the closing, books what is owed; a review notes the scope.
           return contract.next_visit != 0 || contract.is_closing ||
                  (is_reached && engine_.symbols_.at(key.contract).number >= futures_.alarms_from);
         });
}

}  // namespace lockstep::model
