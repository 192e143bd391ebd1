// Takes the parts of a symbol that comes from another cluster: docs/matching.md, "Moves of symbols".
//
// The source may still trade the symbol, so parts come again when they have changed. OpenImported
// checks the result as a whole.
#include <algorithm>
#include <cstring>

#include "engine/engine_core.h"
#include "lockstep_sbe/BookAction.h"
#include "lockstep_sbe/SymbolRole.h"

namespace lockstep {
namespace {

constexpr std::uint8_t kClosed = 5;  // TradingStatus
constexpr std::uint8_t kActive = 1;  // AccountStatus
constexpr std::uint8_t kDisabled = 2;

using Role = sbe::SymbolRole;

template <class Codec>
std::span<const std::byte> PartOf(const Codec& codec) {
  return std::as_bytes(std::span(codec.part(), kSymbolPartBytes));
}

Filters FiltersFrom(const MigratedFilters& moved) {
  return {.min_price_ticks = moved.min_price_ticks,
          .max_price_ticks = moved.max_price_ticks,
          .tick_multiple = moved.tick_multiple,
          .min_quantity_lots = moved.min_quantity_lots,
          .max_quantity_lots = moved.max_quantity_lots,
          .lot_multiple = moved.lot_multiple,
          .min_notional = moved.min_notional,
          .max_notional = moved.max_notional,
          .bid_up_ppm = moved.bid_up_ppm,
          .bid_down_ppm = moved.bid_down_ppm,
          .ask_up_ppm = moved.ask_up_ppm,
          .ask_down_ppm = moved.ask_down_ppm,
          .max_open_orders = moved.max_open_orders,
          .price_range_ppm = moved.price_range_ppm};
}

SymbolLimits LimitsFrom(const MigratedFilters& moved) {
  return {.max_position = moved.max_position,
          .max_trigger_orders = moved.max_trigger_orders,
          .max_icebergs = moved.max_icebergs,
          .max_order_lists = moved.max_order_lists,
          .reserved = 0};
}

SymbolRecord RecordFrom(const MigratedSymbol& moved) {
  SymbolRecord record{};
  std::ranges::copy(moved.name, record.name);
  record.id = moved.id;
  record.maker_fee_ppm = moved.maker_fee_ppm;
  record.taker_fee_ppm = moved.taker_fee_ppm;
  record.price_scale = moved.price_scale;
  record.quantity_scale = moved.quantity_scale;
  record.status = moved.status;
  record.last_order_id = moved.last_order_id;
  record.last_trade_id = moved.last_trade_id;
  record.last_aggregate_trade_id = moved.last_aggregate_trade_id;
  record.last_execution_id = moved.last_execution_id;
  record.sequence = moved.sequence;
  record.last_price_ticks = moved.last_price_ticks;
  record.history_hash = moved.history_hash;
  return record;
}

}  // namespace

RejectReason MatchingEngine::Impl::ImportChunk(std::span<const std::byte> command) {
  auto codec = Decode<sbe::ImportChunk>(command);
  const std::span<const std::byte> part = PartOf(codec);
  if (codec.symbol() == 0 || codec.number() == 0) {
    return RejectReason::INVALID_DEFINITION;
  }
  const std::uint32_t slot = MoveOf(codec.symbol());
  if (slot == 0) {
    return RejectReason::EXCHANGE_FULL;
  }
  SymbolMove move = moves_[slot];
  const bool is_definition = KindOfPart(part) == MigratedSymbol::kKind;
  // The remains of the last move are removed before the next one.
  const bool begins =
      is_definition && move.role == Role::AWAY && move.parts == 0 && codec.number() > move.number;
  const bool goes_on = move.role == Role::COMING && codec.number() == move.number;
  RejectReason refused = RejectReason::NONE;
  if (begins || (goes_on && is_definition)) {
    refused = ImportSymbol(part, move);
    move.role = Role::COMING;
    move.number = codec.number();
    move.copier = codec.copier();
  } else if (goes_on) {
    refused = codec.copier() != move.copier                ? RejectReason::SYMBOL_MOVES
              : KindOfPart(part) == MigratedFilters::kKind ? ImportFilters(part)
              : KindOfPart(part) == MigratedList::kKind    ? ImportList(part)
              : KindOfPart(part) == MigratedIceberg::kKind ? ImportIceberg(part)
              : KindOfPart(part) == MigratedAuction::kKind ? ImportAuction(part)
                                                           : ImportOrder(part);
  }
  if ((begins || goes_on) && refused == RejectReason::NONE) {
    ++move.parts;
    moves_.Set(slot, move);
  }
  events_.WriteMoveReport(SymbolSequence(), moves_[slot], refused);
  return RejectReason::NONE;
}

RejectReason MatchingEngine::Impl::ImportSymbol(std::span<const std::byte> part, SymbolMove& move) {
  const auto moved = PartAs<MigratedSymbol>(part);
  SymbolRecord record = RecordFrom(moved);
  const auto find = [this](const MigratedAsset& asset) {
    const std::uint32_t slot = FindAsset(asset.id);
    return slot != 0 && assets_[slot].scale == asset.scale &&
                   std::memcmp(assets_[slot].name, asset.name, sizeof(asset.name)) == 0
               ? slot
               : 0;
  };
  record.base_asset = find(moved.base);
  record.quote_asset = find(moved.quote);
  if (moved.id != move.symbol) {
    return RejectReason::INVALID_DEFINITION;
  }
  if (record.base_asset == 0 || record.quote_asset == 0) {
    return RejectReason::UNKNOWN_ASSET;
  }
  if (!IsValidDefinition(record)) {
    return RejectReason::INVALID_DEFINITION;
  }
  for (std::uint32_t slot = 1; slot <= symbol_count_; ++slot) {
    if (slot != symbol_ &&
        std::memcmp(symbols_[slot].record.name, record.name, sizeof(record.name)) == 0) {
      return RejectReason::ALREADY_EXISTS;
    }
  }
  if (symbol_ == 0 && symbol_count_ >= SizeOf(Pool::kSymbols)) {
    return RejectReason::EXCHANGE_FULL;
  }
  move.status = record.status;
  move.copied = moved.copied;
  record.status = kClosed;
  if (symbol_ == 0) {
    symbol_ = ++symbol_count_;
    symbols_[symbol_] = Symbol{};
    symbols_[symbol_].record = record;
    IndexSymbol(symbol_);
  } else {
    Symbol& symbol = symbols_[symbol_];
    if (moved.is_full_copy != 0) {
      RemoveOrders(symbol, UINT32_MAX, false);
    }
    digest_ -= RulesDigest(symbol) + CountersDigest(symbol);
    record.filters = symbol.record.filters;
    symbol.record = record;
    symbol.Prepare(assets_[record.base_asset].scale, assets_[record.quote_asset].scale);
    SetAuction(symbol, {});  // it comes behind all orders
  }
  digest_ += RulesDigest(symbols_[symbol_]) + CountersDigest(symbols_[symbol_]);
  ShowDefinition(symbols_[symbol_]);
  return RejectReason::NONE;
}

RejectReason MatchingEngine::Impl::ImportFilters(std::span<const std::byte> part) {
  Symbol& symbol = symbols_[symbol_];
  SymbolRecord record = symbol.record;
  record.filters = FiltersFrom(PartAs<MigratedFilters>(part));
  const SymbolLimits limits = LimitsFrom(PartAs<MigratedFilters>(part));
  if (KindOfPart(part) != MigratedFilters::kKind || !IsValidDefinition(record) ||
      !AreValid(limits) || (rules_ < kRulesOfLimits && limits != SymbolLimits{})) {
    return RejectReason::INVALID_DEFINITION;
  }
  digest_ -= RulesDigest(symbol);
  symbol.record.filters = record.filters;
  symbol.SetBounds();
  digest_ += RulesDigest(symbol);
  SetLimits(symbol, limits);
  return RejectReason::NONE;
}

// Whether the part is an order that may rest in the book, or wait for its trigger.
bool MatchingEngine::Impl::IsValidMoved(const Symbol& symbol, const MigratedOrder& moved) const {
  const bool has_trigger = moved.type > kLimitMaker;
  const bool is_in_book = moved.stage == static_cast<std::uint8_t>(Stage::kBook);
  const bool is_of_list =
      moved.stage == static_cast<std::uint8_t>(Stage::kPending) ||
      moved.stage == static_cast<std::uint8_t>(Stage::kReleased) ||
      (moved.stage == static_cast<std::uint8_t>(Stage::kDeferred) && !has_trigger);
  if ((moved.side != kBuy && moved.side != kSell) || moved.type < kLimit ||
      (moved.type == kMarket && (rules_ < kRulesOfMarketLegs || is_in_book)) ||
      moved.type > kTakeProfitLimit || (has_trigger && rules_ < kRulesOfTriggers) ||
      moved.stop_ticks < 0 || moved.extreme_ticks < 0 ||
      has_trigger != (moved.stop_ticks != 0 || moved.trailing_delta != 0) ||
      (moved.trailing_delta != 0 &&
       (!has_trigger || rules_ < kRulesOfTrails || moved.trailing_delta < kMinTrailingDelta ||
        moved.trailing_delta > kMaxTrailingDelta)) ||
      (moved.extreme_ticks != 0 && (moved.trailing_delta == 0 || moved.working_ns <= 0 ||
                                    moved.stage != static_cast<std::uint8_t>(Stage::kWaiting))) ||
      (moved.stage > static_cast<std::uint8_t>(Stage::kReleased) &&
       (moved.stage != static_cast<std::uint8_t>(Stage::kDeferred) || rules_ < kRulesOfAuctions)) ||
      moved.is_listed > 1 || moved.has_iceberg > (rules_ >= kRulesOfIcebergs ? 1 : 0) ||
      (moved.is_listed != 0 && rules_ < kRulesOfLists) || (is_of_list && moved.is_listed == 0) ||
      (!has_trigger && !is_in_book && !is_of_list) || moved.time_in_force < kGoodTillCancel ||
      moved.time_in_force > kFillOrKill || (is_in_book && moved.time_in_force != kGoodTillCancel) ||
      !IsSelfTradeMode(moved.self_trade_prevention) ||
      moved.client_id_length > limits::kMaxClientOrderIdBytes ||
      !IsValidClientId({moved.client_id, moved.client_id_length}) || moved.account == 0 ||
      moved.account_status > kDisabled) {
    return false;
  }
  return moved.price_ticks > 0 && moved.leaves_lots > 0 &&
         moved.quantity_lots <= limits::kMaxAmount && moved.prevented_lots >= 0 &&
         moved.leaves_lots <= moved.quantity_lots - moved.prevented_lots &&
         symbol.Lock128(moved.side, moved.price_ticks, moved.leaves_lots) <= limits::kMaxAmount;
}

RejectReason MatchingEngine::Impl::ImportOrder(std::span<const std::byte> part) {
  const auto moved = PartAs<MigratedOrder>(part);
  Symbol& symbol = symbols_[symbol_];
  std::uint32_t slot = FindOrder(symbol_, moved.id);
  if (moved.kind != MigratedOrder::kKind || moved.id == 0) {
    return RejectReason::INVALID_DEFINITION;
  }
  if (moved.leaves_lots == 0) {
    if (slot != 0) {
      RemoveQuietly(symbol, slot);
    }
    return RejectReason::NONE;
  }
  if (!IsValidMoved(symbol, moved) || (slot != 0 && !MayBecome(book_.orders[slot], moved))) {
    return RejectReason::INVALID_DEFINITION;
  }
  std::uint32_t account = FindAccount(moved.account);
  std::uint32_t pair = account == 0 ? 0 : FindAccountSymbol(account, symbol_);
  if ((account == 0 && accounts_.in_use() >= SizeOf(Pool::kAccounts)) ||
      (pair == 0 && account_symbols_.in_use() >= SizeOf(Pool::kAccountSymbols)) ||
      (slot == 0 && book_.orders.in_use() >= SizeOf(Pool::kOrders))) {
    return RejectReason::EXCHANGE_FULL;
  }
  account =
      account == 0 ? AddAccount(moved.account, std::max(moved.account_status, kActive)) : account;
  pair = pair == 0 ? CreateAccountSymbol(account, symbol_) : pair;
  if (moved.account_status == kDisabled) {
    DisableUnused(account);
  }
  // The name may have gone from one order to another, of which the news is still on its way.
  const std::string_view client_id(moved.client_id, moved.client_id_length);
  const std::uint32_t namesake = client_id.empty() ? 0 : FindOrderByClientId(pair, client_id);
  if (namesake != 0 && namesake != slot) {
    RemoveQuietly(symbol, namesake);
  }
  const bool is_in_book = moved.stage == static_cast<std::uint8_t>(Stage::kBook);
  if (slot != 0 &&
      (!is_in_book || book_.orders[slot].stage != Stage::kBook || moved.is_listed != 0 ||
       ListOf(slot) != 0 || moved.has_iceberg != 0 || HasRest(slot))) {
    RemoveQuietly(symbol, slot);
    slot = 0;
  }
  if (slot == 0) {
    slot = AddMoved(symbol, pair, moved);
  } else {
    ChangeMoved(symbol, slot, moved);
  }
  digest_ += OrderDigest(book_.orders[slot]);
  if (moved.is_placed != 0 && is_in_book) {
    PlaceMoved(symbol, slot, moved.before);
  }
  return RejectReason::NONE;
}

RejectReason MatchingEngine::Impl::ImportAuction(std::span<const std::byte> part) {
  const auto moved = PartAs<MigratedAuction>(part);
  if (rules_ < kRulesOfAuctions || moved.is_extended > 1 || moved.ends_ns < 0 ||
      moved.reference_ticks < 0) {
    return RejectReason::INVALID_DEFINITION;
  }
  SetAuction(symbols_[symbol_], {.ends_ns = moved.ends_ns,
                                 .reference_ticks = moved.reference_ticks,
                                 .is_extended = moved.is_extended != 0});
  return RejectReason::NONE;
}

// Its order has come before it, with what it shows.
RejectReason MatchingEngine::Impl::ImportIceberg(std::span<const std::byte> part) {
  const auto moved = PartAs<MigratedIceberg>(part);
  const std::uint32_t slot = FindOrder(symbol_, moved.id);
  const bool is_peg = moved.peg != 0;
  if (slot == 0 || !book_.orders[slot].is_extended || (moved.display_lots <= 0 && !is_peg) ||
      (is_peg && (rules_ < kRulesOfPegs || !Peg::IsValid(moved.peg))) || moved.named_ticks < 0 ||
      (moved.named_ticks != 0 && !is_peg) ||
      !IsValidIceberg(slot, book_.orders[slot].stage, moved.display_lots, moved.hidden_lots)) {
    return RejectReason::INVALID_DEFINITION;
  }
  if (HasRest(slot)) {
    return RejectReason::NONE;  // it has come before
  }
  Order& order = book_.orders[slot];
  digest_ -= TriggerDigest(slot) + OrderDigest(order);
  triggers_[slot].display_lots = moved.display_lots;
  trails_[slot].peg = moved.peg;
  trails_[slot].named_ticks = moved.named_ticks;
  digest_ += TriggerDigest(slot);
  const std::uint32_t icebergs = moved.display_lots != 0 ? 1 : 0;
  iceberg_count_ += icebergs;
  open_counts_[order.account_symbol].icebergs += icebergs;
  peg_count_ += is_peg ? 1U : 0U;
  NotePurchase(slot, moved.hidden_lots);
  AddHidden(slot, moved.hidden_lots);
  digest_ += OrderDigest(order);
  return RejectReason::NONE;
}

// Its orders have come before it.
RejectReason MatchingEngine::Impl::ImportList(std::span<const std::byte> part) {
  const auto moved = PartAs<MigratedList>(part);
  const std::uint32_t account = FindAccount(moved.account);
  const std::uint32_t pair = account == 0 ? 0 : FindAccountSymbol(account, symbol_);
  const auto* const longest = std::ranges::max_element(moved.id_lengths);
  if (rules_ < kRulesOfLists || pair == 0 || moved.count < 2 || moved.count > kMaxListed ||
      moved.working > (rules_ >= kRulesOfPayments ? 2 : 1) || moved.shares > 1 ||
      *longest > limits::kMaxClientOrderIdBytes) {
    return RejectReason::INVALID_DEFINITION;
  }
  if (lists_.Find(pair, moved.id) != 0) {
    return RejectReason::NONE;  // it has come before
  }
  if (lists_.in_use() >= OrderLists::MaxFor(SizeOf(Pool::kOrders))) {
    return RejectReason::EXCHANGE_FULL;
  }
  OrderList list{};
  list.id = moved.id;
  list.first_order = moved.first_order;
  list.created_ns = moved.created_ns;
  list.locked = moved.locked;
  list.account_symbol = pair;
  list.count = moved.count;
  list.SetWorking(moved.working);
  list.shares = moved.shares != 0;
  list.client_id.Set({moved.client_ids[0], moved.id_lengths[0]});
  std::size_t next = 1;
  for (std::size_t place = 0; place < list.count; ++place) {
    const std::uint32_t order = FindOrder(symbol_, moved.first_order + place);
    if ((moved.open >> place & 1U) != 0) {
      list.order_ids[place].Set(book_.orders[order].ClientId());
    } else if (next < std::size(moved.client_ids)) {
      list.order_ids[place].Set({moved.client_ids[next], moved.id_lengths[next]});
      ++next;
    }
  }
  const std::uint32_t namesake = lists_.Find(pair, list.client_id.view());
  if (namesake != 0 || !AddList(list, moved.open)) {
    return RejectReason::INVALID_DEFINITION;
  }
  digest_ += ListDigest(lists_[lists_.Find(pair, list.id)]) - ListIdDigest(last_list_id_);
  last_list_id_ = std::max(last_list_id_, list.id);
  digest_ += ListIdDigest(last_list_id_);
  return RejectReason::NONE;
}

// Whether the part may describe a later state of the order.
bool MatchingEngine::Impl::MayBecome(const Order& order, const MigratedOrder& moved) const {
  return order.side == moved.side && order.HasTrigger() == (moved.type > kLimitMaker) &&
         accounts_[order.account].id == moved.account &&
         (order.client_id_length == 0 || moved.client_id_length != 0);
}

// Disables an account that has never had money here, because the source has disabled it.
void MatchingEngine::Impl::DisableUnused(std::uint32_t slot) {
  Account& account = accounts_[slot];
  const Balance* const balances = ledger_.OfAccount(slot);
  const bool is_unused = std::all_of(balances, balances + asset_count_ + 1, [](const Balance& one) {
    return one.free == 0 && one.locked == 0;
  });
  if (is_unused && account.status != kDisabled) {
    digest_ -= AccountDigest(slot, account);
    account.status = kDisabled;
    digest_ += AccountDigest(slot, account);
    events_.WriteAccountDefinition(account.id, kDisabled);
  }
}

std::uint32_t MatchingEngine::Impl::AddMoved(Symbol& symbol, std::uint32_t pair,
                                             const MigratedOrder& moved) {
  const std::uint32_t slot = book_.orders.Take();
  Order& order = book_.orders[slot];
  order = {};
  order.account = account_symbols_[pair].account;
  order.account_symbol = pair;
  order.symbol = static_cast<std::uint16_t>(symbol_);
  order.id = moved.id;
  order.side = moved.side;
  order.price_ticks = moved.price_ticks;
  order.client_id_length = moved.client_id_length;
  std::ranges::copy(moved.client_id, order.client_id);
  SetAmounts(order, moved);
  const auto stage = static_cast<Stage>(moved.stage);
  if (moved.type > kLimitMaker || moved.is_listed != 0 || moved.has_iceberg != 0) {
    const bool follows = moved.extreme_ticks != 0;
    AddTerms(slot, {.stop_ticks = moved.stop_ticks,
                    .working_ns = follows ? 0 : moved.working_ns,
                    .stage = stage,
                    .trailing_delta = moved.trailing_delta,
                    .trailing_ns = follows ? moved.working_ns : 0,
                    .extreme_ticks = moved.extreme_ticks});
  }
  if (stage == Stage::kBook) {
    book_.RestById(symbol, slot);
    ShowMoved(symbol, order, sbe::BookAction::ADD, 0, 0);
  }
  AttachOrder(slot);
  SortNewest(slot);
  return slot;
}

void MatchingEngine::Impl::ChangeMoved(Symbol& symbol, std::uint32_t slot,
                                       const MigratedOrder& moved) {
  Order& order = book_.orders[slot];
  const std::int64_t old_price_ticks = order.price_ticks;
  const std::int64_t old_lots = order.leaves_lots;
  NotePurchase(slot, moved.leaves_lots - old_lots);
  digest_ -= OrderDigest(order);
  if (moved.price_ticks == old_price_ticks && moved.leaves_lots <= old_lots) {
    book_.Reduce(symbol, slot, old_lots - moved.leaves_lots);
  } else {
    book_.Remove(symbol, slot);
    order.price_ticks = moved.price_ticks;
    order.leaves_lots = moved.leaves_lots;
    book_.RestById(symbol, slot);
  }
  SetAmounts(order, moved);
  if (const std::string_view client_id(moved.client_id, moved.client_id_length);
      client_id != order.ClientId()) {
    SetClientId(slot, client_id);
  }
  if (order.price_ticks != old_price_ticks || order.leaves_lots != old_lots) {
    ShowMoved(symbol, order, sbe::BookAction::MOVE, old_price_ticks, old_lots);
  }
}

void MatchingEngine::Impl::SetAmounts(Order& order, const MigratedOrder& moved) {
  order.leaves_lots = moved.leaves_lots;
  order.quantity_lots = moved.quantity_lots;
  order.type = moved.type;
  order.time_in_force = moved.time_in_force;
  order.self_trade_prevention = moved.self_trade_prevention;
  order.cumulative_quote = moved.cumulative_quote;
  order.prevented_lots = moved.prevented_lots;
  order.created_ns = moved.created_ns;
}

// Moves the newest order in its owner's list, which is sorted by id.
void MatchingEngine::Impl::SortNewest(std::uint32_t slot) {
  Order& order = book_.orders[slot];
  AccountSymbol& pair = account_symbols_[order.account_symbol];
  std::uint32_t older = order.older;
  while (older != 0 && book_.orders[older].id > order.id) {
    older = book_.orders[older].older;
  }
  if (older == order.older) {
    return;
  }
  pair.newest = order.older;
  book_.orders[pair.newest].newer = 0;
  std::uint32_t& newer = older != 0 ? book_.orders[older].newer : pair.oldest;
  order.older = older;
  order.newer = newer;
  book_.orders[newer].older = slot;
  newer = slot;
}

void MatchingEngine::Impl::PlaceMoved(const Symbol& symbol, std::uint32_t slot,
                                      std::uint64_t before_id) {
  const std::uint32_t before = before_id == 0 ? 0 : FindOrder(symbol_, before_id);
  const Order& order = book_.orders[slot];
  if (before_id == 0 || (before != 0 && book_.orders[before].side == order.side &&
                         book_.orders[before].price_ticks == order.price_ticks)) {
    book_.PlaceBehind(symbol, slot, before);
  }
}

void MatchingEngine::Impl::ShowMoved(const Symbol& symbol, const Order& order, std::uint8_t action,
                                     std::int64_t old_price_ticks, std::int64_t old_lots) {
  events_.SetImage(true);
  events_.WriteBookUpdate(symbol, action, order.id, order.side, order.price_ticks,
                          order.leaves_lots, old_price_ticks, old_lots);
  events_.SetImage(false);
}

}  // namespace lockstep
