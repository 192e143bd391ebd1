// docs/reference/futures-rules.md: unsettled gains (§1, §4 and §6) and haircuts (§8).
#include <algorithm>
#include <map>
#include <ranges>
#include <tuple>
#include <utility>

#include "base/limits.h"
#include "testing/model/contracts.h"

namespace lockstep::model {

Unsettled FuturesLedger::UnsettledOf(const PositionKey& key) const {
  const auto found = std::ranges::find(futures_.unsettled, key, &Unsettled::key);
  return found == futures_.unsettled.end() ? Unsettled{} : *found;
}

Unsettled& FuturesLedger::OpenUnsettled(const PositionKey& key) {
  const auto found = std::ranges::find(futures_.unsettled, key, &Unsettled::key);
  return found != futures_.unsettled.end() ? *found
                                           : futures_.unsettled.emplace_back(Unsettled{key});
}

Wide FuturesLedger::HeldFor(const PositionKey& key) const {
  const Unsettled record = UnsettledOf(key);
  const Wide traded = record.gain + std::max<Wide>(0, record.carried);
  if (!IsIsolated(key) || PositionOf(key).lots == 0) {
    return std::max<Wide>(0, traded + Gain(key));
  }
  const Health health = HealthOf(key);
  const Wide spare = health.equity - Gain(key) - health.maintenance;
  return std::max<Wide>(0, std::min(traded, traded - spare));
}

Wide FuturesLedger::Held(const MarginGroup& group) const {
  if (!futures_.holds_gains) {
    return 0;
  }
  if (group.contract != 0) {
    return std::max<Wide>(0, Gain(group));
  }
  Wide held = 0;
  for (const std::uint32_t id : std::views::keys(futures_.contracts)) {
    held += HeldFor({group.holder, id, false}) + HeldFor({group.holder, id, true});
  }
  return held;
}

void Contracts::CarryEarlyTrade(const Bookings& match) {
  const std::uint32_t id = match.maker.key.contract;
  const Wide value = ledger_.Value(id, Absolute(match.maker.lots));
  const bool is_early = Absolute(match.maker.notional - value) * limits::kPpm >
                        value * futures_.contracts.at(id).tiers.front().maintenance_ppm;
  const int settlements = is_early ? 10
                                   : std::max(ledger_.UnsettledOf(match.maker.key).settlements,
                                              ledger_.UnsettledOf(match.taker.key).settlements);
  for (const Booking& side : {match.maker, match.taker}) {
    Unsettled& record = ledger_.OpenUnsettled(side.key);
    record.settlements = settlements;
    record.early += settlements == 0 ? 0 : (side.lots > 0 ? 1 : -1) * (value - side.notional);
  }
}

void Contracts::SettleTrades() {
  const auto settles = [&](const Unsettled& one) { return !IsFrozen(one.key); };
  std::map<std::uint32_t, Wide> gains;
  std::map<std::uint32_t, Wide> losses;
  for (Unsettled& one : futures_.unsettled | std::views::filter(settles)) {
    const Wide traded = std::exchange(one.early, 0) + one.carried;
    const Wide left = std::exchange(one.gain, 0) + one.carried + ledger_.Gain(one.key);
    one.carried = one.settlements-- == 0 ? 0
                  : traded > 0           ? std::clamp<Wide>(left, 0, traded)
                                         : std::clamp<Wide>(left, traded, 0);
    (one.carried > 0 ? gains : losses)[one.key.contract] += Absolute(one.carried);
  }
  for (Unsettled& one : futures_.unsettled | std::views::filter(settles)) {
    if (const std::uint32_t id = one.key.contract; one.carried > 0 && gains[id] > losses[id]) {
      one.carried = one.carried * losses[id] / gains[id];
    }
  }
  std::erase_if(futures_.unsettled,
                [&](const Unsettled& one) { return settles(one) && one.carried == 0; });
}

Wide Contracts::HeldByFund(std::uint32_t id) const {
  return futures_.holds_gains ? ledger_.HeldFor({FundOf(id), id}) : 0;
}

void Contracts::PayHaircut(const PositionKey& key, Wide from_wallet, Wide from_margin) {
  const Wide amount = from_wallet + from_margin;
  ledger_.AddBalance(key.holder, -from_wallet);
  if (from_margin != 0) {
    ledger_.AddIsolated(key, -from_margin);
  }
  ledger_.AddBalance(FundOf(key.contract), amount);
  ledger_.OpenUnsettled(key).gain -= amount;
  ledger_.OpenUnsettled({FundOf(key.contract), key.contract}).gain += amount;
  ReportForced(
      key, {.what = sbe::HoldingChange::LIQUIDATION_FEE, .amount = -amount, .is_haircut = true});
}

bool Contracts::TakeHaircuts(std::uint32_t id, Wide due, bool counts_carried) {
  std::map<std::tuple<Wide, std::uint64_t, bool>, PositionKey> winners;
  for (const auto& [holder, account] : engine_.accounts_) {
    for (const bool is_short : {false, true}) {
      const PositionKey key{holder, id, is_short};
      const Wide gain =
          ledger_.RecentGain(key) + (counts_carried ? ledger_.UnsettledOf(key).carried : 0);
      if (gain > 0) {
        winners[{-gain, account.number, is_short}] = key;
      }
    }
  }
  const Wide all = due;
  for (const auto& [rank, key] : winners | std::views::take(1'024)) {
    const Wide wanted = std::min(due, -std::get<0>(rank));
    const Wide equity = ledger_.HealthOf({key.holder}).equity;
    Wide without_losses = equity;
    for (const PositionKey& one : ledger_.PositionsOf({key.holder})) {
      without_losses -= std::min<Wide>(0, ledger_.Gain(one));
    }
    Wide from_wallet = std::min(
        wanted, std::max<Wide>({0, equity, std::min(ledger_.RecentGain(key), without_losses)}));
    Wide from_margin = 0;
    if (ledger_.IsIsolated(key) && ledger_.PositionOf(key).lots != 0) {
      from_wallet = std::min(from_wallet, ledger_.HeldFor(key));
      from_margin = std::clamp<Wide>(ledger_.HealthOf(key).equity, 0, wanted - from_wallet);
    }
    if (from_wallet + from_margin != 0) {
      due -= from_wallet + from_margin;
      PayHaircut(key, from_wallet, from_margin);
    }
    for (const auto& [group, paid] :
         {std::pair(MarginGroup{key.holder}, from_wallet), std::pair(key, from_margin)}) {
      if (paid != 0) {
        ledger_.UnscheduleCheck(group);
        futures_.waiting.push_back(group);
      }
    }
  }
  return due != all;
}

Wide Contracts::OwnPnlOf(const PositionKey& key) const {
  return std::max(ledger_.RecentGain(key) + std::max<Wide>(0, ledger_.UnsettledOf(key).carried),
                  std::min<Wide>(0, ledger_.Gain(key)));
}

void Contracts::SurrenderGains(Holder holder) {
  Wide cover = ledger_.HealthOf({holder}).equity;
  const std::vector<PositionKey> open = ledger_.PositionsOf({holder});
  for (const PositionKey& key : open) {
    cover -= OwnPnlOf(key);
  }
  const std::vector<Unsettled> records = futures_.unsettled;
  for (const Unsettled& one : std::views::reverse(records)) {
    if (one.key.holder == holder && std::ranges::count(open, one.key) == 0) {
      if (const Wide amount = std::min(cover, ledger_.HeldFor(one.key)); amount > 0) {
        cover -= amount;
        PayHaircut(one.key, amount, 0);
      }
    }
  }
}

}  // namespace lockstep::model
