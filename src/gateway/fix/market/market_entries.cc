#include "gateway/fix/market/market_entries.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <utility>

#include "gateway/fix/codec/message_writer.h"
#include "gateway/fix/codec/tags.h"
#include "market_data/depth_fold.h"
#include "market_data/depth_replica.h"
#include "market_data/price_levels.h"
#include "protocol/reference_data.h"

namespace lockstep::fix {
namespace {

constexpr char kBuyerIsAggressor = '1';
constexpr char kSellerIsAggressor = '2';

char EntryTypeOf(BookSide side) { return side == BookSide::kBuy ? kBidEntry : kOfferEntry; }

void WriteLevelSize(MessageWriter& writer, const SymbolInfo& symbol, const DepthLevel& level) {
  writer.Decimal(tag::kMdEntrySize, level.quantity_lots, symbol.quantity_scale);
  if (writer.dialect() == Dialect::kStandard) {
    writer.Int(tag::kNumberOfOrders, level.order_count);
  }
}

}  // namespace

void WriteBookSnapshot(MessageWriter& writer, const SymbolInfo& symbol, const DepthReplica& book,
                       const BookScope& scope) {
  const auto count_of = [&](BookSide side) {
    return std::min(scope.DepthOf(side), book.depth().levels(side).size());
  };
  writer.Text(tag::kSymbol, symbol.name);
  if (writer.dialect() == Dialect::kBinance) {
    writer.Int(tag::kLastBookUpdateId, book.last_update_id());
  }
  writer.Int(tag::kNoMdEntries, count_of(BookSide::kBuy) + count_of(BookSide::kSell));
  for (const BookSide side : {BookSide::kBuy, BookSide::kSell}) {
    std::size_t left = count_of(side);
    if (left == 0) {
      continue;
    }
    book.depth().levels(side).VisitBestFirst(
        [&](std::int64_t price_ticks, const DepthLevel& level) {
          writer.Char(tag::kMdEntryType, EntryTypeOf(side))
              .Decimal(tag::kMdEntryPx, price_ticks, symbol.price_scale);
          WriteLevelSize(writer, symbol, level);
          return --left != 0;
        });
  }
}

void WriteLevelEntry(MessageWriter& writer, const SymbolInfo& symbol, const LevelEntry& entry,
                     bool is_first) {
  const bool is_standard = writer.dialect() == Dialect::kStandard;
  writer.Char(tag::kMdUpdateAction, std::to_underlying(entry.action));
  if (is_standard) {
    writer.Char(tag::kMdEntryType, EntryTypeOf(entry.side)).Text(tag::kSymbol, symbol.name);
  }
  writer.Decimal(tag::kMdEntryPx, entry.price_ticks, symbol.price_scale);
  if (entry.action != UpdateAction::kDelete) {
    WriteLevelSize(writer, symbol, entry.level);
  }
  if (!is_standard) {
    writer.Char(tag::kMdEntryType, EntryTypeOf(entry.side));
    if (is_first) {
      writer.Text(tag::kSymbol, symbol.name);
    }
  }
}

void WriteTradeEntry(MessageWriter& writer, const SymbolInfo& symbol, const TradeEntry& entry,
                     bool is_first) {
  const bool is_standard = writer.dialect() == Dialect::kStandard;
  writer.Char(tag::kMdUpdateAction, std::to_underlying(UpdateAction::kNew));
  if (is_standard) {
    writer.Char(tag::kMdEntryType, kTradeEntry)
        .Int(tag::kMdEntryId, entry.trade_id)
        .Text(tag::kSymbol, symbol.name);
  }
  writer.Decimal(tag::kMdEntryPx, entry.price_ticks, symbol.price_scale)
      .Decimal(tag::kMdEntrySize, entry.quantity_lots, symbol.quantity_scale);
  if (is_standard) {
    writer.DateOnly(tag::kMdEntryDate, entry.time_ns).TimeOnly(tag::kMdEntryTime, entry.time_ns);
    return;
  }
  writer.Char(tag::kMdEntryType, kTradeEntry);
  if (is_first) {
    writer.Text(tag::kSymbol, symbol.name);
  }
  writer.Time(tag::kTransactTime, entry.time_ns)
      .Int(tag::kTradeId, entry.trade_id)
      .Char(tag::kAggressorSide, entry.taker_is_buyer ? kBuyerIsAggressor : kSellerIsAggressor);
}

}  // namespace lockstep::fix
