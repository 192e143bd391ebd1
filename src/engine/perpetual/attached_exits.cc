#include "engine/perpetual/attached_exits.h"

#include <algorithm>
#include <array>
#include <cstddef>

#include "base/limits.h"
#include "base/time_units.h"
#include "protocol/rules.h"

namespace lockstep {
namespace {

constexpr std::array<std::string_view, 2> kExitPrefixes = {"tied-sl-", "tied-tp-"};
constexpr std::int64_t kOverdueSecond = 1;

// An exit waits until an order claims it, and again once that order has ended and left it no lots.
OrderSlot FindWaitingExit(const OrderTable& orders, const PerpetualState& state, std::uint32_t pair,
                          std::string_view prefix, std::string_view opening) {
  std::array<char, limits::kMaxClientOrderIdBytes> id{};
  const std::size_t size = prefix.size() + opening.size();
  if (opening.empty() || size > id.size()) {
    return kNoOrder;
  }
  std::ranges::copy(opening, std::ranges::copy(prefix, id.begin()).out);
  const OrderSlot exit = orders.FindByClientId(pair, {id.data(), size});
  if (exit == kNoOrder || state.OrderAt(exit).tie != Tie::kExit) {
    return kNoOrder;
  }
  const Bracket& bracket = state.brackets[exit];
  const bool waits =
      bracket.opening_id == 0 ||
      (bracket.lots == 0 && orders.Find(orders[exit].symbol, bracket.opening_id) == kNoOrder);
  return waits ? exit : kNoOrder;
}

std::int64_t DeadlineSecond(const Order& exit) {
  return exit.created_ns / kNsPerSecond + kExitWaitsSeconds;
}

}  // namespace

std::string_view OpeningClientId(std::uint32_t rules, const OrderRequest& request) {
  if (rules < kRulesOfFairFutures || request.attributes.ends_with_position == 0) {
    return {};
  }
  for (const std::string_view prefix : kExitPrefixes) {
    if (request.client_id.starts_with(prefix)) {
      return request.client_id.substr(prefix.size());
    }
  }
  return {};
}

bool FitsWaitingExits(const OrderTable& orders, const PerpetualState& state, std::uint32_t pair,
                      const OrderRequest& request) {
  return std::ranges::all_of(kExitPrefixes, [&](std::string_view prefix) {
    const OrderSlot exit = FindWaitingExit(orders, state, pair, prefix, request.client_id);
    return exit == kNoOrder ||
           (!request.HasTrigger() && !IsReducing(request) && orders[exit].side != request.side &&
            state.OrderAt(exit).side == PositionSideOf(request));
  });
}

template <class Visitor>
void AttachedExits::ForEachExit(SymbolSlot symbol, const Bracket& bracket,
                                const Visitor& visitor) const {
  for (const std::uint64_t id : bracket.exit_ids) {
    if (const OrderSlot exit = id == 0 ? kNoOrder : engine_.orders.Find(symbol, id);
        exit != kNoOrder) {
      visitor(exit);
    }
  }
}

// The engine forgets ended orders, so the position may be what the opening order has already filled.
Stage AttachedExits::Add(OrderSlot exit) const {
  const std::int64_t held = state_.Reducible(exit);
  state_.SetTie(exit, Tie::kExit, {.opening_id = 0, .exit_ids = {}, .lots = held});
  if (held != 0) {
    return Stage::kWaiting;
  }
  state_.SetExpiry(exit, DeadlineSecond(engine_.orders[exit]));
  return Stage::kPending;
}

void AttachedExits::Claim(OrderSlot opening) const {
  const OrderTable& orders = engine_.orders;
  const Order& order = orders[opening];
  Bracket bracket{.opening_id = order.id, .exit_ids = {}, .lots = 0};
  for (std::size_t i = 0; i < kExitPrefixes.size(); ++i) {
    const OrderSlot exit =
        FindWaitingExit(orders, state_, order.account_symbol, kExitPrefixes[i], order.ClientId());
    if (exit != kNoOrder) {
      bracket.exit_ids[i] = orders[exit].id;
    }
  }
  const auto [stop, profit] = bracket.exit_ids;
  bracket.exit_ids = {std::min(stop, profit), std::max(stop, profit)};
  ForEachExit(order.symbol, bracket, [&](OrderSlot exit) {
    SetLots(exit, 0);
    state_.SetTie(opening, Tie::kOpening, bracket);
    state_.SetTie(exit, Tie::kExit, bracket);
    state_.SetExpiry(exit, 0);
  });
}

// A fill that only reduces an opposite position leaves the exits nothing to close.
void AttachedExits::OnFill(OrderSlot opening, std::int64_t lots) const {
  ForEachExit(engine_.orders[opening].symbol, state_.brackets[opening], [&](OrderSlot exit) {
    SetLots(exit, std::min(state_.brackets[exit].lots + lots, state_.Reducible(exit)));
  });
}

void AttachedExits::OnEnd(OrderSlot opening) const {
  ForEachExit(engine_.orders[opening].symbol, state_.brackets[opening], [&](OrderSlot exit) {
    if (state_.brackets[exit].lots == 0) {
      state_.SetExpiry(exit, kOverdueSecond);
    }
  });
}

void AttachedExits::OnClosed(SymbolSlot symbol, const Bracket& bracket, std::int64_t lots) const {
  ForEachExit(symbol, bracket, [&](OrderSlot exit) {
    SetLots(exit, std::max<std::int64_t>(0, state_.brackets[exit].lots - lots));
  });
}

void AttachedExits::SetLots(OrderSlot exit, std::int64_t lots) const {
  const Order& order = engine_.orders[exit];
  Symbol& symbol = engine_.symbols[order.symbol];
  Bracket bracket = state_.brackets[exit];
  bracket.lots = lots;
  state_.SetTie(exit, Tie::kExit, bracket);
  if (lots != 0 && order.stage == Stage::kPending) {
    // The queue keeps the exit from seeing the prices at which the taker traded before this fill.
    engine_.orders.attributes.SetStage(symbol, exit, Stage::kReleased);
    state_.reducing.Need(order, 1);
  } else if (lots == 0 && order.stage != Stage::kPending) {
    engine_.orders.attributes.SetStage(symbol, exit, Stage::kPending);
    if (bracket.opening_id == 0) {
      state_.SetExpiry(exit, DeadlineSecond(order));
    } else if (engine_.orders.Find(order.symbol, bracket.opening_id) == kNoOrder) {
      state_.SetExpiry(exit, kOverdueSecond);
    }
  }
}

}  // namespace lockstep
