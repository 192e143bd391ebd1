// docs/reference/futures-rules.md §9, and position reports.
#include <algorithm>
#include <cstdlib>
#include <map>

#include "base/limits.h"
#include "protocol/rules.h"
#include "testing/model/contracts.h"
#include "testing/model/durable_sessions.h"

namespace lockstep::model {

// For contract 0, the view contains only the wallet.
PositionView Contracts::ViewOf(const PositionKey& key) const {
  const Wallet& wallet = futures_.wallets[key.holder];
  PositionView view{
      .wallet = wallet.balance, .side = ledger_.SideOf(key), .is_hedged = wallet.is_hedged};
  for (const ContractAccount& contract_account : wallet.contract_accounts) {
    view.all_isolated +=
        contract_account.positions[0].isolated + contract_account.positions[1].isolated;
  }
  if (key.contract != 0) {
    view.position = ledger_.PositionOf(key);
    view.mark = futures_.contracts.at(key.contract).mark;
    view.profit = ledger_.Profit(key);
    view.maintenance = ledger_.Maintenance(key.contract, view.position.lots);
    view.leverage = ledger_.LeverageOf(key.holder, key.contract);
    view.is_isolated = ledger_.IsIsolated(key);
  }
  return view;
}

void Contracts::Report(const PositionKey& key, const PositionChange& change) {
  const std::uint64_t account =
      key.holder >= kFirstFund ? futures_.contracts.at(key.contract).fund_account : key.holder;
  PositionChange marked = change;
  marked.is_forced =
      engine_.rules_ >= kRulesOfSolvency && (change.what == sbe::HoldingChange::TAKEOVER ||
                                             change.what == sbe::HoldingChange::DELEVERAGING);
  engine_.events_.PositionUpdate(engine_.AddressOf(account, key.contract), ViewOf(key), marked);
  if (change.closed_lots != 0) {
    DurableSessions(engine_).ReportForcedFill(account,
                                              {.bought_lots = -change.closed_lots,
                                               .notional = Narrow(Absolute(change.closed_notional)),
                                               .symbol = key.contract,
                                               .cause = static_cast<std::uint8_t>(change.what)});
  }
}

void Contracts::ReportForced(const PositionKey& key, const PositionChange& change) {
  if (key.holder < kFirstFund) {
    PositionChange numbered = change;
    if (change.closed_lots != 0 && engine_.rules_ >= kRulesOfClosingTradeIds) {
      numbered.trade_id = ++engine_.symbols_.at(key.contract).last_trade_id;
    }
    Report(key, numbered);
    CancelLarger(key.holder, engine_.symbols_.at(key.contract));
    CancelUncovered(key.holder, engine_.symbols_.at(key.contract));
  }
}

// For fixed tiers, E − MM is linear in the mark price.
Wide Contracts::LiquidationPrice(const PositionKey& key) const {
  const std::uint32_t id = key.contract;
  const Contract& contract = futures_.contracts.at(id);
  const Health health = ledger_.HealthOf(ledger_.MarginGroupOf(key));
  Wide at_zero = health.equity - health.maintenance;
  std::vector<std::int64_t> moving;
  for (const PositionKey& one : ledger_.PositionsOf(ledger_.MarginGroupOf(key))) {
    if (one.contract == id) {
      moving.push_back(ledger_.PositionOf(one).lots);
      at_zero += ledger_.Maintenance(id, moving.back()) - ledger_.Value(id, moving.back());
    }
  }
  moving.resize(2);
  Wide nearest = 0;
  for (const TierRow& first : contract.tiers) {
    for (const TierRow& second : contract.tiers) {
      const Wide falls = Wide{std::abs(moving[0])} * first.maintenance_ppm +
                         Wide{std::abs(moving[1])} * second.maintenance_ppm -
                         (Wide{moving[0]} + moving[1]) * limits::kPpm;
      const Wide height =
          (at_zero + ledger_.DeductionOf(id, first) + ledger_.DeductionOf(id, second)) *
          ledger_.UnitOf(id) * limits::kPpm;
      const Wide price = falls == 0 ? 0 : RoundDown(falls > 0 ? height : -height, Absolute(falls));
      const auto is_in = [&](const TierRow& tier, std::int64_t lots) {
        return ledger_.TierOf(id, std::abs(lots) * price / ledger_.UnitOf(id)) == tier;
      };
      if (price > 0 && price <= INT64_MAX && is_in(first, moving[0]) && is_in(second, moving[1]) &&
          (nearest == 0 || Absolute(price - contract.mark) < Absolute(nearest - contract.mark))) {
        nearest = price;
      }
    }
  }
  return nearest;
}

std::uint8_t Contracts::RankOf(const PositionKey& key) const {
  if (futures_.is_fair) {
    const bool is_short = ledger_.PositionOf(key).lots < 0;
    std::multimap<Wide, Wide> by_entry_price;
    for (const PositionKey& one : ledger_.PositionsIn(key.contract)) {
      if (one.holder < kFirstFund && ledger_.Closable(one, is_short) != 0) {
        by_entry_price.emplace((is_short ? -1 : 1) * ledger_.AverageOf(one), ledger_.ScoreOf(one));
      }
    }
    Wide highest = 1;
    for (int count = 0; count < 16 && !by_entry_price.empty(); ++count) {
      highest = std::max(highest, by_entry_price.extract(by_entry_price.begin()).mapped());
    }
    return static_cast<std::uint8_t>(std::clamp<Wide>(5 * ledger_.ScoreOf(key) / highest, 0, 4));
  }
  const std::int64_t lots = ledger_.PositionOf(key).lots;
  const auto gain_of = [&](const PositionKey& one) {
    return (lots > 0 ? 1 : -1) *
           (futures_.contracts.at(key.contract).mark - ledger_.AverageOf(one));
  };
  if (lots == 0 || gain_of(key) <= 0) {
    return 0;
  }
  Wide largest = 0;
  for (const PositionKey& one : ledger_.PositionsIn(key.contract)) {
    if (one.holder < kFirstFund && ledger_.Closable(one, lots < 0) != 0) {
      largest = std::max(largest, gain_of(one));
    }
  }
  return static_cast<std::uint8_t>(std::min<Wide>(4, 5 * gain_of(key) / largest));
}

std::uint32_t Contracts::QueryPositions() {
  const Holder holder = engine_.context_.account;
  const Wallet& wallet = futures_.wallets[holder];
  engine_.events_.FuturesWalletRow(engine_.AddressOf(holder, 0), wallet, futures_.asset,
                                   ledger_.Available(holder), ledger_.Withdrawable(holder));
  std::uint32_t rows = 1;
  for (const ContractAccount& contract_account : wallet.contract_accounts) {
    for (int side = 0; side < (wallet.is_hedged ? 2 : 1); ++side, ++rows) {
      const PositionKey key{holder, contract_account.contract, side == 1};
      const OpenNotional open = ledger_.OpenOf(key);
      const Wide own_part = ledger_.InitialMargin(key, {}, contract_account.leverage);
      engine_.events_.PositionRow(
          engine_.AddressOf(holder, key.contract), ViewOf(key),
          {.average = ledger_.AverageOf(key),
           .own_part = own_part,
           .orders_part = ledger_.InitialMargin(key, open, contract_account.leverage) - own_part,
           .liquidation_price = LiquidationPrice(key),
           .open_buys = open.buys,
           .open_sells = open.sells,
           .rank = RankOf(key)});
    }
  }
  return rows;
}

std::uint32_t Contracts::WriteDefinitions(bool image) {
  for (const auto& [id, contract] : futures_.contracts) {
    engine_.events_.ContractDefinition(engine_.AddressOf(engine_.context_.account, id), contract,
                                       image);
  }
  return static_cast<std::uint32_t>(futures_.contracts.size());
}

}  // namespace lockstep::model
