#include "history/store/keys.h"

#include <algorithm>

namespace lockstep {
namespace {

template <class Number>
Number ReadBigEndian(std::string_view key, std::size_t offset) {
  Number value = 0;
  LOCKSTEP_ASSERT(key.size() >= offset + sizeof(value));
  std::memcpy(&value, key.data() + offset, sizeof(value));
  return std::byteswap(value);
}

}  // namespace

HistoryKey& HistoryKey::PutText(std::string_view text) {
  LOCKSTEP_ASSERT(size_ + text.size() <= kMaxBytes);
  std::ranges::copy(text, bytes_.begin() + static_cast<std::ptrdiff_t>(size_));
  size_ += text.size();
  return *this;
}

// The keys that every order needs are built in place: copying a key that was just written in pieces
// stalls the processor for longer than building it takes.
HistoryKey HistoryKey::Prefix(HistoryTable table, AccountId account, SymbolId symbol) {
  HistoryKey key(table);
  key.Put64(account.value()).Put32(symbol.value());
  return key;
}

HistoryKey HistoryKey::Prefix(HistoryTable table, SymbolId symbol) {
  HistoryKey key(table);
  key.Put32(symbol.value());
  return key;
}

HistoryKey HistoryKey::Prefix(SymbolId symbol, CandleInterval base, PriceSeries series) {
  return Prefix(HistoryTable::kCandles, symbol)
      .Put8(static_cast<std::uint8_t>(static_cast<int>(series) * kCandleIntervals +
                                      static_cast<int>(base)));
}

HistoryKey HistoryKey::OfOrder(HistoryTable table, AccountId account, SymbolId symbol,
                               OrderId order_id) {
  HistoryKey key = Prefix(table, account, symbol);
  key.Put64(order_id.value());
  return key;
}

HistoryKey HistoryKey::OfClientId(AccountId account, SymbolId symbol,
                                  std::string_view client_order_id) {
  HistoryKey key = Prefix(HistoryTable::kClientIds, account, symbol);
  key.PutText(client_order_id);
  return key;
}

HistoryKey HistoryKey::OfListClientId(AccountId account, SymbolId symbol,
                                      std::string_view client_id) {
  return Prefix(HistoryTable::kListClientIds, account, symbol).PutText(client_id);
}

HistoryKey HistoryKey::OfAmendment(AccountId account, SymbolId symbol, OrderId order_id,
                                   std::uint64_t execution_id) {
  return OfOrder(HistoryTable::kAmendments, account, symbol, order_id).Put64(execution_id);
}

HistoryKey HistoryKey::OfPreventedMatch(AccountId account, SymbolId symbol, std::uint64_t match) {
  return Prefix(HistoryTable::kPreventedMatches, account, symbol).Put64(match);
}

HistoryKey HistoryKey::OfFill(AccountId account, SymbolId symbol, TradeId trade_id,
                              OrderId order_id) {
  HistoryKey key = Prefix(HistoryTable::kFills, account, symbol);
  key.Put64(trade_id.value()).Put64(order_id.value());
  return key;
}

HistoryKey HistoryKey::OfFillOfOrder(AccountId account, SymbolId symbol, OrderId order_id,
                                     TradeId trade_id) {
  HistoryKey key = Prefix(HistoryTable::kFillsOfOrders, account, symbol);
  key.Put64(order_id.value()).Put64(trade_id.value());
  return key;
}

HistoryKey HistoryKey::OfCommand(AccountId account, SymbolId symbol, std::int64_t log_position,
                                 std::uint16_t command_index) {
  return Prefix(HistoryTable::kChanges, account, symbol)
      .Put64(static_cast<std::uint64_t>(log_position))
      .PutBigEndian(command_index);
}

HistoryKey HistoryKey::OfTrade(SymbolId symbol, TradeId trade_id) {
  HistoryKey key = Prefix(HistoryTable::kTrades, symbol);
  key.Put64(trade_id.value());
  return key;
}

HistoryKey HistoryKey::OfAggregateTrade(SymbolId symbol, std::uint64_t aggregate_trade_id) {
  HistoryKey key = Prefix(HistoryTable::kAggregateTrades, symbol);
  key.Put64(aggregate_trade_id);
  return key;
}

HistoryKey HistoryKey::OfCandle(SymbolId symbol, CandleInterval base, std::int64_t open_ns,
                                PriceSeries series) {
  return Prefix(symbol, base, series).Put64(static_cast<std::uint64_t>(open_ns));
}

HistoryKey HistoryKey::OfClosings(AccountId account, SymbolId symbol, ClosingKind kind) {
  return Prefix(HistoryTable::kClosings, account, symbol).Put8(static_cast<std::uint8_t>(kind));
}

HistoryKey HistoryKey::OfIncomes(AccountId account, SymbolId symbol, IncomeKind kind) {
  return Prefix(HistoryTable::kIncomes, account, symbol).Put8(static_cast<std::uint8_t>(kind));
}

HistoryKey HistoryKey::OfMarginChanges(AccountId account, SymbolId symbol,
                                       MarginDirection direction) {
  return Prefix(HistoryTable::kMarginChanges, account, symbol)
      .Put8(static_cast<std::uint8_t>(direction));
}

HistoryKey HistoryKey::OfContractOrders(AccountId account, SymbolId symbol, ContractOrders list) {
  return Prefix(HistoryTable::kContractOrders, account, symbol)
      .Put8(static_cast<std::uint8_t>(list));
}

HistoryKey HistoryKey::OfTransfersTo(AccountId account, std::string_view cluster) {
  return HistoryKey(HistoryTable::kTransfers)
      .Put64(account.value())
      .Put8(static_cast<std::uint8_t>(cluster.size()))
      .PutText(cluster);
}

HistoryKey HistoryKey::OfStagedOrder(SymbolId symbol, AccountId account, OrderId order_id) {
  return Prefix(HistoryTable::kStagedOrders, symbol).Put64(account.value()).Put64(order_id.value());
}

HistoryKey HistoryKey::FromBytes(std::string_view bytes) {
  return HistoryKey(static_cast<HistoryTable>(bytes.front())).PutText(bytes.substr(1));
}

HistoryKey HistoryKey::OfMeta(std::string_view name) {
  return HistoryKey(HistoryTable::kMeta).PutText(name);
}

std::optional<SymbolId> MigratingSymbolOf(std::string_view key) {
  switch (static_cast<HistoryTable>(key.front())) {
    case HistoryTable::kAggregateTrades:
    case HistoryTable::kCandles:
    case HistoryTable::kTrades:
      return SymbolId(KeyNumber32(key, 1));
    case HistoryTable::kClientIds:
    case HistoryTable::kAmendments:
    case HistoryTable::kFills:
    case HistoryTable::kFillsOfOrders:
    case HistoryTable::kChanges:
    case HistoryTable::kOrders:
    case HistoryTable::kOrderLists:
    case HistoryTable::kListClientIds:
    case HistoryTable::kPreventedMatches:
    case HistoryTable::kPreventionsOfOrders:
      return SymbolId(KeyNumber32(key, 1 + 8));
    default:
      return std::nullopt;
  }
}

std::uint64_t KeyNumber64(std::string_view key, std::size_t offset) {
  return ReadBigEndian<std::uint64_t>(key, offset);
}

std::uint32_t KeyNumber32(std::string_view key, std::size_t offset) {
  return ReadBigEndian<std::uint32_t>(key, offset);
}

}  // namespace lockstep
