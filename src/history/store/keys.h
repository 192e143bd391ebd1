// The row keys of the store: a letter for the table, then big-endian ids. The rows of one account,
// symbol or order are therefore adjacent and sorted by id.
//
// A series is the part of a table that grows at its end: the rows of one account and symbol, or of
// one symbol.
//
// Shape: at most kMaxBytes. docs/reference/formats/history.md lists the tables.
// Threads: any; keys are plain values.
#pragma once

#include <array>
#include <bit>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <optional>
#include <string_view>

#include "base/assert.h"
#include "base/limits.h"
#include "base/strong_id.h"
#include "history/api/history.h"
#include "protocol/candle.h"
#include "protocol/transfers.h"

namespace lockstep {

// The first byte of each key. A RowBatch's tables must sort after the blocks, which use 'A' to '^'.
enum class HistoryTable : char {
  kSegmentFiles = '#',      // file number
  kOrderGroups = '_',       // account, symbol, first order id; a closed block adds its own first id
  kOpenGroups = '`',        // account, symbol, first order id
  kAggregateTrades = 'a',   // symbol, aggregate trade id
  kModifications = 'b',     // account, symbol, order id, execution id
  kClientIds = 'c',         // account, symbol, client order id
  kMarginChanges = 'd',     // account, symbol, direction, log position, command index
  kAmendments = 'e',        // account, symbol, order id, execution id
  kFills = 'f',             // account, symbol, trade id, order id
  kFillsOfOrders = 'g',     // account, symbol, order id, trade id
  kChanges = 'h',           // account, symbol, log position, command index, order id
  kIncomes = 'i',           // account, symbol, kind, log position, number in the entry
  kContractOrders = 'j',    // account, symbol, list, order id
  kCandles = 'k',           // symbol, series and base interval, open time
  kExportChanges = 'l',     // symbol, log position, number
  kMeta = 'm',              // a name; for gaps: name, first log position
  kClosings = 'n',          // account, symbol, kind, log position, number in the entry
  kOrders = 'o',            // account, symbol, order id
  kOpenOrders = 'p',        // account, symbol, order id
  kStagedOrders = 'q',      // symbol, account, order id
  kOrderLists = 'r',        // account, symbol, list id
  kListClientIds = 's',     // account, symbol, client id of the list
  kTrades = 't',            // symbol, trade id
  kFundings = 'u',          // symbol, time
  kPreventedMatches = 'v',  // account, symbol, match id, order id
  kPreventionsOfOrders = 'w',  // account, symbol, order id, match id
  kTransfers = 'x',            // account, length and name of the other cluster, number
  kOpenInterests = 'y',        // symbol, start of the five minutes
  kLedger = 'z',               // account, then time, log position and index of the last row
  kBookTotals = '{',           // asset, book, start of the minute
  kPayments = '|',             // owner, kind, creation time, id, command index
  kAccountEvents = '}',        // account, private sequence
  kSessionEvents = '~',        // stream, outgoing number
};

// Whether the table's rows may be in blocks (row_block.h).
[[nodiscard]] constexpr bool HasBlocks(HistoryTable table) {
  switch (table) {
    case HistoryTable::kAggregateTrades:
    case HistoryTable::kFills:
    case HistoryTable::kFillsOfOrders:
    case HistoryTable::kIncomes:
    case HistoryTable::kContractOrders:
    case HistoryTable::kOrders:
    case HistoryTable::kTrades:
    case HistoryTable::kAccountEvents:
    case HistoryTable::kSessionEvents:
      return true;
    default:
      return false;
  }
}

// The length of the key prefix that the rows of one series share. A small table is one series.
[[nodiscard]] constexpr std::size_t SeriesBytes(HistoryTable table) {
  switch (table) {
    case HistoryTable::kSegmentFiles:
    case HistoryTable::kMeta:
    case HistoryTable::kStagedOrders:
    case HistoryTable::kTransfers:
    case HistoryTable::kBookTotals:
    case HistoryTable::kPayments:
      return 1;
    case HistoryTable::kLedger:
    case HistoryTable::kAccountEvents:
    case HistoryTable::kSessionEvents:
      return 1 + 8;
    case HistoryTable::kAggregateTrades:
    case HistoryTable::kCandles:
    case HistoryTable::kExportChanges:
    case HistoryTable::kTrades:
    case HistoryTable::kFundings:
    case HistoryTable::kOpenInterests:
      return 1 + 4;
    case HistoryTable::kIncomes:
    case HistoryTable::kContractOrders:
      return 1 + 8 + 4 + 1;
    default:
      return 1 + 8 + 4;
  }
}

// The key prefix of a row's series. A key prefix that covers several series is returned whole.
[[nodiscard]] constexpr std::string_view SeriesOf(std::string_view key) {
  return key.substr(0, SeriesBytes(static_cast<HistoryTable>(key.front())));
}

class HistoryKey {
 public:
  static constexpr std::size_t kMaxBytes = 1 + 8 + 1 + kMaxClusterNameBytes + 8;
  static_assert(kMaxBytes >= 1 + 8 + 4 + limits::kMaxClientOrderIdBytes);

