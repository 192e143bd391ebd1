// docs/reference/futures-rules.md §8: the funds, and deleveraging.
#include <algorithm>
#include <cstdlib>
#include <map>
#include <ranges>

#include "base/limits.h"
#include "testing/model/contracts.h"

namespace lockstep::model {

Wide Contracts::DeficitOf(std::uint32_t id) const {
  const PositionKey fund{FundOf(id), id};
  const Wide missing = -ledger_.HealthOf({fund.holder}).equity;
  if (!futures_.has_safeguards) {
    return std::max<Wide>(0, missing);
  }
  const Wide loss =
      std::min({-ledger_.Profit(fund), -ledger_.Gain(fund),
                futures_.holds_gains ? std::max<Wide>(0, -ledger_.RecentGain(fund)) : kHuge});
  const Wide new_debt = missing - futures_.contracts.at(id).old_debt;
  return std::max<Wide>({0, std::min(missing, loss), std::min(new_debt, loss + 100)});
}

Wide Contracts::DebtOf(std::uint32_t id) const {
  const PositionKey fund{FundOf(id), id};
  const Wide profit = std::max<Wide>(0, ledger_.Profit(fund));
  return std::max<Wide>(0, profit - ledger_.HealthOf({fund.holder}).equity);
}

bool Contracts::RecoverDeficit(std::uint32_t id) {
  const PositionKey fund{FundOf(id), id};
  const auto deleverage = [&](Spared spared) {
    const std::int64_t lots = std::abs(ledger_.PositionOf(fund).lots);
    return lots != 0 && DeficitOf(id) != 0 && Deleverage(id, lots, spared);
  };
  const auto uncovered = [&] {
    return std::min(-ledger_.HealthOf({fund.holder}).equity - futures_.contracts.at(id).old_debt,
                    -ledger_.RecentGain(fund));
  };
  if (deleverage(futures_.holds_gains ? Spared::kAllButGains : Spared::kNobody)) {
    return true;
  }
  if (!futures_.holds_gains || uncovered() <= 0) {
    return false;
  }
  ranked_ += 1'024;
  return TakeHaircuts(id, uncovered(), true) || TakeHaircuts(id, uncovered(), false) ||
         deleverage(Spared::kNobody);
}

void Contracts::RunFund(std::uint32_t id) {
  const PositionKey fund{FundOf(id), id};
  const Position& position = ledger_.PositionOf(fund);
  if (position.lots == 0) {
    return;
  }
  const auto equity = [&] { return std::max<Wide>(0, ledger_.HealthOf({fund.holder}).equity); };
  const auto limit = [&] {
    const Wide credit = ledger_.FindContractAccount(fund.holder, id)->fee_credit;
    return futures_.has_safeguards
               ? LimitOf(fund, std::min(std::max<Wide>(0, ledger_.Profit(fund)) + credit, equity()))
               : BandLimit(id, position.lots < 0, 1);
  };
  while (SendForcedOrder(fund, std::abs(position.lots), limit()) != 0 && futures_.is_fair &&
         position.lots != 0) {
  }
  if (ExcessOf(id) > 0) {
    Deleverage(id, Narrow(ExcessOf(id)), Spared::kEarlyTrades);
  }
}

Wide Contracts::ExcessOf(std::uint32_t id) const {
  const Wide equity = futures_.has_safeguards && DebtOf(id) != 0
                          ? 0
                          : std::max<Wide>(0, ledger_.HealthOf({FundOf(id)}).equity);
  return std::abs(ledger_.PositionOf({FundOf(id), id}).lots) -
         (futures_.is_fair ? 10 : 5) * equity * ledger_.UnitOf(id) / futures_.contracts.at(id).mark;
}

std::vector<PositionKey> Contracts::RankedAgainst(std::uint32_t id, std::int64_t fund_lots) {
  std::multimap<Wide, PositionKey> by_rank;
  for (const PositionKey& key : ledger_.PositionsIn(id)) {
    if (ledger_.Closable(key, fund_lots > 0) != 0) {
      by_rank.emplace(futures_.is_fair ? -ledger_.ScoreOf(key)
                      : fund_lots > 0  ? -ledger_.AverageOf(key)
                                       : ledger_.AverageOf(key),
                      key);
    }
  }
  std::vector<PositionKey> ranked;
  std::ranges::copy(std::views::values(by_rank), std::back_inserter(ranked));
  ranked_ += futures_.is_fair ? ranked.size() / 16 : 0;
  ranked.resize(std::min<std::size_t>(ranked.size(), 1'024));
  return ranked;
}

bool Contracts::Deleverage(std::uint32_t id, std::int64_t wanted, Spared spared) {
  const PositionKey fund{FundOf(id), id};
  const std::int64_t fund_lots = ledger_.PositionOf(fund).lots;
  const Wide deficit = DeficitOf(id);
  const Wide worth = WorthOf(fund, -deficit);
  const Contract& contract = futures_.contracts.at(id);
  const auto price_of = [&](std::int64_t lots) {
    return futures_.has_safeguards && fund_lots > 0 ? RoundUp(worth * lots, fund_lots)
                                                    : RoundDown(worth * lots, std::abs(fund_lots));
  };
  const auto loss_of = [&](std::int64_t lots, Wide mark) {
    const Wide above_mark = price_of(lots) - lots * mark / ledger_.UnitOf(id);
    return fund_lots > 0 ? above_mark : -above_mark;
  };
  const auto exceeds_gain = [&](const PositionKey& key, std::int64_t lots) {
    const Wide gain = ledger_.RecentGain(key) + ledger_.UnsettledOf(key).carried;
    return spared == Spared::kEarlyTrades
               ? -ledger_.UnsettledOf(key).carried * limits::kPpm >
                     Absolute(ledger_.Value(id, ledger_.PositionOf(key).lots)) *
                         contract.tiers.front().maintenance_ppm
               : spared == Spared::kAllButGains &&
                     (gain <= 0 || loss_of(lots, contract.mark) > gain + 200);
  };
  const auto capacity_of = [&](const PositionKey& key) {
    const std::int64_t held = std::abs(ledger_.PositionOf(key).lots);
    const Health health = ledger_.HealthOf(ledger_.MarginGroupOf(key));
    const auto is_too_much = [&](std::int64_t lots) {
      return exceeds_gain(key, lots) || health.equity - loss_of(lots, contract.mark) <=
                                            health.maintenance - ledger_.Maintenance(id, held) +
                                                ledger_.Maintenance(id, held - lots);
    };
    return is_too_much(held) ? BinarySearch(0, held, is_too_much) - 1 : held;
  };

  const std::vector<PositionKey> others = RankedAgainst(id, fund_lots);
  const std::size_t batch = futures_.has_safeguards ? 1 : 64;
  std::vector<std::int64_t> given(others.size());
  for (std::size_t first = 0; first < others.size() && wanted != 0; first += batch) {
    const std::size_t end = std::min(first + batch, others.size());
    Wide capacity = 0;
    for (std::size_t i = first; i < end; ++i) {
      capacity += capacity_of(others[i]);
      ++ranked_;
    }
    const Wide batch_lots = std::min<Wide>(wanted, capacity);
    Wide left = batch_lots;
    for (std::size_t i = first; i < end && capacity != 0; ++i) {
      given[i] = Narrow(batch_lots * capacity_of(others[i]) / capacity);
      left -= given[i];
    }
    for (std::size_t i = first; i < end && left != 0; ++i) {
      if (given[i] < capacity_of(others[i])) {
        ++given[i];
        --left;
      }
    }
    wanted -= Narrow(batch_lots);
  }
  for (std::size_t i = 0; i < others.size(); ++i) {
    if (given[i] != 0) {
      CloseOffBook(others[i], sbe::HoldingChange::DELEVERAGING, given[i], price_of(given[i]));
    }
  }
  if (!futures_.has_safeguards || deficit == 0 || wanted == 0) {
    return false;
  }

  const std::int64_t after_first = wanted;
  for (const PositionKey& key : RankedAgainst(id, fund_lots)) {
    const MarginGroup group = ledger_.MarginGroupOf(key);
    const auto is_too_much = [&](std::int64_t some) { return exceeds_gain(key, some); };
    const std::int64_t most = std::min(wanted, std::abs(ledger_.PositionOf(key).lots));
    const std::int64_t lots = is_too_much(most) ? BinarySearch(0, most, is_too_much) - 1 : most;
    const Wide equity = ledger_.HealthOf(group).equity;
    Wide settled = equity;
    for (const PositionKey& one : ledger_.PositionsOf(group)) {
      settled -= ledger_.Gain(one);
    }
    ranked_ += most != 0 ? 1 : 0;
    const Wide lacking =
        std::max<Wide>(0, std::min(loss_of(lots, contract.mark) - equity,
                                   loss_of(lots, contract.settled_mark) - settled));
    if (lots != 0 && lacking <= (futures_.is_fair ? 200 : 0)) {
      CloseOffBook(key, sbe::HoldingChange::DELEVERAGING, lots,
                   price_of(lots) + (fund_lots > 0 ? -lacking : lacking));
      ledger_.UnscheduleCheck(group);
      futures_.waiting.push_back(group);
      wanted -= lots;
    }
  }
  return wanted != after_first;
}

}  // namespace lockstep::model
