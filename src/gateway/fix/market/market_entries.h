// Writes the entries of MarketDataSnapshot (W) and MarketDataIncrementalRefresh (X), with the tags
// and in the order of the dialect's dictionary.
//
// Threads: any, each with its own writer.
#pragma once

#include <cstddef>
#include <cstdint>

#include "gateway/fix/codec/message_writer.h"
#include "market_data/depth_fold.h"
#include "market_data/depth_replica.h"
#include "market_data/price_levels.h"
#include "protocol/reference_data.h"

namespace lockstep::fix {

// The values of MDEntryType (269).
inline constexpr char kBidEntry = '0';
inline constexpr char kOfferEntry = '1';
inline constexpr char kTradeEntry = '2';
inline constexpr char kIndexEntry = '3';
inline constexpr char kMarkEntry = '6';  // the standard's settlement price

enum class UpdateAction : char { kNew = '0', kChange = '1', kDelete = '2' };

struct BookScope {
  static constexpr std::size_t kAllLevels = SIZE_MAX;

  std::size_t depth = kAllLevels;  // levels of each side
  bool has_bids = false;
  bool has_offers = false;

  [[nodiscard]] std::size_t DepthOf(BookSide side) const {
    return (side == BookSide::kBuy ? has_bids : has_offers) ? depth : 0;
  }
  bool operator==(const BookScope&) const = default;
};

struct LevelEntry {
  UpdateAction action;
  BookSide side;
  std::int64_t price_ticks;
  DepthLevel level;
};

struct TradeEntry {
  std::uint64_t trade_id;
  std::int64_t price_ticks;
  std::int64_t quantity_lots;
  std::int64_t time_ns;
  bool taker_is_buyer;
};

// Writes all of a snapshot's fields after MDReqID.
void WriteBookSnapshot(MessageWriter& writer, const SymbolInfo& symbol, const DepthReplica& book,
                       const BookScope& scope);

// In Binance's dialect only the first entry of a message names the symbol.
void WriteLevelEntry(MessageWriter& writer, const SymbolInfo& symbol, const LevelEntry& entry,
                     bool is_first);
void WriteTradeEntry(MessageWriter& writer, const SymbolInfo& symbol, const TradeEntry& entry,
                     bool is_first);

}  // namespace lockstep::fix
