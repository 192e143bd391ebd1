// The row keys of the store: a letter for the table, then big-endian ids. The rows of one account,
// symbol or order are therefore adjacent and sorted by id.
//
// Shape: at most kMaxBytes. docs/formats/history.md lists the tables.
// Threads: any; keys are plain values.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>

#include "base/limits.h"
#include "base/strong_id.h"
#include "history/api/history.h"
#include "protocol/candle.h"
#include "protocol/transfers.h"

namespace lockstep {

// The first byte of each key.
enum class HistoryTable : char {
  kAggregateTrades = 'a',      // symbol, aggregate trade id
  kModifications = 'b',        // account, symbol, order id, execution id
  kClientIds = 'c',            // account, symbol, client order id
  kMarginChanges = 'd',        // account, symbol, direction, log position, command index
  kAmendments = 'e',           // account, symbol, order id, execution id
  kFills = 'f',                // account, symbol, trade id, order id
  kFillsOfOrders = 'g',        // account, symbol, order id, trade id
  kChanges = 'h',              // account, symbol, log position, command index, order id
  kIncomes = 'i',              // account, symbol, kind, log position, number in the entry
  kContractOrders = 'j',       // account, symbol, list, order id
  kCandles = 'k',              // symbol, series and base interval, open time
  kExportChanges = 'l',        // symbol, log position, number
  kMeta = 'm',                 // a name; for gaps: name, first log position
  kClosings = 'n',             // account, symbol, kind, log position, number in the entry
  kOrders = 'o',               // account, symbol, order id
  kOpenOrders = 'p',           // account, symbol, order id
  kStagedOrders = 'q',         // symbol, account, order id
  kOrderLists = 'r',           // account, symbol, list id
  kListClientIds = 's',        // account, symbol, client id of the list
  kTrades = 't',               // symbol, trade id
  kFundings = 'u',             // symbol, time
  kPreventedMatches = 'v',     // account, symbol, match id, order id
  kPreventionsOfOrders = 'w',  // account, symbol, order id, match id
  kTransfers = 'x',            // account, length and name of the other cluster, number
  kOpenInterests = 'y',        // symbol, start of the five minutes
};

class HistoryKey {
 public:
  static constexpr std::size_t kMaxBytes = 1 + 8 + 1 + kMaxClusterNameBytes + 8;
  static_assert(kMaxBytes >= 1 + 8 + 4 + limits::kMaxClientOrderIdBytes);

  explicit HistoryKey(HistoryTable table) { Put8(static_cast<std::uint8_t>(table)); }

  HistoryKey& Put8(std::uint8_t value) { return PutBigEndian(value, 1); }
  HistoryKey& Put32(std::uint32_t value) { return PutBigEndian(value, 4); }
  HistoryKey& Put64(std::uint64_t value) { return PutBigEndian(value, 8); }
  // Requires that the text fits into the key.
  HistoryKey& PutText(std::string_view text);

  // Rebuilds a key from its bytes. Requires 1 to kMaxBytes bytes.
  static HistoryKey FromBytes(std::string_view bytes);
  [[nodiscard]] std::string_view view() const { return {bytes_.data(), size_}; }

  static HistoryKey OfOrder(HistoryTable table, AccountId account, SymbolId symbol,
                            OrderId order_id);
  // Requires client_order_id.size() <= limits::kMaxClientOrderIdBytes.
  static HistoryKey OfClientId(AccountId account, SymbolId symbol,
                               std::string_view client_order_id);
  // Like OfClientId, for an order list.
  static HistoryKey OfListClientId(AccountId account, SymbolId symbol, std::string_view client_id);
  static HistoryKey OfAmendment(AccountId account, SymbolId symbol, OrderId order_id,
                                std::uint64_t execution_id);
  static HistoryKey OfPreventedMatch(AccountId account, SymbolId symbol, std::uint64_t match);
  static HistoryKey OfFill(AccountId account, SymbolId symbol, TradeId trade_id, OrderId order_id);
  static HistoryKey OfFillOfOrder(AccountId account, SymbolId symbol, OrderId order_id,
                                  TradeId trade_id);
  // The key prefix of all changes made by one command.
  static HistoryKey OfCommand(AccountId account, SymbolId symbol, std::int64_t log_position,
                              std::uint16_t command_index);
  static HistoryKey OfTrade(SymbolId symbol, TradeId trade_id);
  static HistoryKey OfAggregateTrade(SymbolId symbol, std::uint64_t aggregate_trade_id);
  static HistoryKey OfCandle(SymbolId symbol, CandleInterval base, std::int64_t open_ns,
                             PriceSeries series = PriceSeries::kTrades);
  // Key prefixes of a perpetual contract's rows.
  static HistoryKey OfIncomes(AccountId account, SymbolId symbol, IncomeKind kind);
  static HistoryKey OfClosings(AccountId account, SymbolId symbol, ClosingKind kind);
  static HistoryKey OfMarginChanges(AccountId account, SymbolId symbol, MarginDirection direction);
  static HistoryKey OfContractOrders(AccountId account, SymbolId symbol, ContractOrders list);
  // The key prefix of an account's transfers to another cluster. Requires cluster.size() <=
  // kMaxClusterNameBytes.
  static HistoryKey OfTransfersTo(AccountId account, std::string_view cluster);
  static HistoryKey OfStagedOrder(SymbolId symbol, AccountId account, OrderId order_id);
  static HistoryKey OfMeta(std::string_view name);

  // The key prefix of an account and symbol, or of a symbol.
  static HistoryKey Prefix(HistoryTable table, AccountId account, SymbolId symbol);
  static HistoryKey Prefix(HistoryTable table, SymbolId symbol);
  static HistoryKey Prefix(SymbolId symbol, CandleInterval base,
                           PriceSeries series = PriceSeries::kTrades);

 private:
  HistoryKey& PutBigEndian(std::uint64_t value, std::size_t bytes);

  std::array<char, kMaxBytes> bytes_{};
  std::size_t size_ = 0;
};

// The symbol of a row that migrates with its symbol. Empty for rows that never migrate.
[[nodiscard]] std::optional<SymbolId> MigratingSymbolOf(std::string_view key);

// The big-endian number at `offset` of a key. Requires that the key is long enough.
[[nodiscard]] std::uint64_t KeyNumber64(std::string_view key, std::size_t offset);
[[nodiscard]] std::uint32_t KeyNumber32(std::string_view key, std::size_t offset);

}  // namespace lockstep
