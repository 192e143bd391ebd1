#include "engine/snapshot/saved_perpetuals.h"

#include <algorithm>

#include "engine/perpetual/risk/risk_snapshot.h"
#include "engine/state/order_visits.h"
#include "engine/state/snapshot_io.h"

namespace lockstep {
namespace {

struct SavedPerpetuals {
  std::uint32_t has_work;
  std::uint32_t awaits_funds;
};
static_assert(sizeof(SavedPerpetuals) == 8);

struct SavedPerpetualOrder {
  std::uint64_t id;
  std::uint64_t other_id;
  std::uint8_t side;  // of the position
  std::uint8_t is_post_only;
  std::uint8_t has_price_protection;
  std::uint8_t ends_with_position;
  std::uint8_t is_reducing;
  std::uint8_t expires;  // 1: the expiry date follows, in seconds, as an int64
  std::uint8_t is_on_mark;
  Tie tie;  // kExit and kOpening: a Bracket follows, after the expiry date
};
static_assert(sizeof(SavedPerpetualOrder) == 24);

bool SaveOrders(const EngineState& state, const PerpetualState& perpetual, const Symbol& symbol,
                SnapshotWriter& writer) {
  return ForEachOpen(state.orders, symbol, [&](OrderSlot slot) {
    const ContractOrder& fields = perpetual.OrderAt(slot);
    const SavedPerpetualOrder saved{
        .id = state.orders[slot].id,
        .other_id = fields.other_id,
        .side = static_cast<std::uint8_t>(fields.side),
        .is_post_only = static_cast<std::uint8_t>(fields.is_post_only),
        .has_price_protection = static_cast<std::uint8_t>(fields.has_price_protection),
        .ends_with_position = static_cast<std::uint8_t>(fields.ends_with_position),
        .is_reducing = static_cast<std::uint8_t>(fields.is_reducing),
        .expires = static_cast<std::uint8_t>(fields.expires_s != 0),
        .is_on_mark = state.orders.attributes.Of(slot).on_mark,
        .tie = fields.tie};
    return WriteRecord(writer, saved) &&
           (saved.expires == 0 || WriteRecord(writer, fields.expires_s)) &&
           (!fields.HasBracket() || WriteRecord(writer, perpetual.brackets[slot]));
  });
}

Status LoadContract(const EngineState& state, PerpetualState& perpetual, SnapshotReader& reader) {
  std::uint64_t saved_slot = 0;
  ContractRecord contract{};
  LOCKSTEP_RETURN_IF_ERROR(ReadRecord(reader, saved_slot));
  LOCKSTEP_RETURN_IF_ERROR(ReadRecord(reader, contract));
  const auto slot = static_cast<SymbolSlot>(saved_slot);
  if (!state.symbols.slots().Contains(saved_slot) || perpetual.IsContract(slot) ||
      !state.accounts.slots().Contains(contract.fund)) {
    return Corrupt("invalid contract");
  }
  if (perpetual.asset() != 0 && perpetual.asset() != state.symbols[slot].record.quote_asset) {
    return Corrupt("contracts with different settlement assets");
  }
  perpetual.Contract(slot) = contract;
  perpetual.MakeContract(slot);
  return Status::Ok();
}

bool IsValid(const OrderTable& orders, OrderSlot slot, const SavedPerpetualOrder& saved) {
  const Order& order = orders[slot];
  const OrderAttributes attributes = orders.attributes.Of(slot);
  const bool is_tied_stop = saved.tie == Tie::kAwaitsPosition || saved.tie == Tie::kExit;
  return order.is_extended && saved.tie <= Tie::kOpening &&
         (!is_tied_stop || (order.HasTrigger() && saved.is_reducing != 0)) &&
         attributes.on_mark == (attributes.trailing_delta != 0 ? saved.is_on_mark : 0) &&
         saved.side <= static_cast<std::uint8_t>(PositionSide::kShort) &&
         order.HasTrigger() != (order.stage == Stage::kBook) &&
         (saved.is_on_mark == 0 || order.HasTrigger());
}

Status LoadBracket(const OrderTable& orders, SymbolSlot contract, SnapshotReader& reader,
                   Bracket& bracket) {
  LOCKSTEP_RETURN_IF_ERROR(ReadRecord(reader, bracket));
  const auto is_stop_or_gone = [&](std::uint64_t id) {
    const OrderSlot slot = id == 0 ? kNoOrder : orders.Find(contract, id);
    return slot == kNoOrder || orders[slot].HasTrigger();
  };
  const bool is_valid = bracket.lots >= 0 && bracket.lots <= limits::kMaxAmount &&
                        std::ranges::all_of(bracket.exit_ids, is_stop_or_gone);
  return is_valid ? Status::Ok() : Corrupt("invalid attached exits");
}

// Every fixed stop was loaded as one that watches trades. A traversal therefore visits the orders in
// another sequence than the saved one, so each record finds its order by id.
Status LoadOrders(EngineState& state, PerpetualState& perpetual, SymbolSlot contract,
                  SnapshotReader& reader) {
  if (!perpetual.risk.Contract(contract).Exists()) {
    return Corrupt("a contract without a specification");
  }
  Symbol& symbol = state.symbols[contract];
  std::uint32_t count = 0;
  ForEachOpen(state.orders, symbol, [&](OrderSlot) {
    ++count;
    return true;
  });
  for (; count != 0; --count) {
    SavedPerpetualOrder saved{};
    LOCKSTEP_RETURN_IF_ERROR(ReadRecord(reader, saved));
    std::int64_t expires_s = 0;
    LOCKSTEP_RETURN_IF_ERROR(ReadOptional(reader, saved.expires != 0, expires_s));
    const OrderSlot slot = state.orders.Find(contract, saved.id);
    if (slot == kNoOrder || expires_s < 0 || !IsValid(state.orders, slot, saved)) {
      return Corrupt("invalid perpetual order");
    }
    perpetual.AddOrder(slot, {.profit = 0,
                              .funding = 0,
                              .other_id = saved.other_id,
                              .expires_s = expires_s,
                              .side = static_cast<PositionSide>(saved.side),
                              .is_reducing = saved.is_reducing != 0,
                              .is_forced = false,
                              .is_post_only = saved.is_post_only != 0,
                              .has_price_protection = saved.has_price_protection != 0,
                              .ends_with_position = saved.ends_with_position != 0,
                              .tie = saved.tie});
    if (perpetual.OrderAt(slot).HasBracket()) {
      Bracket bracket{};
      LOCKSTEP_RETURN_IF_ERROR(LoadBracket(state.orders, contract, reader, bracket));
      perpetual.SetTie(slot, saved.tie, bracket);
    }
    if (saved.is_on_mark != state.orders.attributes.Of(slot).on_mark) {
      state.orders.attributes.WatchMarkPrice(symbol, slot);
    }
  }
  return Status::Ok();
}

}  // namespace

std::uint32_t CountPerpetuals(const EngineState& state) {
  return static_cast<std::uint32_t>(
      std::ranges::count(state.symbols.all(), true, &Symbol::is_contract));
}

bool SavePerpetuals(const EngineState& state, const PerpetualMarkets& perpetuals,
                    SnapshotWriter& writer) {
  const PerpetualState& perpetual = perpetuals.state();
  if (!WriteRecord(writer, SavedPerpetuals{.has_work = perpetual.has_work ? 1U : 0U,
                                           .awaits_funds = perpetual.awaits_funds ? 1U : 0U})) {
    return false;
  }
  for (const SymbolSlot slot : state.symbols.slots()) {
    if (perpetual.IsContract(slot) && !(WriteRecord(writer, std::uint64_t{slot}) &&
                                        WriteRecord(writer, perpetual.Contract(slot)))) {
      return false;
    }
  }
  if (!WriteFutures(perpetual.risk, writer)) {
    return false;
  }
  return std::ranges::all_of(state.symbols.all(), [&](const Symbol& symbol) {
    return !symbol.is_contract || SaveOrders(state, perpetual, symbol, writer);
  });
}

Status LoadPerpetuals(EngineState& state, PerpetualMarkets& perpetuals, SnapshotReader& reader,
                      std::uint32_t count) {
  perpetuals.Open();
  PerpetualState& perpetual = perpetuals.state();
  SavedPerpetuals saved{};
  LOCKSTEP_RETURN_IF_ERROR(ReadRecord(reader, saved));
  perpetual.has_work = saved.has_work != 0;
  perpetual.awaits_funds = saved.awaits_funds != 0;
  for (std::uint32_t i = 0; i < count; ++i) {
    LOCKSTEP_RETURN_IF_ERROR(LoadContract(state, perpetual, reader));
  }
  LOCKSTEP_RETURN_IF_ERROR(ReadFutures(perpetual.risk, reader));
  for (const SymbolSlot slot : state.symbols.slots()) {
    if (perpetual.IsContract(slot)) {
      LOCKSTEP_RETURN_IF_ERROR(LoadOrders(state, perpetual, slot, reader));
    }
  }
  return Status::Ok();
}

}  // namespace lockstep
