#include "engine/perpetual/risk/margin.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <cstdlib>

#include "base/int128.h"
#include "base/limits.h"
#include "engine/perpetual/pricing/rounding.h"
#include "engine/perpetual/risk/contract_spec.h"
#include "engine/perpetual/risk/funding.h"
#include "engine/perpetual/risk/risk_records.h"
#include "engine/perpetual/risk/risk_state.h"
#include "engine/config/safeguards.h"

namespace lockstep {
namespace {

constexpr Int128 Absolute(Int128 amount) { return amount < 0 ? -amount : amount; }

// What an account has for its cross holdings and all its orders.
struct CrossMargin {
  Int128 wallet;   // less funding that is owed
  Int128 profit;   // not realised
  Int128 initial;  // of cross holdings and all orders
};

CrossMargin CrossMarginOf(const FuturesState& state, std::uint32_t account) {
  const FuturesAccount& owner = state.Account(account);
  CrossMargin sum{.wallet = owner.wallet, .profit = 0, .initial = 0};
  for (std::uint32_t slot = owner.first_contract_account; slot != 0;
       slot = state.ContractAccountAt(slot).next) {
    const ContractAccount& contract_account = state.ContractAccountAt(slot);
    const FuturesContract& contract = state.Contract(contract_account.contract);
    for (std::uint32_t position = 2 * slot; position < 2 * slot + 2; ++position) {
      const Position& one = state.PositionAt(position);
      if (one.lots == 0 && one.open_buys == 0 && one.open_sells == 0) {
        continue;
      }
      sum.initial += OrderMargin(state, position);
      if (!contract_account.is_isolated) {
        sum.initial += PositionMargin(state, position);
        sum.profit += ProfitOf(contract, one);
        sum.wallet -= FundingDue(contract, one);
      }
    }
  }
  return sum;
}

// `left_out`: a contract whose holdings do not count; 0: none.
MarginGroupHealth SumHealth(const FuturesState& state, const MarginGroup& scope, Int128 equity,
                            std::uint32_t left_out) {
  Int128 maintenance = 0;
  Int128 frozen_margin = 0;
  std::uint32_t positions = 0;
  std::uint32_t frozen = 0;
  ForEachPosition(state, scope, [&](std::uint32_t position) {
    if (state.ContractAccountOf(position).contract == left_out) {
      return;
    }
    const Position& one = state.PositionAt(position);
    const FuturesContract& contract = state.Contract(state.ContractAccountOf(position).contract);
    const std::int64_t value = contract.terms.Value(one.lots, contract.mark);
    equity += Int128{value} - one.cost + one.isolated - FundingDue(contract, one);
    maintenance += contract.terms.Maintenance(value);
    frozen_margin += FrozenMargin(state.safeguards(), contract, value);
    ++positions;
    frozen += contract.is_stale ? 1U : 0U;
  });
  return {.equity = ToAmount(equity),
          .maintenance = ToAmount(maintenance),
          .positions = positions,
          .frozen = frozen,
          .frozen_margin = ToAmount(frozen_margin)};
}

// Solves equity = maintenance margin for one contract. In hedge mode two holdings move with its
// mark, and each of them may be in any tier at that price.
class LiquidationSearch {
 public:
  explicit LiquidationSearch(const FuturesContract& contract) : contract_(contract) {}

  void Add(const Position& position) { own_[count_++] = &position; }

  // `rest` is equity less maintenance margin of the scope if the holdings were worth 0 and needed no
  // margin.
  std::int64_t Nearest(Int128 rest) {
    const ContractSpec& terms = contract_.terms;
    const std::size_t second_tiers = count_ == 2 ? terms.tier_count : 1;
    for (std::size_t first = 0; first < terms.tier_count; ++first) {
      for (std::size_t second = 0; second < second_tiers; ++second) {
        Try(rest, {first, second});
      }
    }
    return nearest_;
  }

 private:
  void Try(Int128 rest, const std::array<std::size_t, 2>& tiers) {
    const ContractSpec& terms = contract_.terms;
    Int128 slope = 0;
    for (std::size_t i = 0; i < count_; ++i) {
      const MarginTier& tier = terms.tiers[tiers[i]];
      slope += static_cast<Int128>(std::abs(own_[i]->lots)) * tier.rate_ppm -
               static_cast<Int128>(own_[i]->lots) * limits::kPpm;
      rest += tier.deduction;
    }
    if (slope == 0) {
      return;
    }
    const Int128 product = rest * terms.LotsPerUnit() * limits::kPpm;
    const Int128 price = slope > 0 ? DivideDown(product, slope) : DivideDown(-product, -slope);
    if (price <= 0 || price > INT64_MAX) {
      return;
    }
    for (std::size_t i = 0; i < count_; ++i) {
      const std::int64_t notional = ToAmount(std::abs(own_[i]->lots) * price / terms.LotsPerUnit());
      if (&terms.TierOf(notional) != &terms.tiers[tiers[i]]) {
        return;
      }
    }
    if (nearest_ == 0 ||
        Absolute(price - contract_.mark) < Absolute(Int128{nearest_} - contract_.mark)) {
      nearest_ = static_cast<std::int64_t>(price);
    }
  }

