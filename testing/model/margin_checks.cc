// docs/reference/futures-rules.md §7.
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

// Splits `amount` in proportion to the weights.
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

bool Contracts::RunCheck(MarginGroup group) {
  steps_ += CheckMarginGroup(group) ? 1U : 0U;
  return ++checks_ < 4 * engine_.limits_.steps_in_entry && steps_ < engine_.limits_.steps_in_entry;
}

bool Contracts::Settle() {
  while (!futures_.is_settled) {
    if (!CheckMargins() || ranked_ >= 1'024) {
      return false;
    }
    bool repeats = false;
    for (const std::uint32_t id : InOrder()) {
      repeats = (!futures_.contracts.at(id).prices.is_stale && RecoverDeficit(id)) || repeats;
    }
    futures_.is_settled = !repeats;
    if (futures_.is_settled) {
      SettleTrades();
    }
    for (auto& [id, contract] : futures_.contracts) {
      contract.settled_mark =
          repeats || contract.prices.is_stale ? contract.settled_mark : contract.mark;
    }
  }
  return true;
}

bool Contracts::SendForcedOrders() {
  while (!futures_.queued.empty() && RunCheck(futures_.queued.front())) {
  }
  return futures_.queued.empty();
}

bool Contracts::CheckMargins() {
  for (const std::uint32_t id : InOrder()) {
    if (engine_.symbols_.at(id).number < futures_.thresholds_from) {
      continue;
    }
    futures_.thresholds_from = engine_.symbols_.at(id).number;
    for (const PositionKey& key : CrossedRiskThresholds(id)) {
      if (!RunCheck(ledger_.MarginGroupOf(key))) {
        return false;
      }
    }
  }
  futures_.thresholds_from = UINT64_MAX;
  while (!futures_.waiting.empty()) {
    if (!RunCheck(futures_.waiting.front())) {
      return false;
    }
  }
  return true;
}

// Valid for the whole pass: a margin check only changes its own margin group's thresholds, and
// never sets one that is already crossed.
std::vector<PositionKey> Contracts::CrossedRiskThresholds(std::uint32_t id) const {
  const Wide mark = futures_.contracts.at(id).mark;
  // Sort key: low before high, then the threshold price, the account's age and the side.
  std::map<std::tuple<bool, Wide, std::uint64_t, bool>, PositionKey> crossed;
  ledger_.ForEachPosition(id, [&](const PositionKey& key, const Position& position) {
    if (position.low >= mark) {
      crossed[{false, -position.low, engine_.accounts_.at(key.holder).number, key.is_short}] = key;
    } else if (position.high != 0 && position.high <= mark) {
      crossed[{true, position.high, engine_.accounts_.at(key.holder).number, key.is_short}] = key;
    }
  });
  const auto keys = std::views::values(crossed);
  return {keys.begin(), keys.end()};
}

Wide Contracts::AboveTakeover(const Health& health) const {
  return health.equity - (futures_.has_safeguards ? RoundUp(3 * health.maintenance, 4) : 0);
}

bool Contracts::CheckMarginGroup(const MarginGroup& group) {
  if (futures_.has_safeguards) {
    CancelExcess(group.holder);
  }
  ledger_.UnscheduleCheck(group);
  RemoveRiskThresholds(group);
  const Health health = ledger_.HealthOf(group);
  MarginStatus& margin_status = ledger_.MarginStatusOf(group);
  if (futures_.has_safeguards ? !health.IsHealthy() && health.frozen == health.positions
                              : health.frozen != 0) {
    margin_status = futures_.has_safeguards && margin_status == MarginStatus::kInLiquidation
                        ? MarginStatus::kLow
                        : margin_status;
    ledger_.ScheduleCheck(group);
    return false;
  }
  if (!health.IsHealthy()) {
    if (std::exchange(margin_status, MarginStatus::kInLiquidation) !=
        MarginStatus::kInLiquidation) {
      CancelOrdersOf(group);
    }
    if (futures_.has_safeguards && !futures_.is_settled &&
        (futures_.is_fair ? health.equity : AboveTakeover(health)) > 0) {
      ledger_.UnscheduleCheck(group);
      futures_.queued.push_back(group);
      return false;
    }
    while (RunLiquidationStep(group)) {
    }
    ledger_.ScheduleCheck(group);
    return true;
  }
  const bool is_low =
      engine_.rules_ >= 7 && health.positions != 0 && 4 * health.equity <= 5 * health.maintenance;
  if (std::exchange(margin_status, is_low ? MarginStatus::kLow : MarginStatus::kHealthy) !=
          MarginStatus::kLow &&
      is_low) {
    for (const PositionKey& key : ledger_.PositionsOf(group)) {
      engine_.events_.MarginCall(engine_.AddressOf(key.holder, key.contract), ViewOf(key));
    }
  }
  if (group.contract == 0) {
    ForgetEmpty(group.holder, 0);
  }
  if (health.positions != 0 && !SetRiskThresholds(group, health, is_low)) {
    RemoveRiskThresholds(group);
    ledger_.ScheduleCheck(group);
  }
  return false;
}

