// The rows of public market data: trades and candles.
#include <array>
#include <cstdint>
#include <string>
#include <string_view>

#include "base/int128.h"
#include "base/status.h"
#include "history/records/history_records.h"
#include "history/records/record_bytes.h"

namespace lockstep {
namespace {

struct TradeRecord {
  std::uint8_t version;
  std::uint8_t flags;
  std::array<std::uint8_t, 6> reserved;
  std::uint64_t aggregate_trade_id;
  std::int64_t price;
  std::int64_t quantity;
  std::int64_t time_ns;
};
static_assert(sizeof(TradeRecord) == 40);

struct AggregateTradeRecord {
  std::uint8_t version;
  std::uint8_t flags;
  std::array<std::uint8_t, 6> reserved;
  std::int64_t price;
  std::int64_t quantity;
  std::uint64_t first_trade_id;
  std::uint64_t last_trade_id;
  std::int64_t time_ns;
};
static_assert(sizeof(AggregateTradeRecord) == 48);

// 128 bits as two numbers, so that the record needs no 16-byte alignment.
struct WideRecord {
  std::uint64_t low;
  std::int64_t high;
};

struct CandleRecord {
  std::uint8_t version;
  std::array<std::uint8_t, 7> reserved;
  std::int64_t open;
  std::int64_t high;
  std::int64_t low;
  std::int64_t close;
  std::int64_t volume;
  std::int64_t taker_buy_volume;
  WideRecord quote_volume;
  WideRecord taker_buy_quote_volume;
  std::uint64_t trade_count;
  std::uint64_t first_trade_id;
  std::uint64_t last_trade_id;
};
static_assert(sizeof(CandleRecord) == 112);

WideRecord Split(Int128 value) {
  return {static_cast<std::uint64_t>(value), static_cast<std::int64_t>(value >> 64)};
}
Int128 Join(const WideRecord& value) {
  return static_cast<Int128>(static_cast<UInt128>(static_cast<Int128>(value.high)) << 64U |
                             value.low);
}

}  // namespace

void EncodeTrade(const StoredTrade& trade, std::string& out) {
  PutRecord(TradeRecord{.version = kHistoryRecordVersion,
                        .flags = trade.taker_is_buyer ? kBuyerFlag : std::uint8_t{0},
                        .reserved = {},
                        .aggregate_trade_id = trade.aggregate_trade_id,
                        .price = trade.price,
                        .quantity = trade.quantity,
                        .time_ns = trade.time_ns},
            out);
}

Status DecodeTrade(std::string_view bytes, StoredTrade& trade) {
  TradeRecord record{};
  LOCKSTEP_RETURN_IF_ERROR(ReadRecord(bytes, record));
  trade.aggregate_trade_id = record.aggregate_trade_id;
  trade.price = record.price;
  trade.quantity = record.quantity;
  trade.time_ns = record.time_ns;
  trade.taker_is_buyer = (record.flags & kBuyerFlag) != 0;
  return Status::Ok();
}

void EncodeAggregateTrade(const StoredAggregateTrade& trade, std::string& out) {
  PutRecord(AggregateTradeRecord{.version = kHistoryRecordVersion,
                                 .flags = trade.taker_is_buyer ? kBuyerFlag : std::uint8_t{0},
                                 .reserved = {},
                                 .price = trade.price,
                                 .quantity = trade.quantity,
                                 .first_trade_id = trade.first_trade_id.value(),
                                 .last_trade_id = trade.last_trade_id.value(),
                                 .time_ns = trade.time_ns},
            out);
}

Status DecodeAggregateTrade(std::string_view bytes, StoredAggregateTrade& trade) {
  AggregateTradeRecord record{};
  LOCKSTEP_RETURN_IF_ERROR(ReadRecord(bytes, record));
  trade.price = record.price;
  trade.quantity = record.quantity;
  trade.first_trade_id = TradeId(record.first_trade_id);
  trade.last_trade_id = TradeId(record.last_trade_id);
  trade.time_ns = record.time_ns;
  trade.taker_is_buyer = (record.flags & kBuyerFlag) != 0;
  return Status::Ok();
}

void EncodeCandle(const Candle& candle, std::string& out) {
  PutRecord(CandleRecord{.version = kHistoryRecordVersion,
                         .reserved = {},
                         .open = candle.open,
                         .high = candle.high,
                         .low = candle.low,
                         .close = candle.close,
                         .volume = candle.volume,
                         .taker_buy_volume = candle.taker_buy_volume,
                         .quote_volume = Split(candle.quote_volume),
                         .taker_buy_quote_volume = Split(candle.taker_buy_quote_volume),
                         .trade_count = candle.trade_count,
                         .first_trade_id = candle.first_trade_id,
                         .last_trade_id = candle.last_trade_id},
            out);
}

Status DecodeCandle(std::string_view bytes, Candle& candle) {
  CandleRecord record{};
  LOCKSTEP_RETURN_IF_ERROR(ReadRecord(bytes, record));
  candle.open = record.open;
  candle.high = record.high;
  candle.low = record.low;
  candle.close = record.close;
  candle.volume = record.volume;
  candle.taker_buy_volume = record.taker_buy_volume;
  candle.quote_volume = Join(record.quote_volume);
  candle.taker_buy_quote_volume = Join(record.taker_buy_quote_volume);
  candle.trade_count = record.trade_count;
  candle.first_trade_id = record.first_trade_id;
  candle.last_trade_id = record.last_trade_id;
  return Status::Ok();
}

}  // namespace lockstep
