#include "engine/perpetual/risk/margin.h"

#include <algorithm>
#include <array>
#include <cstddef>

#include "engine/perpetual/risk/funding.h"
#include "engine/perpetual/risk/held_gains.h"

namespace lockstep {
namespace {

constexpr Int128 Absolute(Int128 amount) { return amount < 0 ? -amount : amount; }

// The collateral and margin of an account's cross positions and all its orders.
struct CrossMargin {
  Int128 wallet;   // less funding that is owed
  Int128 profit;   // unrealised
  Int128 initial;  // of cross positions and all orders
};

CrossMargin CrossMarginOf(const FuturesState& state, std::uint32_t account) {
  const FuturesAccount& owner = state.Account(account);
  CrossMargin sum{.wallet = owner.wallet, .profit = 0, .initial = 0};
  for (std::uint32_t slot = owner.first_contract_account; slot != 0;
       slot = state.ContractAccountAt(slot).next) {
    const ContractAccount& contract_account = state.ContractAccountAt(slot);
    const FuturesContract& contract = state.Contract(contract_account.contract);
    for (std::uint32_t position = 2 * slot; position < 2 * slot + 2; ++position) {
      const Position& record = state.PositionAt(position);
      if (record.lots == 0 && record.open_buys == 0 && record.open_sells == 0) {
        continue;
      }
      if (contract_account.is_isolated) {
        sum.initial += OrderMargin(state, position);
      } else {
        const std::int64_t value = contract.spec.Value(record.lots, contract.mark);
        sum.initial +=
            InitialMargin(value, record.open_buys, record.open_sells, contract_account.leverage);
        sum.profit += value - record.cost;
        sum.wallet -= FundingDue(contract, record);
      }
    }
  }
  return sum;
}

// Ignores the positions in the contract `excluded`, unless that is 0.
MarginGroupHealth SumHealth(const FuturesState& state, const MarginGroup& group, Int128 equity,
                            std::uint32_t excluded) {
  Int128 maintenance = 0;
  Int128 frozen_margin = 0;
  Int128 frozen_maintenance = 0;
  Int128 mark_gains = 0;
  Int128 mark_losses = 0;
  std::uint32_t positions = 0;
  std::uint32_t frozen = 0;
  ForEachPosition(state, group, [&](std::uint32_t position) {
    if (state.ContractAccountOf(position).contract == excluded) {
      return;
    }
    const Position& record = state.PositionAt(position);
    const FuturesContract& contract = state.Contract(state.ContractAccountOf(position).contract);
    const std::int64_t value = contract.spec.Value(record.lots, contract.mark);
    equity += Int128{value} - record.cost + record.isolated - FundingDue(contract, record);
    maintenance += contract.spec.Maintenance(value);
    ++positions;
    if (contract.is_stale) [[unlikely]] {
      frozen_margin += FrozenMargin(state.safeguards(), contract, value);
      frozen_maintenance += contract.spec.Maintenance(value);
      ++frozen;
    }
    if (contract.mark != contract.settled_mark) [[unlikely]] {
      const std::int64_t gain = GainOf(contract, record);
      (gain > 0 ? mark_gains : mark_losses) += Absolute(gain);
    }
  });
  return {.equity = ToAmount(equity),
          .maintenance = ToAmount(maintenance),
          .positions = positions,
          .frozen = frozen,
          .frozen_margin = ToAmount(frozen_margin),
          .frozen_maintenance = ToAmount(frozen_maintenance),
          .mark_gains = ToAmount(mark_gains),
          .mark_losses = ToAmount(mark_losses)};
}

// Solves equity = maintenance margin for one contract. In hedge mode two positions move with its
// mark, and each of them may be in any tier at that price.
class LiquidationSearch {
 public:
  explicit LiquidationSearch(const FuturesContract& contract) : contract_(contract) {}

  void Add(const Position& position) { positions_[count_++] = &position; }

  // `surplus` is the group's equity minus its maintenance margin, as if these positions had no
  // value and needed no margin.
  std::int64_t Nearest(Int128 surplus) {
    const ContractSpec& spec = contract_.spec;
    const std::size_t second_tiers = count_ == 2 ? spec.tier_count : 1;
    for (std::size_t first = 0; first < spec.tier_count; ++first) {
      for (std::size_t second = 0; second < second_tiers; ++second) {
        Try(surplus, {first, second});
      }
    }
    return nearest_;
  }

 private:
  void Try(Int128 surplus, const std::array<std::size_t, 2>& tiers) {
    const ContractSpec& spec = contract_.spec;
    Int128 slope = 0;
    for (std::size_t i = 0; i < count_; ++i) {
      const MarginTier& tier = spec.tiers[tiers[i]];
      slope += static_cast<Int128>(std::abs(positions_[i]->lots)) * tier.rate_ppm -
               static_cast<Int128>(positions_[i]->lots) * limits::kPpm;
      surplus += tier.deduction;
    }
    if (slope == 0) {
      return;
    }
    const Int128 product = surplus * spec.LotsPerUnit() * limits::kPpm;
    const Int128 price = slope > 0 ? DivideDown(product, slope) : DivideDown(-product, -slope);
    if (price <= 0 || price > INT64_MAX) {
      return;
    }
    for (std::size_t i = 0; i < count_; ++i) {
      const std::int64_t notional =
          ToAmount(std::abs(positions_[i]->lots) * price / spec.LotsPerUnit());
      if (&spec.TierOf(notional) != &spec.tiers[tiers[i]]) {
        return;
      }
    }
    if (nearest_ == 0 ||
        Absolute(price - contract_.mark) < Absolute(Int128{nearest_} - contract_.mark)) {
      nearest_ = static_cast<std::int64_t>(price);
    }
  }