  const FuturesContract& contract_;
  std::array<const Position*, 2> own_{};
  std::size_t count_ = 0;
  std::int64_t nearest_ = 0;
};

}  // namespace

std::int64_t ProfitOf(const FuturesContract& contract, const Position& position) {
  return contract.terms.Value(position.lots, contract.mark) - position.cost;
}

std::int64_t GainOf(const FuturesContract& contract, const Position& position) {
  return contract.terms.Value(position.lots, contract.mark) -
         contract.terms.Value(position.lots, contract.settled_mark);
}

MarginGroupHealth HealthOf(const FuturesState& state, const MarginGroup& scope) {
  return SumHealth(state, scope, scope.contract == 0 ? state.Account(scope.account).wallet : 0, 0);
}

MarginGroupHealth HealthElsewhere(const FuturesState& state, std::uint32_t account,
                                  std::uint32_t contract) {
  return SumHealth(state, {.account = account, .contract = 0, .side = HoldingSide::kBoth}, 0,
                   contract);
}

std::int64_t SpareEquity(const FuturesState& state, const MarginGroup& scope) {
  const MarginGroupHealth health = HealthOf(state, scope);
  if (health.positions == 0 || (!state.Has(Safeguard::kHealthy) && health.frozen_margin == 0)) {
    return limits::kMaxAmount;
  }
  return ToAmount(Int128{health.equity} - health.maintenance - health.frozen_margin - 1);
}

std::int64_t OrderAllowance(const FuturesState& state, std::uint32_t account) {
  constexpr std::int64_t kOrdersOfPosition = 4;
  constexpr std::int64_t kMoneyOfOrder = 100'000'000;  // one whole unit
  std::int64_t money = state.Account(account).wallet;
  std::int64_t positions = 0;
  for (std::uint32_t contract_account = state.Account(account).first_contract_account;
       contract_account != 0; contract_account = state.ContractAccountAt(contract_account).next) {
    for (const Position& position : state.ContractAccountAt(contract_account).positions) {
      money += position.isolated;
      positions += position.lots != 0 ? 1 : 0;
    }
  }
  return kOrdersOfPosition * positions + std::max<std::int64_t>(0, money) / kMoneyOfOrder;
}

std::int64_t InitialMargin(std::int64_t value, std::int64_t buys, std::int64_t sells,
                           std::int32_t leverage) {
  const Int128 most = std::max(Absolute(Int128{value} + buys), Absolute(Int128{value} - sells));
  return ToAmount(DivideUp(most, leverage));
}

std::int64_t PositionMargin(const FuturesState& state, std::uint32_t position) {
  const ContractAccount& contract_account = state.ContractAccountOf(position);
  const FuturesContract& contract = state.Contract(contract_account.contract);
  return InitialMargin(contract.terms.Value(state.PositionAt(position).lots, contract.mark), 0, 0,
                       contract_account.leverage);
}

std::int64_t OrderMargin(const FuturesState& state, std::uint32_t position) {
  const ContractAccount& contract_account = state.ContractAccountOf(position);
  const Position& one = state.PositionAt(position);
  const FuturesContract& contract = state.Contract(contract_account.contract);
  if (one.open_buys == 0 && one.open_sells == 0) {
    return 0;
  }
  return InitialMargin(contract.terms.Value(one.lots, contract.mark), one.open_buys, one.open_sells,
                       contract_account.leverage) -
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

std::int64_t Withdrawable(const FuturesState& state, std::uint32_t account) {
  const CrossMargin margin = CrossMarginOf(state, account);
  const Int128 unused = margin.wallet + std::min<Int128>(0, margin.profit) - margin.initial;
  const std::int64_t spare =
      SpareEquity(state, {.account = account, .contract = 0, .side = HoldingSide::kBoth});
  return ToAmount(std::max<Int128>(0, std::min<Int128>(unused, spare)));
}

std::int64_t LiquidationPrice(const FuturesState& state, std::uint32_t position) {
  const MarginGroup scope = state.MarginGroupOf(position);
  const std::uint32_t own = state.ContractAccountOf(position).contract;
  const FuturesContract& contract = state.Contract(own);
  const MarginGroupHealth health = HealthOf(state, scope);
  Int128 rest = Int128{health.equity} - health.maintenance;
  LiquidationSearch search(contract);
  ForEachPosition(state, scope, [&](std::uint32_t other) {
    if (state.ContractAccountOf(other).contract == own) {
      const Position& one = state.PositionAt(other);
      rest += Int128{contract.terms.Maintenance(contract.terms.Value(one.lots, contract.mark))} -
              contract.terms.Value(one.lots, contract.mark);
      search.Add(one);
    }
  });
  return search.Nearest(rest);
}

}  // namespace lockstep
