#include "history/store/stored_market.h"

#include <cstddef>

#include "base/time_units.h"
#include "history/records/history_records.h"
#include "history/store/candle_rows.h"
#include "history/store/history_cursor.h"
#include "history/store/keys.h"

namespace lockstep {
namespace {

constexpr std::size_t kSymbolOffset = 1;
constexpr std::size_t kTradeOffset = kSymbolOffset + 4;

// The candle of `interval` that contains the newest trade, with its trades so far.
Status ReadCurrent(const HistoryStore& store, SymbolId symbol, CandleInterval interval,
                   std::int64_t trade_ns, Candle& current) {
  current.open_ns = CandleOpenNs(interval, trade_ns);
  CandleRows rows(store, symbol, BaseIntervalOf(interval));
  for (bool more = rows.Seek(current.open_ns); more; more = rows.Next()) {
    current.Merge(rows.candle());
  }
  return rows.status();
}

Status ReadSeed(const HistoryStore& store, StoredMarket& seed) {
  const std::int64_t trade_ns = seed.last_trade.time_ns;
  for (std::size_t i = 0; i < seed.current.size(); ++i) {
    LOCKSTEP_RETURN_IF_ERROR(
        ReadCurrent(store, seed.symbol, static_cast<CandleInterval>(i), trade_ns, seed.current[i]));
  }
  CandleRows minutes(store, seed.symbol, CandleInterval::k1m);
  const std::int64_t first_ns =
      trade_ns < kNsPerDay ? 0 : CandleOpenNs(CandleInterval::k1m, trade_ns - kNsPerDay);
  for (bool more = minutes.Seek(first_ns); more; more = minutes.Next()) {
    seed.minutes.push_back(minutes.candle());
  }
  return minutes.status();
}

}  // namespace

Result<std::vector<NewestTrade>> FindNewestTrades(const HistoryStore& store) {
  std::vector<NewestTrade> trades;
  HistoryCursor cursor(store, HistoryKey(HistoryTable::kTrades));
  // Hop from symbol to symbol, reading the last trade before the next symbol's keys.
  for (bool more = cursor.SeekToFirst(); more;) {
    NewestTrade& newest = trades.emplace_back();
    newest.symbol = SymbolId(KeyNumber32(cursor.key(), kSymbolOffset));
    const HistoryKey last = HistoryKey::OfTrade(newest.symbol, TradeId(UINT64_MAX));
    if (!cursor.SeekForPrev(last)) {
      break;
    }
    newest.trade.trade_id = TradeId(KeyNumber64(cursor.key(), kTradeOffset));
    LOCKSTEP_RETURN_IF_ERROR(DecodeTrade(cursor.value(), newest.trade));
    more = cursor.Seek(last);
  }
  LOCKSTEP_RETURN_IF_ERROR(cursor.status());
  return trades;
}

Result<StoredMarket> LoadStoredMarket(const HistoryStore& store, SymbolId symbol) {
  StoredMarket market;
  market.symbol = symbol;
  HistoryCursor cursor(store, HistoryKey::Prefix(HistoryTable::kTrades, symbol));
  if (!cursor.SeekToLast()) {
    const Status status = cursor.status();
    return std::unexpected(status.ok() ? Status(StatusCode::kNotFound, "no trades") : status);
  }
  market.last_trade.trade_id = TradeId(KeyNumber64(cursor.key(), kTradeOffset));
  Status status = DecodeTrade(cursor.value(), market.last_trade);
  status = status.ok() ? ReadSeed(store, market) : status;
  if (!status.ok()) {
    return std::unexpected(status);
  }
  return market;
}

Result<std::vector<StoredMarket>> LoadStoredMarkets(const HistoryStore& store) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto trades, FindNewestTrades(store));
  std::vector<StoredMarket> seeds;
  for (const NewestTrade& newest : trades) {
    StoredMarket& seed = seeds.emplace_back();
    seed.symbol = newest.symbol;
    seed.last_trade = newest.trade;
    LOCKSTEP_RETURN_IF_ERROR(ReadSeed(store, seed));
  }
  return seeds;
}

}  // namespace lockstep