  explicit HistoryKey(HistoryTable table) { Put8(static_cast<std::uint8_t>(table)); }

  HistoryKey& Put8(std::uint8_t value) { return PutBigEndian(value); }
  HistoryKey& Put32(std::uint32_t value) { return PutBigEndian(value); }
  HistoryKey& Put64(std::uint64_t value) { return PutBigEndian(value); }
  // Requires that the text fits into the key.
  HistoryKey& PutText(std::string_view text);

  // Rebuilds a key from its bytes. Requires 1 to kMaxBytes bytes.
  static HistoryKey FromBytes(std::string_view bytes);
  [[nodiscard]] std::string_view view() const { return {bytes_.data(), size_}; }
  [[nodiscard]] HistoryTable table() const { return static_cast<HistoryTable>(bytes_[0]); }
  // The eight bytes at `offset` as a big-endian number, with zeros after the end of the key.
  // Requires offset + 8 <= kMaxBytes.
  [[nodiscard]] std::uint64_t WordAt(std::size_t offset) const {
    std::uint64_t word = 0;
    std::memcpy(&word, &bytes_[offset], sizeof(word));
    return std::byteswap(word);
  }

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
  // The prefix of an account's transfers to a cluster, whose name must fit kMaxClusterNameBytes.
  static HistoryKey OfTransfersTo(AccountId account, std::string_view cluster);
  static HistoryKey OfStagedOrder(SymbolId symbol, AccountId account, OrderId order_id);
  static HistoryKey OfMeta(std::string_view name);

  // The key prefix of an account and symbol, or of a symbol.
  static HistoryKey Prefix(HistoryTable table, AccountId account, SymbolId symbol);
  static HistoryKey Prefix(HistoryTable table, SymbolId symbol);
  static HistoryKey Prefix(SymbolId symbol, CandleInterval base,
                           PriceSeries series = PriceSeries::kTrades);

 private:
  static_assert(std::endian::native == std::endian::little);

  template <class Number>
  HistoryKey& PutBigEndian(Number value) {
    const std::size_t at = size_;
    LOCKSTEP_ASSERT(at + sizeof(value) <= kMaxBytes);
    value = std::byteswap(value);
    std::memcpy(&bytes_[at], &value, sizeof(value));
    size_ = at + sizeof(value);
    return *this;
  }

  std::array<char, kMaxBytes> bytes_{};
  std::size_t size_ = 0;
};

// The symbol of a row that migrates with its symbol. Empty for rows that never migrate.
[[nodiscard]] std::optional<SymbolId> MigratingSymbolOf(std::string_view key);

// The big-endian number at `offset` of a key. Requires that the key is long enough.
[[nodiscard]] std::uint64_t KeyNumber64(std::string_view key, std::size_t offset);
[[nodiscard]] std::uint32_t KeyNumber32(std::string_view key, std::size_t offset);

}  // namespace lockstep