// The positions that store the margin group's risk thresholds.
std::vector<PositionKey> Contracts::RiskThresholdsOf(const MarginGroup& group) const {
  if (group.contract != 0) {
    return {group};
  }
  std::vector<PositionKey> keys;
  for (const ContractAccount& contract_account : futures_.wallets[group.holder].contract_accounts) {
    if (!contract_account.is_isolated) {
      keys.push_back({group.holder, contract_account.contract});
    }
  }
  return keys;
}

void Contracts::RemoveRiskThresholds(const MarginGroup& group) {
  for (const PositionKey& key : RiskThresholdsOf(group)) {
    Position& position =
        ledger_.OpenContractAccount(key.holder, key.contract).positions[key.is_short];
    position.low = position.high = 0;
  }
}

bool Contracts::SetRiskThresholds(const MarginGroup& group, const Health& health, bool is_low) {
  const Wide quarters = engine_.rules_ >= 7 && !is_low ? 5 : 4;
  const Wide slack =
      health.equity - RoundUp(quarters * health.maintenance, 4) - quarters * health.positions;
  bool is_watched = slack > 0;
  for (const PositionKey& anchor : RiskThresholdsOf(group)) {
    const Contract& contract = futures_.contracts.at(anchor.contract);
    Wide net = 0;
    Wide gross = 0;
    Wide maintenance = 0;
    for (const PositionKey& key : ledger_.PositionsOf(group)) {
      const std::int64_t lots = key.contract == anchor.contract ? ledger_.PositionOf(key).lots : 0;
      net += lots;
      gross += std::abs(lots);
      maintenance += ledger_.Maintenance(key.contract, lots);
    }
    const Wide part = slack * maintenance / std::max<Wide>(1, health.maintenance) *
                      ledger_.UnitOf(anchor.contract);
    const Wide divisor =
        quarters * gross * contract.tiers.back().maintenance_ppm - 4 * net * limits::kPpm;
    Wide below = net > 0 ? part / net : kHuge;
    Wide above = divisor > 0 ? part * 4 * limits::kPpm / divisor : kHuge;
    if (is_low && gross != 0) {
      below = std::min<Wide>(below, contract.mark / 100);
      above = std::min<Wide>(above, contract.mark / 100);
    }
    Position& position =
        ledger_.OpenContractAccount(anchor.holder, anchor.contract).positions[anchor.is_short];
    position.low = std::max<Wide>(0, contract.mark - below);
    position.high = above == kHuge ? 0 : contract.mark + above;
    is_watched = is_watched && below > 0 && above > 0;
  }
  return is_watched;
}

