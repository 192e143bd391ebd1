#include "engine/migration/symbol_importer.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <span>
#include <string_view>
#include <utility>

#include "base/limits.h"
#include "engine/book/order_book.h"
#include "engine/book/records.h"
#include "engine/book/slots.h"
#include "engine/book/symbol.h"
#include "engine/checks/attribute_checks.h"
#include "engine/checks/definition_checks.h"
#include "engine/checks/order_checks.h"
#include "engine/commands/held_countdowns.h"
#include "engine/config/pool_sizes.h"
#include "engine/migration/handover.h"
#include "engine/migration/required_rules.h"
#include "engine/state/account_table.h"
#include "engine/state/current_command.h"
#include "engine/state/ledger.h"
#include "engine/state/list_table.h"
#include "engine/state/migration_table.h"
#include "engine/state/order_table.h"
#include "lockstep_sbe/BookAction.h"
#include "protocol/order_attributes.h"
#include "protocol/rules.h"
#include "protocol/symbol_limits.h"
#include "protocol/symbol_parts.h"
#include "protocol/text/client_order_id.h"

namespace lockstep {
namespace {

SymbolLimits ToLimits(const MigratedFilters& part) {
  return {.max_position = part.max_position,
          .max_trigger_orders = part.max_trigger_orders,
          .max_icebergs = part.max_icebergs,
          .max_order_lists = part.max_order_lists,
          .reserved = 0};
}

SymbolRecord ToRecord(const MigratedSymbol& part) {
  SymbolRecord record{};
  std::ranges::copy(part.name, record.name);
  record.id = part.id;
  record.maker_fee_ppm = part.maker_fee_ppm;
  record.taker_fee_ppm = part.taker_fee_ppm;
  record.price_scale = part.price_scale;
  record.quantity_scale = part.quantity_scale;
  record.status = part.status;
  record.last_order_id = part.last_order_id;
  record.last_trade_id = part.last_trade_id;
  record.last_aggregate_trade_id = part.last_aggregate_trade_id;
  record.last_execution_id = part.last_execution_id;
  record.sequence = part.sequence;
  record.last_price_ticks = part.last_price_ticks;
  record.history_hash = part.history_hash;
  return record;
}

void CopyAmounts(Order& order, const MigratedOrder& part) {
  order.leaves_lots = part.leaves_lots;
  order.quantity_lots = part.quantity_lots;
  order.type = part.type;
  order.time_in_force = part.time_in_force;
  order.self_trade_prevention = part.self_trade_prevention;
  order.cumulative_quote = part.cumulative_quote;
  order.prevented_lots = part.prevented_lots;
  order.created_ns = part.created_ns;
}

// Whether the order's type, stage and trigger fit together.
bool IsValidKind(const MigratedOrder& part) {
  if (part.type < kLimit || part.type > kTakeProfitLimit || part.is_listed > 1 ||
      part.has_iceberg > 1 ||
      (part.stage > std::to_underlying(Stage::kReleased) &&
       part.stage != std::to_underlying(Stage::kDeferred))) {
    return false;
  }
  const auto stage = static_cast<Stage>(part.stage);
  const bool has_trigger = part.type > kLimitMaker;
  if (part.stop_ticks < 0 || part.ExtremeTicks() < 0 ||
      has_trigger != (part.stop_ticks != 0 || part.trailing_delta != 0) ||
      (part.trailing_delta != 0 &&
       (part.trailing_delta < kMinTrailingDelta || part.trailing_delta > kMaxTrailingDelta)) ||
      (part.ExtremeTicks() != 0 &&
       (part.trailing_delta == 0 || part.working_ns <= 0 || stage != Stage::kWaiting))) {
    return false;
  }
  if (stage == Stage::kBook) {
    return part.type != kMarket && part.time_in_force == kGoodTillCancel;
  }
  const bool waits_in_list = stage == Stage::kPending || stage == Stage::kReleased ||
                             (stage == Stage::kDeferred && !has_trigger);
  return waits_in_list ? part.is_listed != 0 : has_trigger;
}

// Whether the part is an order that may rest in the book or wait in a queue, under some rules.
bool IsValidOrder(const Symbol& symbol, const MigratedOrder& part) {
  if ((part.side != kBuy && part.side != kSell) || !IsValidKind(part) ||
      part.time_in_force < kGoodTillCancel || part.time_in_force > kFillOrKill ||
      !IsKnownStpMode(kNewestRules, part.self_trade_prevention) ||
      part.client_id_length > limits::kMaxClientOrderIdBytes ||
      !IsWellFormedClientId({part.client_id, part.client_id_length}) || part.account == 0 ||
      part.account_status > sbe::AccountStatus::DISABLED) {
    return false;
  }
  if (part.price_ticks <= 0 || part.leaves_lots <= 0) {
    return false;
  }
  const Int128 lock = part.rounds_once != 0
                          ? symbol.NewLock128(part.side, part.price_ticks, part.leaves_lots)
                          : symbol.LockByLot128(part.side, part.price_ticks, part.leaves_lots);
  return part.quantity_lots <= limits::kMaxAmount && part.prevented_lots >= 0 &&
         part.leaves_lots <= part.quantity_lots - part.prevented_lots &&
         symbol.IsCarry(part.Carry()) && lock <= limits::kMaxAmount;
}

// Whether the part may describe a later state of the order.
bool MayBecome(const AccountTable& accounts, const Order& order, const MigratedOrder& part) {
  return order.side == part.side && order.HasTrigger() == (part.type > kLimitMaker) &&
         accounts[order.account].id == part.account &&
         (order.client_id_length == 0 || part.client_id_length != 0);
}

}  // namespace

RejectReason SymbolImporter::ImportDefinition(MigratedSymbol part, SymbolMigration& migration) {
  // Older programs ignore these bytes. The hash then differs, and the symbol does not open.
  part.delist_ns = state_.rules() >= kRulesOfListingChanges ? part.delist_ns : 0;
  SymbolRecord record = ToRecord(part);
  record.base_asset = state_.assets.FindSame(part.base.id, part.base.scale, part.base.name);
  record.quote_asset = state_.assets.FindSame(part.quote.id, part.quote.scale, part.quote.name);
  if (part.id != migration.symbol) {
    return RejectReason::INVALID_DEFINITION;
  }
  if (record.base_asset == 0 || record.quote_asset == 0) {
    return RejectReason::UNKNOWN_ASSET;
  }
  if (!IsValidSymbol(state_, record) || part.delist_ns < 0) {
    return RejectReason::INVALID_DEFINITION;
  }
  SymbolSlot& slot = current_.parties.symbol;
  if (state_.symbols.IsNameTaken(record, slot)) {
    return RejectReason::ALREADY_EXISTS;
  }
  if (slot == 0 && state_.symbols.count() >= state_.Capacity(Pool::kSymbols)) {
    return RejectReason::EXCHANGE_FULL;
  }
  migration.status = record.status;
  migration.copied = part.copied;
  record.status = sbe::TradingStatus::CLOSED;
  if (slot == 0) {
    slot = state_.AddSymbol(record);
  } else {
    Symbol& symbol = state_.symbols[slot];
    if (part.is_full_copy != 0) {
      DropImportedParts(state_, events_, symbol);
    }
    record.filters = symbol.record.filters;
    state_.symbols.Overwrite(symbol, record, state_.assets);
    state_.symbols.SetAuction(symbol, {});  // its part follows the orders
  }
  state_.symbols.SetDelisting(state_.symbols[slot], part.delist_ns);
  WriteDefinitionImage(reporter_, state_.symbols[slot]);
  return RejectReason::NONE;
}

RejectReason SymbolImporter::ImportPart(std::span<const std::byte> part) {
  if (state_.rules() < RequiredRules(part)) {
    return RejectReason::INVALID_DEFINITION;
  }
  Symbol& symbol = state_.symbols[current_.parties.symbol];
  switch (KindOfPart(part)) {
    case SymbolPartKind::kFilters:
      return ImportFilters(symbol, PartAs<MigratedFilters>(part));
    case SymbolPartKind::kOrder:
      return ImportOrder(symbol, PartAs<MigratedOrder>(part));
    case SymbolPartKind::kIceberg:
      return ImportIceberg(PartAs<MigratedIceberg>(part));
    case SymbolPartKind::kList:
      return ImportList(PartAs<MigratedList>(part));
    case SymbolPartKind::kAuction:
      return ImportAuction(symbol, PartAs<MigratedAuction>(part));
    case SymbolPartKind::kCountdown:
      HeldCountdowns(state_).Import(current_.parties.symbol, PartAs<MigratedCountdown>(part));
      return RejectReason::NONE;
    case SymbolPartKind::kSymbol:
    case SymbolPartKind::kRequest:
    case SymbolPartKind::kHistory:
      break;
  }
  return RejectReason::INVALID_DEFINITION;
}

RejectReason SymbolImporter::ImportFilters(Symbol& symbol, const MigratedFilters& part) {
  SymbolRecord record = symbol.record;
  record.filters = FiltersFrom(part);
  const SymbolLimits symbol_limits = ToLimits(part);
  if (!IsValidSymbol(state_, record) || !AreValid(symbol_limits)) {
    return RejectReason::INVALID_DEFINITION;
  }
  state_.symbols.SetRules(symbol, record.filters,
                          {.maker_ppm = record.maker_fee_ppm, .taker_ppm = record.taker_fee_ppm});
  state_.SetLimits(symbol, symbol_limits);
  return RejectReason::NONE;
}

RejectReason SymbolImporter::ImportOrder(Symbol& symbol, MigratedOrder part) {
  part.rounds_once = symbol.rounds_once ? part.rounds_once : 0;
  OrderTable& orders = state_.orders;
  OrderSlot slot = FindOrder(part.id);
  if (part.id == 0) {
    return RejectReason::INVALID_DEFINITION;
  }
  if (part.leaves_lots == 0) {
    if (slot != 0) {
      DropOrder(orders, events_, symbol, slot);
    }
    return RejectReason::NONE;
  }
  if (!IsValidOrder(symbol, part) ||
      (slot != 0 && !MayBecome(state_.accounts, orders[slot], part))) {
    return RejectReason::INVALID_DEFINITION;
  }
  AccountSlot account = state_.accounts.Find(part.account);
  std::uint32_t pair = account == 0 ? 0 : orders.pairs.Find(account, current_.parties.symbol);
  if ((account == 0 && !state_.HasRoomForAccount()) || (pair == 0 && !state_.HasRoomForPair()) ||
      (slot == 0 && !state_.HasRoomForOrder())) {
    return RejectReason::EXCHANGE_FULL;
  }
  const bool is_disabled = part.account_status == sbe::AccountStatus::DISABLED;
  if (account == 0) {
    account = state_.accounts.Add(
        part.account, is_disabled ? sbe::AccountStatus::DISABLED : sbe::AccountStatus::ACTIVE);
    reporter_.ReportAccount(account);
    state_.customers.SetOwner(
        account, state_.Has(FairLimit::kSubAccounts) ? current_.context.main_account : 0);
  }
  if (pair == 0) {
    pair = orders.pairs.Add(account, current_.parties.symbol);
  }
  if (is_disabled) {
    DisableIfUnused(account);
  }
  // The client order id may have passed from an order whose own update has not arrived yet.
  const std::string_view client_id(part.client_id, part.client_id_length);
  const OrderSlot namesake = client_id.empty() ? kNoOrder : orders.FindByClientId(pair, client_id);
  if (namesake != 0 && namesake != slot) {
    DropOrder(orders, events_, symbol, namesake);
  }
  const bool is_in_book = part.stage == std::to_underlying(Stage::kBook);
  if (slot != 0 && (!is_in_book || orders[slot].stage != Stage::kBook || part.is_listed != 0 ||
                    orders.attributes.ListOf(slot) != 0 || part.has_iceberg != 0 ||
                    HasIcebergPart(orders, slot))) {
    DropOrder(orders, events_, symbol, slot);
    slot = kNoOrder;
  }
  if (slot == 0) {
    slot = AddOrder(symbol, pair, part);
  } else {
    UpdateOrder(symbol, slot, part);
  }
  if (part.rounds_once != 0) {
    orders.carries.Set(slot, part.Carry());
  } else {
    orders.carries.Remove(slot);
  }
  if (part.is_placed != 0 && is_in_book) {
    PlaceOrder(symbol, slot, part.before);
  }
  return RejectReason::NONE;
}

// The order's own part has arrived before, with the visible amounts.
RejectReason SymbolImporter::ImportIceberg(const MigratedIceberg& part) {
  OrderTable& orders = state_.orders;
  const OrderSlot slot = FindOrder(part.id);
  const Order& order = orders[slot];
  const bool is_peg = part.peg != 0;
  if (slot == 0 || !order.is_extended || !AttributesOf(part, {}).HasModifier() ||
      (is_peg && !Peg::IsValid(part.peg)) || part.named_ticks < 0 ||
      (part.named_ticks != 0 && !is_peg) ||
      !IsValidIceberg(order, order.stage, part.display_lots, part.hidden_lots)) {
    return RejectReason::INVALID_DEFINITION;
  }
  if (HasIcebergPart(orders, slot)) {
    return RejectReason::NONE;  // a repeated part
  }
  orders.attributes.Amend(slot, AttributesOf(part, orders.attributes.Of(slot)));
  orders.RestoreHiddenLots(slot, part.hidden_lots);
  return RejectReason::NONE;
}

// The list's open orders have arrived before.
RejectReason SymbolImporter::ImportList(const MigratedList& part) {
  OrderTable& orders = state_.orders;
  const AccountSlot account = state_.accounts.Find(part.account);
  const std::uint32_t pair = account == 0 ? 0 : orders.pairs.Find(account, current_.parties.symbol);
  const auto* const longest = std::ranges::max_element(part.id_lengths);
  if (pair == 0 || part.count < 2 || part.count > kMaxListed || part.working > 2 ||
      part.shares > 1 || *longest > limits::kMaxClientOrderIdBytes) {
    return RejectReason::INVALID_DEFINITION;
  }
  if (orders.lists.Find(pair, part.id) != 0) {
    return RejectReason::NONE;  // a repeated part
  }
  if (!state_.HasRoomForList()) {
    return RejectReason::EXCHANGE_FULL;
  }
  OrderList list{};
  list.id = part.id;
  list.first_order = part.first_order;
  list.created_ns = part.created_ns;
  list.locked = part.locked;
  list.account_symbol = pair;
  list.count = part.count;
  list.SetWorking(part.working);
  list.shares_lock = part.shares != 0;
  list.client_id.Set({part.client_ids[0], part.id_lengths[0]});
  std::size_t next = 1;
  for (std::size_t index = 0; index < list.count; ++index) {
    const OrderSlot order = FindOrder(part.first_order + index);
    if ((part.open >> index & 1U) != 0) {
      list.order_ids[index].Set(orders[order].ClientId());
    } else if (next < std::size(part.client_ids)) {
      list.order_ids[index].Set({part.client_ids[next], part.id_lengths[next]});
      ++next;
    }
  }
  const std::uint32_t namesake = orders.lists.Find(pair, list.client_id.view());
  if (namesake != 0 || !orders.RestoreList(list, part.open)) {
    return RejectReason::INVALID_DEFINITION;
  }
  orders.lists.RaiseLastId(list.id);
  return RejectReason::NONE;
}

RejectReason SymbolImporter::ImportAuction(Symbol& symbol, const MigratedAuction& part) {
  if (part.is_extended > 1 || part.ends_ns < 0 || part.reference_ticks < 0) {
    return RejectReason::INVALID_DEFINITION;
  }
  state_.symbols.SetAuction(symbol, {.ends_ns = part.ends_ns,
                                     .reference_ticks = part.reference_ticks,
                                     .is_extended = part.is_extended != 0});
  return RejectReason::NONE;
}

void SymbolImporter::DisableIfUnused(AccountSlot account) {
  const Balance* const balances = state_.ledger.OfAccount(account);
  const bool is_unused =
      std::all_of(balances, balances + state_.assets.count() + 1,
                  [](const Balance& balance) { return balance.free == 0 && balance.locked == 0; });
  if (is_unused && state_.accounts[account].status != sbe::AccountStatus::DISABLED) {
    state_.accounts.SetStatus(account, sbe::AccountStatus::DISABLED);
    reporter_.ReportAccount(account);
  }
}

OrderSlot SymbolImporter::AddOrder(Symbol& symbol, std::uint32_t pair, const MigratedOrder& part) {
  Order image{};
  image.account_symbol = pair;
  image.id = part.id;
  image.side = part.side;
  image.price_ticks = part.price_ticks;
  image.client_id_length = part.client_id_length;
  std::ranges::copy(part.client_id, image.client_id);
  CopyAmounts(image, part);

  OrderTable& orders = state_.orders;
  const OrderSlot slot = orders.Restore(image);
  const auto stage = static_cast<Stage>(part.stage);
  if (image.HasTrigger() || part.is_listed != 0 || part.has_iceberg != 0) {
    orders.attributes.Add(symbol, slot, AttributesOf(part),
                          {.stage = stage, .extreme_ticks = part.ExtremeTicks()});
  }
  if (stage == Stage::kBook) {
    orders.RestRestored(slot, true);
    WriteBookImage(symbol, orders[slot], sbe::BookAction::ADD, 0, 0);
  }
  orders.LinkRestored(slot);
  return slot;
}

void SymbolImporter::UpdateOrder(Symbol& symbol, OrderSlot slot, const MigratedOrder& part) {
  OrderTable& orders = state_.orders;
  const std::int64_t old_price_ticks = orders[slot].price_ticks;
  const std::int64_t old_lots = orders[slot].leaves_lots;
  orders.CountBuyLots(slot, part.leaves_lots - old_lots);
  orders.Update(slot, [&](Order& order, OrderBook& book) {
    if (part.price_ticks == old_price_ticks && part.leaves_lots <= old_lots) {
      book.Reduce(symbol, slot, old_lots - part.leaves_lots);
    } else {
      book.Remove(symbol, slot);
      order.price_ticks = part.price_ticks;
      order.leaves_lots = part.leaves_lots;
      book.RestById(symbol, slot);
    }
    CopyAmounts(order, part);
  });
  if (const std::string_view client_id(part.client_id, part.client_id_length);
      client_id != orders[slot].ClientId()) {
    orders.SetClientId(slot, client_id);
  }
  if (part.price_ticks != old_price_ticks || part.leaves_lots != old_lots) {
    WriteBookImage(symbol, orders[slot], sbe::BookAction::MOVE, old_price_ticks, old_lots);
  }
}

void SymbolImporter::PlaceOrder(const Symbol& symbol, OrderSlot slot, std::uint64_t before_id) {
  OrderTable& orders = state_.orders;
  const OrderSlot before = before_id == 0 ? kNoOrder : FindOrder(before_id);
  if (before_id == 0 || (before != 0 && orders[before].side == orders[slot].side &&
                         orders[before].price_ticks == orders[slot].price_ticks)) {
    orders.Update(
        slot, [&](Order& /*order*/, OrderBook& book) { book.PlaceBehind(symbol, slot, before); });
  }
}

void SymbolImporter::WriteBookImage(const Symbol& symbol, const Order& order, std::uint8_t action,
                                    std::int64_t old_price_ticks, std::int64_t old_lots) {
  events_.SetImage(true);
  events_.WriteBookUpdate(symbol, action, order.id, order.side, order.price_ticks,
                          order.leaves_lots, old_price_ticks, old_lots);
  events_.SetImage(false);
}

}  // namespace lockstep
