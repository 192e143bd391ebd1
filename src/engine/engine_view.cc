#include "engine/engine_view.h"

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "engine/engine_parts.h"
#include "engine/events/reporter.h"
#include "engine/perpetual/risk/margin.h"
#include "engine/state/order_visits.h"
#include "lockstep_sbe/HoldingChange.h"
#include "lockstep_sbe/SymbolRole.h"

namespace lockstep {

std::int64_t EngineView::log_position() const { return parts_.state.clock.log_position; }
std::int64_t EngineView::time_ns() const { return parts_.state.clock.now_ns; }
std::span<std::byte> EngineView::memory() const { return parts_.arena.bytes(); }

std::uint32_t EngineView::order_count() const { return parts_.state.orders.count(); }
std::uint32_t EngineView::account_count() const { return parts_.state.accounts.count(); }

EngineView::AccountRow EngineView::AccountAt(std::uint32_t index) const {
  const auto& account = parts_.state.accounts[AccountSlot{index + 1}];
  return {.id = account.id, .is_frozen = !account.IsActive()};
}

std::uint64_t EngineView::CustomerOf(std::uint64_t account) const {
  const std::uint32_t owner = parts_.state.customers.OwnerOf(parts_.state.accounts.Find(account));
  return owner != 0 ? owner : account;
}

EngineView::Funds EngineView::SpotFunds(std::uint64_t account, std::uint32_t asset) const {
  const EngineState& state = parts_.state;
  const AccountSlot account_slot = state.accounts.Find(account);
  const std::uint32_t asset_slot = state.assets.Find(asset);
  if (account_slot == kNoAccount || asset_slot == 0) {
    return {};
  }
  const Balance& balance = state.ledger.Of(account_slot, asset_slot);
  return {.free = balance.free, .locked = balance.locked};
}

EngineView::Funds EngineView::FuturesFunds(std::uint64_t account) const {
  const AccountSlot slot = parts_.state.accounts.Find(account);
  if (slot == kNoAccount || !parts_.perpetuals.is_open()) {
    return {};
  }
  const FuturesState& risk = parts_.perpetuals.state().risk;
  return {.free = risk.Account(slot).wallet, .locked = IsolatedMargins(risk, slot)};
}

std::vector<EngineView::FundPosition> EngineView::FundPositions() const {
  std::vector<FundPosition> positions;
  if (!parts_.perpetuals.is_open()) {
    return positions;
  }
  const PerpetualState& perpetual = parts_.perpetuals.state();
  for (const SymbolSlot symbol : parts_.state.symbols.by_id()) {
    if (perpetual.IsContract(symbol)) {
      const Position& position = perpetual.risk.PositionAt(
          2 * perpetual.risk.FindContractAccount(FuturesState::FundOf(symbol), symbol));
      positions.push_back({.contract = parts_.state.symbols[symbol].record.id,
                           .account = parts_.state.accounts[perpetual.Contract(symbol).fund].id,
                           .lots = position.lots,
                           .cost = position.cost});
    }
  }
  return positions;
}

std::size_t EngineView::ReadDepth(std::uint32_t symbol, std::uint8_t side,
                                  std::span<DepthLevel> levels) const {
  const EngineState& state = parts_.state;
  const SymbolSlot slot = state.symbols.Find(symbol);
  if (slot == kNoSymbol) {
    return 0;
  }
  const OrderBook& book = state.orders.book();
  const BookHalf& half = state.symbols[slot].Side(side);
  std::size_t count = 0;
  for (LevelAt at = half.best; at.slot != 0 && count < levels.size();
       at = book.NextWorse(half, at)) {
    DepthLevel& level = levels[count++];
    level = {.price_ticks = at.price_ticks, .lots = 0, .orders = 0};
    for (OrderSlot order = book.Level(at.slot).first; order != 0;
         order = state.orders[order].next) {
      level.lots += state.orders[order].leaves_lots;
      ++level.orders;
    }
  }
  return count;
}

void EngineView::WriteAccountAt(std::uint32_t index) const {
  const EngineState& state = parts_.state;
  const AccountSlot account{index + 1};
  const bool has_orders = state.orders.pairs.Totals(account).orders != 0;
  BeginEvents();
  for (const SymbolSlot symbol : state.symbols.by_id()) {
    if (state.symbols[symbol].is_contract) {
      WritePositions(account, symbol);
    }
    if (has_orders && HasOrdersOf(symbol)) {
      ForEachOfPair(state.orders, state.orders.pairs.Find(account, symbol),
                    [&](OrderSlot slot) { WriteOrder(slot); });
    }
  }
}

void EngineView::WriteOrders(std::uint32_t symbol) const {
  const EngineState& state = parts_.state;
  if (const SymbolSlot slot = state.symbols.Find(symbol); slot != kNoSymbol && HasOrdersOf(slot)) {
    BeginEvents();
    ForEachOpen(state.orders, state.symbols[slot], [&](OrderSlot order) {
      WriteOrder(order);
      return true;
    });
  }
}

void EngineView::WriteOrders(std::uint32_t symbol, std::uint64_t account) const {
  const EngineState& state = parts_.state;
  BeginEvents();
  ForEachOfPair(state.orders,
                state.orders.pairs.Find(state.accounts.Find(account), state.symbols.Find(symbol)),
                [&](OrderSlot slot) { WriteOrder(slot); });
}

void EngineView::WriteFundPosition(std::uint32_t contract) const {
  const SymbolSlot symbol = parts_.state.symbols.Find(contract);
  BeginEvents();
  parts_.perpetuals.reporter().ReportPosition(parts_.perpetuals.state().Contract(symbol).fund,
                                              symbol, PositionSide::kBoth,
                                              {.what = sbe::HoldingChange::NONE});
}

void EngineView::BeginEvents() const {
  parts_.events.BeginEntry(log_position(), time_ns());
  parts_.events.BeginCommand(UINT16_MAX, EventWriter::kNoCommand);
}

// A frozen symbol still belongs here, because its migration may be aborted.
bool EngineView::HasOrdersOf(SymbolSlot symbol) const {
  const MigrationTable& migrations = parts_.state.migrations;
  const std::uint32_t id = parts_.state.symbols[symbol].record.id;
  return !migrations.IsElsewhere(id) ||
         migrations[migrations.Find(id)].role == sbe::SymbolRole::FROZEN;
}

void EngineView::WriteOrder(OrderSlot slot) const {
  const EngineState& state = parts_.state;
  const Order& order = state.orders[slot];
  const Symbol& symbol = state.symbols[order.symbol];
  parts_.events.WriteExecution(
      symbol, order,
      {.account = state.accounts[order.account].id,
       .private_sequence = 0,
       .execution_id = symbol.record.last_execution_id,
       .base = &state.ledger.Of(order.account, symbol.record.base_asset),
       .quote = &state.ledger.Of(order.account, symbol.record.quote_asset)},
      {.type = ExecType::STATUS, .status = CurrentStatus(state, order)});
}

void EngineView::WritePositions(AccountSlot account, SymbolSlot symbol) const {
  const PerpetualState& perpetual = parts_.perpetuals.state();
  const std::uint32_t contract_account =
      perpetual.risk.FindContractAccount(perpetual.RiskAccount(account, symbol), symbol);
  for (std::uint32_t side = 0; contract_account != 0 && side < 2; ++side) {
    const std::uint32_t position = 2 * contract_account + side;
    if (perpetual.risk.PositionAt(position).lots != 0) {
      parts_.perpetuals.reporter().ReportPosition(account, symbol, perpetual.risk.SideOf(position),
                                                  {.what = sbe::HoldingChange::NONE});
    }
  }
}

}  // namespace lockstep