  const FuturesContract& contract_;
  std::array<const Position*, 2> positions_{};
  std::size_t count_ = 0;
  std::int64_t nearest_ = 0;
};

}  // namespace

std::int64_t UnrealisedPnl(const FuturesContract& contract, const Position& position) {
  return contract.spec.Value(position.lots, contract.mark) - position.cost;
}

std::int64_t GainOf(const FuturesContract& contract, const Position& position) {
  return contract.spec.Value(position.lots, contract.mark) -
         contract.spec.Value(position.lots, contract.settled_mark);
}

MarginGroupHealth HealthOf(const FuturesState& state, const MarginGroup& group) {
  return SumHealth(state, group, group.contract == 0 ? state.Account(group.account).wallet : 0, 0);
}

MarginGroupHealth HealthElsewhere(const FuturesState& state, std::uint32_t account,
                                  std::uint32_t contract) {
  return SumHealth(state, {.account = account, .contract = 0, .side = PositionSide::kBoth}, 0,
                   contract);
}

std::int64_t SpareEquity(const FuturesState& state, const MarginGroup& group) {
  const MarginGroupHealth health = HealthOf(state, group);
  const std::int64_t held = HeldGains(state, group, health);
  if (health.positions == 0 || (!state.Has(Safeguard::kHealthy) && health.frozen_margin == 0)) {
    return held == 0 ? limits::kMaxAmount : health.equity - held;
  }
  return ToAmount(Int128{health.equity} - held - health.maintenance - health.frozen_margin - 1);
}

std::int64_t OrderAllowance(const FuturesState& state, std::uint32_t account) {
  constexpr std::int64_t kOrdersPerPosition = 4;
  constexpr std::int64_t kCollateralPerOrder = 100'000'000;  // one whole unit
  std::int64_t collateral = state.Account(account).wallet;
  std::int64_t positions = 0;
  for (std::uint32_t contract_account = state.Account(account).first_contract_account;
       contract_account != 0; contract_account = state.ContractAccountAt(contract_account).next) {
    for (const Position& position : state.ContractAccountAt(contract_account).positions) {
      collateral += position.isolated;
      positions += position.lots != 0 ? 1 : 0;
    }
  }
  return kOrdersPerPosition * positions +
         std::max<std::int64_t>(0, collateral) / kCollateralPerOrder;
}

std::int64_t InitialMargin(std::int64_t value, std::int64_t buys, std::int64_t sells,
                           std::int32_t leverage) {
  const Int128 exposure = std::max(Int128{value} + buys, Int128{sells} - value);
  return ToAmount(DivideUp(exposure, leverage));
}

std::int64_t PositionMargin(const FuturesState& state, std::uint32_t position) {
  const ContractAccount& contract_account = state.ContractAccountOf(position);
  const FuturesContract& contract = state.Contract(contract_account.contract);
  return InitialMargin(contract.spec.Value(state.PositionAt(position).lots, contract.mark), 0, 0,
                       contract_account.leverage);
}

std::int64_t OrderMargin(const FuturesState& state, std::uint32_t position) {
  const ContractAccount& contract_account = state.ContractAccountOf(position);
  const Position& record = state.PositionAt(position);
  const FuturesContract& contract = state.Contract(contract_account.contract);
  if (record.open_buys == 0 && record.open_sells == 0) {
    return 0;
  }
  return InitialMargin(contract.spec.Value(record.lots, contract.mark), record.open_buys,
                       record.open_sells, contract_account.leverage) -
         PositionMargin(state, position);
}

std::int64_t IsolatedMargins(const FuturesState& state, std::uint32_t account) {
  std::int64_t sum = 0;
  for (std::uint32_t contract_account = state.Account(account).first_contract_account;
       contract_account != 0; contract_account = state.ContractAccountAt(contract_account).next) {
    for (const Position& position : state.ContractAccountAt(contract_account).positions) {
      sum += position.isolated;
    }
  }
  return sum;
}

std::int64_t Available(const FuturesState& state, std::uint32_t account) {
  const CrossMargin margin = CrossMarginOf(state, account);
  return ToAmount(margin.wallet + margin.profit - margin.initial);
}

CachedMargin& CachedMarginOf(const FuturesState& state, std::uint32_t account) {
  CachedMargin* const known = state.margin_cache.Find(account);
  return known != nullptr ? *known
                          : state.margin_cache.Add(account, OrderAllowance(state, account));
}

std::int64_t Withdrawable(const FuturesState& state, std::uint32_t account) {
  const CrossMargin margin = CrossMarginOf(state, account);
  const Int128 unused = margin.wallet + std::min<Int128>(0, margin.profit) - margin.initial;
  const std::int64_t spare =
      SpareEquity(state, {.account = account, .contract = 0, .side = PositionSide::kBoth});
  return ToAmount(std::max<Int128>(0, std::min<Int128>(unused, spare)));
}

std::int64_t LiquidationPrice(const FuturesState& state, std::uint32_t position) {
  const MarginGroup group = state.MarginGroupOf(position);
  const std::uint32_t own = state.ContractAccountOf(position).contract;
  const FuturesContract& contract = state.Contract(own);
  const MarginGroupHealth health = HealthOf(state, group);
  Int128 surplus = Int128{health.equity} - health.maintenance;
  LiquidationSearch search(contract);
  ForEachPosition(state, group, [&](std::uint32_t other) {
    if (state.ContractAccountOf(other).contract == own) {
      const Position& record = state.PositionAt(other);
      surplus +=
          Int128{contract.spec.Maintenance(contract.spec.Value(record.lots, contract.mark))} -
          contract.spec.Value(record.lots, contract.mark);
      search.Add(record);
    }
  });
  return search.Nearest(surplus);
}

}  // namespace lockstep
