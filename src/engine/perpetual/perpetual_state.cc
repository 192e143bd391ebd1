#include "engine/perpetual/perpetual_state.h"

#include <algorithm>

#include "base/time_units.h"
#include "engine/checks/share_checks.h"
#include "engine/perpetual/liquidation/contract_lifecycle.h"
#include "engine/perpetual/liquidation/margin_checks.h"
#include "engine/perpetual/risk/margin.h"

namespace lockstep {
namespace {

FuturesSizes SizesFor(const EngineLimits& engine_limits) {
  return {.accounts = engine_limits.max_accounts,
          .contracts = engine_limits.max_symbols,
          .contract_accounts = engine_limits.max_account_symbols};
}

}  // namespace

std::size_t PerpetualState::ArenaBytes(const EngineLimits& engine_limits) {
  return FuturesState::ArenaBytes(SizesFor(engine_limits)) +
         Arena::BytesFor<ContractRecord>(engine_limits.max_symbols + 1) +
         Arena::BytesFor<ContractOrder>(OrderTable::Slots(engine_limits) + 1) +
         Arena::BytesFor<Bracket>(OrderTable::Slots(engine_limits) + 1) +
         ReducingOrders::ArenaBytes(engine_limits.max_account_symbols,
                                    OrderTable::Slots(engine_limits)) +
         Arena::BytesFor<std::uint32_t>(engine_limits.max_accounts + 1) +
         DeadlineHeap::ArenaBytes(OrderTable::Slots(engine_limits));
}

PerpetualState::PerpetualState(Arena& arena, EngineState& engine)
    : risk(arena, SizesFor(engine.engine_limits())),
      reducing(arena, engine.engine_limits().max_account_symbols,
               OrderTable::Slots(engine.engine_limits())),
      brackets(arena.Array<Bracket>(OrderTable::Slots(engine.engine_limits()) + 1)),
      engine_(engine),
      contracts_(arena.Array<ContractRecord>(engine.engine_limits().max_symbols + 1)),
      orders_(arena.Array<ContractOrder>(OrderTable::Slots(engine.engine_limits()) + 1)),
      open_orders_(arena.Array<std::uint32_t>(engine.engine_limits().max_accounts + 1)),
      expiries_(arena, OrderTable::Slots(engine.engine_limits())) {
  OnSizesChanged();
  OnRulesActivated();
}

// ---- contracts ----

void PerpetualState::MakeContract(SymbolSlot slot) {
  Symbol& symbol = engine_.symbols[slot];
  asset_ = symbol.record.quote_asset;
  symbol.is_contract = true;
  symbol.bought_asset = symbol.record.quote_asset;
  symbol.SetBounds();
}

bool PerpetualState::IsHalted(SymbolSlot slot) const {
  const std::int64_t closes_ns = contracts_[slot].closes_ns;
  const bool closes = closes_ns != 0 && closes_ns <= engine_.clock.now_ns;
  return engine_.symbols[slot].record.status != sbe::TradingStatus::TRADING && !closes &&
         risk.Has(Safeguard::kHaltFreezes);
}

// ---- accounts ----

bool PerpetualState::IsFundAccount(AccountSlot account) const {
  for (const SymbolSlot slot : engine_.symbols.slots()) {
    if (IsContract(slot) && contracts_[slot].fund == account) {
      return true;
    }
  }
  return false;
}

bool PerpetualState::HasCollateral(AccountSlot account) const {
  return risk.Account(account).wallet > 0 || OrderAllowance(risk, account) != 0;
}

bool PerpetualState::ExceedsShareOfPositions(AccountSlot account, SymbolSlot symbol) const {
  const PoolDemand demand{FairLimit::kPositions, engine_.Capacity(Pool::kAccountSymbols),
                          risk.contract_accounts_in_use};
  return demand.used < demand.size && risk.FindContractAccount(account, symbol) == 0 &&
         !HasShare(
             engine_, account, demand,
             [&](AccountSlot slot) { return risk.Account(slot).contract_accounts; });
}

bool PerpetualState::IsClosing(AccountSlot account, SymbolSlot symbol,
                               const OrderRequest& request) const {
  const std::int64_t held =
      PositionSideOf(request) > PositionSide::kShort
          ? 0
          : ReducibleLots(risk, account, symbol, PositionSideOf(request), request.side == kBuy);
  return held != 0 &&
         (IsReducing(request) || (!request.MayRest() && request.quantity_lots <= held));
}

bool PerpetualState::HasOrders(AccountSlot account, SymbolSlot only) const {
  for (const SymbolSlot slot : engine_.symbols.slots()) {
    const std::uint32_t pair = IsContract(slot) && (only == 0 || only == slot)
                                   ? engine_.orders.pairs.Find(account, slot)
                                   : 0;
    if (pair != 0 && engine_.orders.pairs[pair].open_count != 0) {
      return true;
    }
  }
  return false;
}

// ---- orders ----

void PerpetualState::AddOrder(OrderSlot slot, const ContractOrder& fields) {
  const Order& order = engine_.orders[slot];
  orders_[slot] = fields;
  if (fields.tie != Tie::kNone) {
    brackets[slot] = {};
    ties_digest_ += TieDigest(slot);
  }
  if (fields.is_reducing) {
    reducing.Add(slot, order);
    reducing.Need(order, NeededLots(slot));
    if (fields.tie == Tie::kAwaitsPosition) {
      reducing.AwaitPosition(order);
    }
  }
  ++open_orders_[order.account];
  if (fields.expires_s != 0) {
    SetExpiry(slot, fields.expires_s);
  }
}

std::uint64_t PerpetualState::TieDigest(OrderSlot slot) const {
  if (orders_[slot].tie == Tie::kNone) {
    return 0;
  }
  const Order& order = engine_.orders[slot];
  return MixWords<sizeof(Bracket)>(
      Mix(order.symbol, order.id, static_cast<std::uint64_t>(orders_[slot].tie)), &brackets[slot]);
}

void PerpetualState::SetTie(OrderSlot slot, Tie tie, const Bracket& bracket) {
  ties_digest_ -= TieDigest(slot);
  orders_[slot].tie = tie;
  brackets[slot] = bracket;
  ties_digest_ += TieDigest(slot);
}

void PerpetualState::SetExpiry(OrderSlot slot, std::int64_t expires_s) {
  const Order& order = engine_.orders[slot];
  orders_[slot].expires_s = expires_s;
  // Nanoseconds overflow in the year 2262, so all later dates count as that one.
  expiries_.Set({.ends_ns = std::min(expires_s, INT64_MAX / kNsPerSecond) * kNsPerSecond,
                 .id = order.id,
                 .symbol_id = engine_.symbols[order.symbol].record.id,
                 .slot = slot});
}

void PerpetualState::RemoveOrder(OrderSlot slot) {
  const Order& order = engine_.orders[slot];
  if (orders_[slot].is_reducing) {
    reducing.Remove(slot, order);
  }
  ties_digest_ -= TieDigest(slot);
  --open_orders_[order.account];
  if (orders_[slot].expires_s != 0) {
    expiries_.Remove(slot);
  }
}

void PerpetualState::AddRestingLots(OrderSlot slot, std::int64_t lots) {
  const Order& order = engine_.orders[slot];
  if (orders_[slot].is_reducing) {
    reducing.Need(order, lots);
  } else if (!order.HasTrigger() && lots != 0) {
    const ContractSpec& spec = risk.Contract(order.symbol).spec;
    ChangeOpenOrders(risk,
                     {.account = order.account,
                      .contract = order.symbol,
                      .side = orders_[slot].side,
                      .is_buy = order.side == kBuy,
                      .is_reduce_only = false,
                      .lots = 0,
                      .notional = 0},
                     spec.Notional(lots, order.price_ticks));
  }
}

std::int64_t PerpetualState::Reducible(OrderSlot slot) const {
  const Order& order = engine_.orders[slot];
  return ReducibleLots(risk, order.account, order.symbol, orders_[slot].side, order.side == kBuy);
}

std::int64_t PerpetualState::NeededLots(OrderSlot slot) const {
  const Order& order = engine_.orders[slot];
  if (orders_[slot].tie == Tie::kAwaitsPosition || order.stage == Stage::kPending) {
    return 0;
  }
  return order.HasTrigger() ? std::int64_t{orders_[slot].ends_with_position} : order.leaves_lots;
}

std::int64_t PerpetualState::LotsAhead(std::uint32_t pair, const OrderRequest& request,
                                       OrderSlot without) const {
  if (!request.MayRest() || !risk.Has(Safeguard::kReduceSum)) {
    return 0;
  }
  Int128 lots = 0;
  reducing.ForEach(pair, request.side, [&](OrderSlot slot) {
    ++engine_.probed_orders;
    const Order& order = engine_.orders[slot];
    const bool is_ahead = request.side == kBuy ? order.price_ticks >= request.price_ticks
                                               : order.price_ticks <= request.price_ticks;
    if (slot != without && !order.HasTrigger() && is_ahead) {
      lots += order.leaves_lots;
    }
  });
  return ToAmount(lots);
}

void PerpetualState::AddAttributes(OrderSlot slot, OrderAttributes& attributes) const {
  const ContractOrder& fields = orders_[slot];
  attributes.holding_side = static_cast<std::uint8_t>(fields.side);
  attributes.reduce_only = fields.IsReduceOnly() ? 1 : 0;
  attributes.in_contract = 1;
  attributes.is_forced = fields.is_forced ? 1 : 0;
  attributes.post_only = fields.is_post_only ? 1 : 0;
  attributes.price_protect = fields.has_price_protection ? 1 : 0;
  attributes.ends_with_position = fields.ends_with_position ? 1 : 0;
  attributes.profit = fields.profit;
  attributes.other_order_id = fields.other_id;
  const Order& order = engine_.orders[slot];
  // No event announces a claim, so an exit always reports the deadline for its opening order.
  attributes.expires_s = fields.tie == Tie::kExit
                             ? order.created_ns / kNsPerSecond + kExitWaitsSeconds
                             : fields.expires_s;
  const std::uint32_t contract_account = engine_.rules() >= kRulesOfOpenNotional
                                             ? risk.FindContractAccount(order.account, order.symbol)
                                             : 0;
  if (contract_account != 0) {
    for (const Position& position : risk.ContractAccountAt(contract_account).positions) {
      attributes.open_buys += position.open_buys;
      attributes.open_sells += position.open_sells;
    }
  }
}

// ---- changes in the EngineState ----

void PerpetualState::OnSizesChanged() {
  risk.LimitContractAccounts(engine_.Capacity(Pool::kAccountSymbols));
}

void PerpetualState::OnRulesActivated() {
  if (engine_.rules() >= kRulesOfPositionTotals) {
    risk.CountRealised();
  }
  risk.set_safeguards(engine_.safeguards());
}

void PerpetualState::OnSafeguardsActivated() {
  BeginSafeguards(risk);
  for (const SymbolSlot slot : engine_.symbols.slots()) {
    if (IsContract(slot)) {
      OnStatusChanged(slot);
    }
  }
  has_work = true;
}

// This second's margin checks may not have finished, so the contract freezes immediately.
void PerpetualState::OnStatusChanged(SymbolSlot slot) {
  if (IsHalted(slot)) {
    contracts_[slot].prices.Freeze();
    SetStale(risk, slot, true);
  }
}

// A contract takes its fees and its min notional from its symbol.
void PerpetualState::OnSymbolRulesChanged(SymbolSlot slot) {
  ContractSpec spec = risk.Contract(slot).spec;
  const SymbolRecord& record = engine_.symbols[slot].record;
  spec.maker_ppm = record.maker_fee_ppm;
  spec.taker_ppm = record.taker_fee_ppm;
  spec.min_notional = std::min(record.filters.min_notional, limits::kMaxAmount);
  ChangeSpec(risk, slot, spec);
  has_work = true;
}

std::uint64_t PerpetualState::Digest() const {
  std::uint64_t digest = risk.digest() + expiries_.digest() + ties_digest_;
  for (const SymbolSlot slot : engine_.symbols.slots()) {
    if (IsContract(slot)) {
      const ContractRecord& contract = contracts_[slot];
      if (risk.safeguards().HasAny()) {
        digest += Mix(slot, static_cast<std::uint64_t>(risk.Contract(slot).settled_mark));
      }
      digest += Mix(slot, static_cast<std::uint64_t>(risk.Contract(slot).mark),
                    static_cast<std::uint64_t>(contract.prices.index())) +
                Mix(contract.fund, static_cast<std::uint64_t>(contract.closes_ns));
    }
  }
  return digest;
}

}  // namespace lockstep