void Contracts::CancelOrdersOf(const MarginGroup& group) {
  for (const std::uint32_t id : InOrder()) {
    Symbol& symbol = engine_.symbols_.at(id);
    std::vector<std::uint64_t> own;
    for (const auto& [order_id, order] : symbol.orders) {
      if (ledger_.MarginGroupOf(KeyOf(order)) == group) {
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
      const std::int64_t fewest = BinarySearch(before, Narrow(lots), is_enough);
      return ledger_.Value(id, held - fewest) < engine_.symbols_.at(id).filters.min_notional
                 ? held
                 : fewest;
    }
    before = Narrow(lots);
  }
  return held;
}

bool Contracts::IsFrozen(const PositionKey& key) const {
  return futures_.has_safeguards && futures_.contracts.at(key.contract).prices.is_stale;
}

std::vector<Wide> Contracts::SharesOf(const std::vector<PositionKey>& keys,
                                      const Health& health) const {
  std::vector<Wide> shares;
  std::vector<Wide> losses;
  std::vector<Wide> margins;
  Wide own = 0;
  Wide marked = 0;
  for (const PositionKey& key : keys) {
    own += OwnPnlOf(key);
    marked += ledger_.Gain(key);
  }
  for (const PositionKey& key : keys) {
    const Wide margin = ledger_.Maintenance(key.contract, ledger_.PositionOf(key).lots);
    shares.push_back(futures_.has_safeguards
                         ? (own <= health.equity      ? OwnPnlOf(key)
                            : marked <= health.equity ? ledger_.Gain(key)
                                                      : ledger_.RecentGain(key))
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

bool Contracts::RunLiquidationStep(const MarginGroup& group) {
  const Health health = ledger_.HealthOf(group);
  const auto maintenance_of = [&](const PositionKey& key) {
    return ledger_.Maintenance(key.contract, ledger_.PositionOf(key).lots);
  };
  std::vector<PositionKey> keys = ledger_.PositionsOf(group);
  std::ranges::sort(keys, {}, [&](const PositionKey& key) {
    return std::tuple(IsFrozen(key), -maintenance_of(key), ledger_.PositionOf(key).number);
  });
  if (AboveTakeover(health) <= 0) {
    for (const PositionKey& key : keys) {
      if (futures_.is_fair && health.equity > 0 && !IsFrozen(key) && Liquidate(key, health)) {
        return AboveTakeover(ledger_.HealthOf(group)) <= 0;
      }
    }
    if (group.contract == 0 && !keys.empty() && !IsFrozen(keys.front())) {
      SurrenderGains(group.holder);
    }
    const std::vector<Wide> shares = SharesOf(keys, ledger_.HealthOf(group));
    for (std::size_t i = 0; i < keys.size() && !IsFrozen(keys[i]); ++i) {
      CloseOffBook(keys[i], sbe::HoldingChange::TAKEOVER,
                   std::abs(ledger_.PositionOf(keys[i]).lots), WorthOf(keys[i], shares[i]));
    }
  } else {
    Liquidate(keys.front(), health);
  }
  return false;
}

bool Contracts::Liquidate(const PositionKey& key, const Health& health) {
  const MarginGroup group = ledger_.MarginGroupOf(key);
  const Wide share = health.equity *
                     ledger_.Maintenance(key.contract, ledger_.PositionOf(key).lots) /
                     std::max<Wide>(1, health.maintenance);
  const Wide balance_before = futures_.wallets[key.holder].balance;
  const Wide notional = SendForcedOrder(key, LotsOfStep(key, health), LimitOf(key, share));
  const Health after = ledger_.HealthOf(group);
  const Wide left = group.contract != 0 && ledger_.PositionOf(key).lots == 0
                        ? futures_.wallets[key.holder].balance - balance_before
                        : AboveTakeover(after) - (futures_.is_fair && after.positions != 0 ? 1 : 0);
  const Wide fee =
      std::min(notional * futures_.contracts.at(key.contract).liquidation_ppm / limits::kPpm, left);
  if (fee > 0) {
    ledger_.Pay(key, fee);
    ledger_.AddBalance(FundOf(key.contract), fee);
    ReportForced(key, {.what = sbe::HoldingChange::LIQUIDATION_FEE, .amount = -fee});
  }
  return notional != 0;
}

Status Contracts::Audit() const {
  for (const auto& [holder, wallet] : futures_.wallets) {
    for (const ContractAccount& contract_account : wallet.contract_accounts) {
      for (const bool is_short : {false, true}) {
        const MarginGroup group =
            ledger_.MarginGroupOf({holder, contract_account.contract, is_short});
        if (holder < kFirstFund && contract_account.positions[is_short].lots != 0 &&
            !ledger_.HealthOf(group).IsHealthy() && !WillBeChecked(group)) {
          return {StatusCode::kCorruption,
                  "account " + std::to_string(holder) + " escapes its margin check"};
        }
      }
    }
  }
  return ledger_.CheckConservation();
}

// A margin group in liquidation always has a check scheduled.
bool Contracts::WillBeChecked(const MarginGroup& group) const {
  return ledger_.IsCheckScheduled(group) ||
         std::ranges::any_of(RiskThresholdsOf(group), [&](const PositionKey& key) {
           const Contract& contract = futures_.contracts.at(key.contract);
           const Position& position = ledger_.PositionOf(key);
           const bool is_crossed = position.low >= contract.mark ||
                                   (position.high != 0 && position.high <= contract.mark);
           // A funding pass or a delisting books the funding owed; a review schedules a check.
           return contract.next_visit != 0 || contract.is_closing ||
                  (is_crossed &&
                   engine_.symbols_.at(key.contract).number >= futures_.thresholds_from);
         });
}

}  // namespace lockstep::model
