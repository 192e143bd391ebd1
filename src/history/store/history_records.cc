#include "history/store/history_records.h"

#include <algorithm>
#include <array>
#include <bit>
#include <cstring>
#include <numeric>
#include <type_traits>

#include "base/assert.h"
#include "base/int128.h"
#include "base/time_units.h"

namespace lockstep {
namespace {

static_assert(std::endian::native == std::endian::little);

struct OrderRecord {
  std::uint8_t version;
  std::uint8_t side;
  std::uint8_t type;
  std::uint8_t time_in_force;
  std::uint8_t self_trade_prevention;
  std::uint8_t status;
  std::uint8_t end_reason;
  std::uint8_t client_id_bytes;
  std::uint8_t cancel_id_bytes;
  std::uint8_t attribute_bytes;  // size of the optional OrderAttributes that follow the ids
  std::array<std::uint8_t, 6> reserved;
  std::int64_t price;
  std::int64_t quantity;
  std::int64_t quote_quantity;
  std::int64_t leaves_quantity;
  std::int64_t cumulative_quantity;
  std::int64_t cumulative_quote;
  std::int64_t prevented_quantity;
  std::int64_t created_ns;
  std::int64_t updated_ns;
};
static_assert(sizeof(OrderRecord) == 88);

using Int128Bytes = std::array<std::uint8_t, sizeof(Int128)>;

struct BookTotalsRecord {
  std::uint8_t version;
  Int128Bytes debits;
  Int128Bytes credits;
};
static_assert(sizeof(BookTotalsRecord) == 33);

struct PreventionRecord {
  std::uint8_t version;
  std::uint8_t flags;
  std::uint8_t mode;
  std::uint8_t reserved;
  std::uint32_t trade_group;
  std::uint64_t counter_order_id;
  std::int64_t price;
  std::int64_t quantity;
  std::int64_t time_ns;
};
static_assert(sizeof(PreventionRecord) == 40);

// Followed by the old and the new client order id.
struct AmendmentRecord {
  std::uint8_t version;
  std::uint8_t old_id_bytes;
  std::uint8_t new_id_bytes;
  std::array<std::uint8_t, 5> reserved;
  std::int64_t old_quantity;
  std::int64_t new_quantity;
  std::int64_t time_ns;
};
static_assert(sizeof(AmendmentRecord) == 32);

// Followed by the client ids of the list and of its orders.
struct OrderListRecord {
  std::uint8_t version;
  std::uint8_t contingency;
  std::uint8_t is_done;
  std::uint8_t orders;
  std::array<std::uint8_t, 4> id_bytes;  // lengths of the list's id, then of the orders' ids
  std::uint64_t first_order_id;
  std::int64_t created_ns;
  std::int64_t updated_ns;
};
static_assert(sizeof(OrderListRecord) == 32);

constexpr std::uint8_t kBuyer = 1;  // in a fill: this side; in a trade: the taker
constexpr std::uint8_t kMaker = 2;

struct FillRecord {
  std::uint8_t version;
  std::uint8_t flags;
  std::uint16_t command_index;
  std::uint32_t fee_asset;
  std::int64_t price;
  std::int64_t quantity;
  std::int64_t quote;
  std::int64_t fee;
  std::int64_t time_ns;
  std::int64_t log_position;
};
static_assert(sizeof(FillRecord) == 56);

// Follows the FillRecord of a perpetual fill that has realised PnL or a position side.
struct PositionFillRecord {
  std::int64_t profit;
  std::uint64_t side;
};

struct TransferRecord {
  std::uint8_t version;
  std::uint8_t state;
  std::uint16_t reserved;
  std::uint32_t asset;
  std::int64_t amount;
  std::int64_t time_ns;
};
static_assert(sizeof(TransferRecord) == 24);

struct IncomeRecord {
  std::uint8_t version;
  std::array<std::uint8_t, 7> reserved;
  std::int64_t amount;
  std::uint64_t trade_id;
  std::int64_t time_ns;
};
static_assert(sizeof(IncomeRecord) == 32);

struct ClosingRecord {
  std::uint8_t version;
  std::uint8_t holding_side;
  std::array<std::uint8_t, 6> reserved;
  std::int64_t quantity;
  std::int64_t notional;
  std::int64_t time_ns;
};
static_assert(sizeof(ClosingRecord) == 32);

// Follows the ClosingRecord, except in rows that older builds wrote.
struct ClosingTradeRecord {
  std::int64_t profit;
  std::uint64_t id;
};

struct ModificationRecord {
  std::uint8_t version;
  std::array<std::uint8_t, 3> reserved;
  std::uint32_t count;
  std::int64_t old_price;
  std::int64_t new_price;
  std::int64_t old_quantity;
  std::int64_t new_quantity;
  std::int64_t time_ns;
};
static_assert(sizeof(ModificationRecord) == 48);

struct MarginChangeRecord {
  std::uint8_t version;
  std::uint8_t holding_side;
  std::array<std::uint8_t, 6> reserved;
  std::int64_t amount;
  std::int64_t time_ns;
};
static_assert(sizeof(MarginChangeRecord) == 24);

struct OpenInterestRecord {
  std::uint8_t version;
  std::array<std::uint8_t, 7> reserved;
  std::int64_t quantity;
  std::int64_t mark;
};
static_assert(sizeof(OpenInterestRecord) == 24);

struct FundingRecord {
  std::uint8_t version;
  std::array<std::uint8_t, 7> reserved;
  std::int64_t rate;
  std::int64_t mark;
};
static_assert(sizeof(FundingRecord) == 24);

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

struct NumberRecord {
  std::uint8_t version;
  std::array<std::uint8_t, 7> reserved;
  std::uint64_t number;
};
static_assert(sizeof(NumberRecord) == 16);

// Older builds, which store no time, read this as a NumberRecord.
struct ClientIdRecord {
  std::uint8_t version;
  std::array<std::uint8_t, 3> reserved;
  std::uint32_t time_seconds;
  std::uint64_t order_id;
};
static_assert(sizeof(ClientIdRecord) == sizeof(NumberRecord));

WideRecord Split(Int128 value) {
  return {static_cast<std::uint64_t>(value), static_cast<std::int64_t>(value >> 64)};
}
Int128 Join(const WideRecord& value) {
  return static_cast<Int128>(static_cast<UInt128>(static_cast<Int128>(value.high)) << 64U |
                             value.low);
}

template <class Record>
void Put(const Record& record, std::string& out) {
  static_assert(std::is_trivially_copyable_v<Record> &&
                std::has_unique_object_representations_v<Record>);
  out.assign(reinterpret_cast<const char*>(&record), sizeof(record));
}

// Reads the record at the start of `bytes`; does not check what follows it.
template <class Record>
Status ReadStart(std::string_view bytes, Record& record) {
  if (bytes.empty()) {
    return {StatusCode::kCorruption, "history: an empty row"};
  }
  const auto version = static_cast<std::uint8_t>(bytes.front());
  if (version != kHistoryRecordVersion) {
    return {StatusCode::kUnimplemented, "history: a row of version " + std::to_string(version) +
                                            "; this build reads version " +
                                            std::to_string(kHistoryRecordVersion)};
  }
  if (bytes.size() < sizeof(Record)) {
    return {StatusCode::kCorruption, "history: a row of " + std::to_string(bytes.size()) +
                                         " bytes where " + std::to_string(sizeof(Record)) +
                                         " are needed"};
  }
  std::memcpy(&record, bytes.data(), sizeof(Record));
  return Status::Ok();
}

template <class Record>
Status Read(std::string_view bytes, Record& record) {
  Status status = ReadStart(bytes, record);
  if (status.ok() && bytes.size() != sizeof(Record)) {
    return {StatusCode::kCorruption, "history: a row of " + std::to_string(bytes.size()) +
                                         " bytes where there should be " +
                                         std::to_string(sizeof(Record))};
  }
  return status;
}

}  // namespace

void EncodeOrder(const StoredOrder& order, std::string& out) {
  LOCKSTEP_ASSERT(order.client_order_id.size() <= UINT8_MAX &&
                  order.cancel_client_order_id.size() <= UINT8_MAX);
  const std::size_t attribute_bytes = order.attributes.IsPlain() ? 0 : order.attributes.Bytes();
  Put(
      OrderRecord{
          .version = kHistoryRecordVersion,
          .side = static_cast<std::uint8_t>(order.side),
          .type = static_cast<std::uint8_t>(order.type),
          .time_in_force = static_cast<std::uint8_t>(order.time_in_force),
          .self_trade_prevention = static_cast<std::uint8_t>(order.self_trade_prevention),
          .status = static_cast<std::uint8_t>(order.status),
          .end_reason = static_cast<std::uint8_t>(order.end_reason),
          .client_id_bytes = static_cast<std::uint8_t>(order.client_order_id.size()),
          .cancel_id_bytes = static_cast<std::uint8_t>(order.cancel_client_order_id.size()),
          .attribute_bytes = static_cast<std::uint8_t>(attribute_bytes),
          .reserved = {},
          .price = order.price,
          .quantity = order.quantity,
          .quote_quantity = order.quote_quantity,
          .leaves_quantity = order.leaves_quantity,
          .cumulative_quantity = order.cumulative_quantity,
          .cumulative_quote = order.cumulative_quote,
          .prevented_quantity = order.prevented_quantity,
          .created_ns = order.created_ns,
          .updated_ns = order.updated_ns,
      },
      out);
  out += order.client_order_id;
  out += order.cancel_client_order_id;
  out.append(reinterpret_cast<const char*>(&order.attributes), attribute_bytes);
}

Status DecodeOrder(std::string_view bytes, StoredOrder& order) {
  OrderRecord record{};
  LOCKSTEP_RETURN_IF_ERROR(ReadStart(bytes, record));
  const std::string_view texts = bytes.substr(sizeof(OrderRecord));
  const std::size_t ids = std::size_t{record.client_id_bytes} + record.cancel_id_bytes;
  if (texts.size() != ids + record.attribute_bytes) {
    return {StatusCode::kCorruption, "history: an order row has wrong client id lengths"};
  }
  order.client_order_id = texts.substr(0, record.client_id_bytes);
  order.cancel_client_order_id = texts.substr(record.client_id_bytes, record.cancel_id_bytes);
  order.attributes = {};
  std::memcpy(&order.attributes, texts.data() + ids,
              std::min<std::size_t>(record.attribute_bytes, sizeof(OrderAttributes)));
  order.side = static_cast<sbe::Side::Value>(record.side);
  order.type = static_cast<sbe::OrderType::Value>(record.type);
  order.time_in_force = static_cast<sbe::TimeInForce::Value>(record.time_in_force);
  order.self_trade_prevention =
      static_cast<sbe::SelfTradePrevention::Value>(record.self_trade_prevention);
  order.status = static_cast<sbe::OrderStatus::Value>(record.status);
  order.end_reason = static_cast<sbe::EndReason::Value>(record.end_reason);
  order.price = record.price;
  order.quantity = record.quantity;
  order.quote_quantity = record.quote_quantity;
  order.leaves_quantity = record.leaves_quantity;
  order.cumulative_quantity = record.cumulative_quantity;
  order.cumulative_quote = record.cumulative_quote;
  order.prevented_quantity = record.prevented_quantity;
  order.created_ns = record.created_ns;
  order.updated_ns = record.updated_ns;
  order.is_open = IsOpenStatus(order.status);
  return Status::Ok();
}

void EncodePrevention(const StoredPrevention& prevention, std::string& out) {
  Put(PreventionRecord{.version = kHistoryRecordVersion,
                       .flags = prevention.is_maker ? kMaker : std::uint8_t{0},
                       .mode = static_cast<std::uint8_t>(prevention.mode),
                       .reserved = 0,
                       .trade_group = prevention.trade_group,
                       .counter_order_id = prevention.counter_order_id.value(),
                       .price = prevention.price,
                       .quantity = prevention.quantity,
                       .time_ns = prevention.time_ns},
      out);
}

Status DecodePrevention(std::string_view bytes, StoredPrevention& prevention) {
  PreventionRecord record{};
  LOCKSTEP_RETURN_IF_ERROR(Read(bytes, record));
  prevention.is_maker = (record.flags & kMaker) != 0;
  prevention.mode = static_cast<sbe::SelfTradePrevention::Value>(record.mode);
  prevention.counter_order_id = OrderId(record.counter_order_id);
  prevention.price = record.price;
  prevention.quantity = record.quantity;
  prevention.trade_group = record.trade_group;
  prevention.time_ns = record.time_ns;
  return Status::Ok();
}

void EncodeAmendment(const StoredAmendment& amendment, std::string& out) {
  Put(
      AmendmentRecord{
          .version = kHistoryRecordVersion,
          .old_id_bytes = static_cast<std::uint8_t>(amendment.old_client_order_id.size()),
          .new_id_bytes = static_cast<std::uint8_t>(amendment.new_client_order_id.size()),
          .reserved = {},
          .old_quantity = amendment.old_quantity,
          .new_quantity = amendment.new_quantity,
          .time_ns = amendment.time_ns},
      out);
  out += amendment.old_client_order_id;
  out += amendment.new_client_order_id;
}

Status DecodeAmendment(std::string_view bytes, StoredAmendment& amendment) {
  AmendmentRecord record{};
  LOCKSTEP_RETURN_IF_ERROR(ReadStart(bytes, record));
  const std::string_view texts = bytes.substr(sizeof(record));
  if (texts.size() != std::size_t{record.old_id_bytes} + record.new_id_bytes) {
    return {StatusCode::kCorruption, "history: an amendment row has wrong client id lengths"};
  }
  amendment.old_client_order_id = texts.substr(0, record.old_id_bytes);
  amendment.new_client_order_id = texts.substr(record.old_id_bytes);
  amendment.old_quantity = record.old_quantity;
  amendment.new_quantity = record.new_quantity;
  amendment.time_ns = record.time_ns;
  return Status::Ok();
}

void EncodeOrderList(const StoredOrderList& list, std::string& out) {
  OrderListRecord record{.version = kHistoryRecordVersion,
                         .contingency = static_cast<std::uint8_t>(list.contingency),
                         .is_done = list.is_done ? std::uint8_t{1} : std::uint8_t{0},
                         .orders = static_cast<std::uint8_t>(list.order_client_ids.size()),
                         .id_bytes = {},
                         .first_order_id = list.first_order_id.value(),
                         .created_ns = list.created_ns,
                         .updated_ns = list.updated_ns};
  LOCKSTEP_ASSERT(list.order_client_ids.size() < record.id_bytes.size());
  std::string texts = list.client_id;
  record.id_bytes[0] = static_cast<std::uint8_t>(list.client_id.size());
  for (std::size_t i = 0; i < list.order_client_ids.size(); ++i) {
    record.id_bytes[i + 1] = static_cast<std::uint8_t>(list.order_client_ids[i].size());
    texts += list.order_client_ids[i];
  }
  Put(record, out);
  out += texts;
}

Status DecodeOrderList(std::string_view bytes, StoredOrderList& list) {
  OrderListRecord record{};
  LOCKSTEP_RETURN_IF_ERROR(ReadStart(bytes, record));
  std::string_view texts = bytes.substr(sizeof(OrderListRecord));
  const std::size_t needed =
      std::accumulate(record.id_bytes.begin(), record.id_bytes.end(), std::size_t{0});
  if (texts.size() != needed || record.orders >= record.id_bytes.size()) {
    return {StatusCode::kCorruption, "history: an order list row has wrong client id lengths"};
  }
  const auto next = [&](std::size_t place) {
    const std::string_view text = texts.substr(0, record.id_bytes[place]);
    texts.remove_prefix(text.size());
    return std::string(text);
  };
  list.client_id = next(0);
  list.order_client_ids.clear();
  for (std::size_t i = 1; i <= record.orders; ++i) {
    list.order_client_ids.push_back(next(i));
  }
  list.contingency = static_cast<sbe::ContingencyType::Value>(record.contingency);
  list.is_done = record.is_done != 0;
  list.first_order_id = OrderId(record.first_order_id);
  list.created_ns = record.created_ns;
  list.updated_ns = record.updated_ns;
  return Status::Ok();
}

void EncodeTransfer(const StoredTransfer& transfer, std::string& out) {
  Put(TransferRecord{.version = kHistoryRecordVersion,
                     .state = static_cast<std::uint8_t>(transfer.state),
                     .reserved = 0,
                     .asset = transfer.asset.value(),
                     .amount = transfer.amount,
                     .time_ns = transfer.time_ns},
      out);
}

Status DecodeTransfer(std::string_view bytes, StoredTransfer& transfer) {
  TransferRecord record{};
  LOCKSTEP_RETURN_IF_ERROR(Read(bytes, record));
  transfer.state = static_cast<sbe::TransferState::Value>(record.state);
  transfer.asset = AssetId(record.asset);
  transfer.amount = record.amount;
  transfer.time_ns = record.time_ns;
  return Status::Ok();
}

void EncodeChange(const StoredChange& change, std::string& out) {
  EncodeOrder(change.order, out);
  out.append(reinterpret_cast<const char*>(&change.execution_id), sizeof(change.execution_id));
}

Status DecodeChange(std::string_view bytes, StoredChange& change) {
  if (bytes.size() < sizeof(change.execution_id)) {
    return {StatusCode::kCorruption, "history: a change row is truncated"};
  }
  const std::size_t order_bytes = bytes.size() - sizeof(change.execution_id);
  LOCKSTEP_RETURN_IF_ERROR(DecodeOrder(bytes.substr(0, order_bytes), change.order));
  std::memcpy(&change.execution_id, bytes.data() + order_bytes, sizeof(change.execution_id));
  return Status::Ok();
}

void EncodeFill(const StoredFill& fill, std::string& out) {
  Put(FillRecord{.version = kHistoryRecordVersion,
                 .flags = static_cast<std::uint8_t>((fill.is_buyer ? kBuyer : 0) |
                                                    (fill.is_maker ? kMaker : 0)),
                 .command_index = fill.command_index,
                 .fee_asset = fill.fee_asset.value(),
                 .price = fill.price,
                 .quantity = fill.quantity,
                 .quote = fill.quote,
                 .fee = fill.fee,
                 .time_ns = fill.time_ns,
                 .log_position = fill.position},
      out);
  if (fill.profit != 0 || fill.holding_side != sbe::HoldingSide::BOTH) {
    const PositionFillRecord perpetual{fill.profit, static_cast<std::uint64_t>(fill.holding_side)};
    out.append(reinterpret_cast<const char*>(&perpetual), sizeof(perpetual));
  }
}

Status DecodeFill(std::string_view bytes, StoredFill& fill) {
  FillRecord record{};
  PositionFillRecord perpetual{};
  const bool has_position = bytes.size() == sizeof(record) + sizeof(perpetual);
  LOCKSTEP_RETURN_IF_ERROR(
      Read(bytes.substr(0, has_position ? sizeof(record) : bytes.size()), record));
  if (has_position) {
    std::memcpy(&perpetual, bytes.data() + sizeof(record), sizeof(perpetual));
  }
  fill.profit = perpetual.profit;
  fill.holding_side = static_cast<sbe::HoldingSide::Value>(perpetual.side);
  fill.is_buyer = (record.flags & kBuyer) != 0;
  fill.is_maker = (record.flags & kMaker) != 0;
  fill.command_index = record.command_index;
  fill.fee_asset = AssetId(record.fee_asset);
  fill.price = record.price;
  fill.quantity = record.quantity;
  fill.quote = record.quote;
  fill.fee = record.fee;
  fill.time_ns = record.time_ns;
  fill.position = record.log_position;
  return Status::Ok();
}

void EncodeTrade(const StoredTrade& trade, std::string& out) {
  Put(TradeRecord{.version = kHistoryRecordVersion,
                  .flags = trade.taker_is_buyer ? kBuyer : std::uint8_t{0},
                  .reserved = {},
                  .aggregate_trade_id = trade.aggregate_trade_id,
                  .price = trade.price,
                  .quantity = trade.quantity,
                  .time_ns = trade.time_ns},
      out);
}

Status DecodeTrade(std::string_view bytes, StoredTrade& trade) {
  TradeRecord record{};
  LOCKSTEP_RETURN_IF_ERROR(Read(bytes, record));
  trade.aggregate_trade_id = record.aggregate_trade_id;
  trade.price = record.price;
  trade.quantity = record.quantity;
  trade.time_ns = record.time_ns;
  trade.taker_is_buyer = (record.flags & kBuyer) != 0;
  return Status::Ok();
}

void EncodeAggregateTrade(const StoredAggregateTrade& trade, std::string& out) {
  Put(AggregateTradeRecord{.version = kHistoryRecordVersion,
                           .flags = trade.taker_is_buyer ? kBuyer : std::uint8_t{0},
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
  LOCKSTEP_RETURN_IF_ERROR(Read(bytes, record));
  trade.price = record.price;
  trade.quantity = record.quantity;
  trade.first_trade_id = TradeId(record.first_trade_id);
  trade.last_trade_id = TradeId(record.last_trade_id);
  trade.time_ns = record.time_ns;
  trade.taker_is_buyer = (record.flags & kBuyer) != 0;
  return Status::Ok();
}

void EncodeIncome(const StoredIncome& income, std::string& out) {
  Put(IncomeRecord{.version = kHistoryRecordVersion,
                   .reserved = {},
                   .amount = income.amount,
                   .trade_id = income.trade_id.value(),
                   .time_ns = income.time_ns},
      out);
}

Status DecodeIncome(std::string_view bytes, StoredIncome& income) {
  IncomeRecord record{};
  Status status = Read(bytes, record);
  income.amount = record.amount;
  income.trade_id = TradeId(record.trade_id);
  income.time_ns = record.time_ns;
  return status;
}

void EncodeClosing(const StoredClosing& closing, std::string& out) {
  Put(ClosingRecord{.version = kHistoryRecordVersion,
                    .holding_side = static_cast<std::uint8_t>(closing.holding_side),
                    .reserved = {},
                    .quantity = closing.quantity,
                    .notional = closing.notional,
                    .time_ns = closing.time_ns},
      out);
  const ClosingTradeRecord trade{.profit = closing.profit, .id = closing.id};
  out.append(reinterpret_cast<const char*>(&trade), sizeof(trade));
}

Status DecodeClosing(std::string_view bytes, StoredClosing& closing) {
  ClosingRecord record{};
  ClosingTradeRecord trade{};
  if (bytes.size() == sizeof(record) + sizeof(trade)) {
    std::memcpy(&trade, bytes.data() + sizeof(record), sizeof(trade));
    bytes.remove_suffix(sizeof(trade));
  }
  Status status = Read(bytes, record);
  closing.holding_side = static_cast<sbe::HoldingSide::Value>(record.holding_side);
  closing.quantity = record.quantity;
  closing.notional = record.notional;
  closing.time_ns = record.time_ns;
  closing.profit = trade.profit;
  closing.id = trade.id;
  return status;
}

void EncodeModification(const StoredModification& modification, std::string& out) {
  Put(ModificationRecord{.version = kHistoryRecordVersion,
                         .reserved = {},
                         .count = modification.count,
                         .old_price = modification.old_price,
                         .new_price = modification.new_price,
                         .old_quantity = modification.old_quantity,
                         .new_quantity = modification.new_quantity,
                         .time_ns = modification.time_ns},
      out);
}

Status DecodeModification(std::string_view bytes, StoredModification& modification) {
  ModificationRecord record{};
  Status status = Read(bytes, record);
  modification.count = record.count;
  modification.old_price = record.old_price;
  modification.new_price = record.new_price;
  modification.old_quantity = record.old_quantity;
  modification.new_quantity = record.new_quantity;
  modification.time_ns = record.time_ns;
  return status;
}

void EncodeMarginChange(const StoredMarginChange& change, std::string& out) {
  Put(MarginChangeRecord{.version = kHistoryRecordVersion,
                         .holding_side = static_cast<std::uint8_t>(change.holding_side),
                         .reserved = {},
                         .amount = change.amount,
                         .time_ns = change.time_ns},
      out);
}

Status DecodeMarginChange(std::string_view bytes, StoredMarginChange& change) {
  MarginChangeRecord record{};
  Status status = Read(bytes, record);
  change.holding_side = static_cast<sbe::HoldingSide::Value>(record.holding_side);
  change.amount = record.amount;
  change.time_ns = record.time_ns;
  return status;
}

void EncodeOpenInterest(const StoredOpenInterest& interest, std::string& out) {
  Put(OpenInterestRecord{.version = kHistoryRecordVersion,
                         .reserved = {},
                         .quantity = interest.quantity,
                         .mark = interest.mark},
      out);
}

Status DecodeOpenInterest(std::string_view bytes, StoredOpenInterest& interest) {
  OpenInterestRecord record{};
  Status status = Read(bytes, record);
  interest.quantity = record.quantity;
  interest.mark = record.mark;
  return status;
}

void EncodeFunding(const StoredFunding& funding, std::string& out) {
  Put(FundingRecord{.version = kHistoryRecordVersion,
                    .reserved = {},
                    .rate = funding.rate,
                    .mark = funding.mark},
      out);
}

Status DecodeFunding(std::string_view bytes, StoredFunding& funding) {
  FundingRecord record{};
  Status status = Read(bytes, record);
  funding.rate = record.rate;
  funding.mark = record.mark;
  return status;
}

void EncodeCandle(const Candle& candle, std::string& out) {
  Put(CandleRecord{.version = kHistoryRecordVersion,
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
  LOCKSTEP_RETURN_IF_ERROR(Read(bytes, record));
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

void EncodeClientId(const StoredClientId& id, std::string& out) {
  Put(ClientIdRecord{.version = kHistoryRecordVersion,
                     .reserved = {},
                     .time_seconds = static_cast<std::uint32_t>(id.time_ns / kNsPerSecond),
                     .order_id = id.order_id.value()},
      out);
}

Status DecodeClientId(std::string_view bytes, StoredClientId& id) {
  ClientIdRecord record{};
  LOCKSTEP_RETURN_IF_ERROR(Read(bytes, record));
  id.order_id = OrderId(record.order_id);
  id.time_ns = std::int64_t{record.time_seconds} * kNsPerSecond;
  return Status::Ok();
}

void EncodeNumber(std::uint64_t number, std::string& out) {
  Put(NumberRecord{.version = kHistoryRecordVersion, .reserved = {}, .number = number}, out);
}

Status DecodeNumber(std::string_view bytes, std::uint64_t& number) {
  NumberRecord record{};
  Status status = Read(bytes, record);
  if (status.ok()) {
    number = record.number;
  }
  return status;
}

void EncodeBookTotals(Int128 debits, Int128 credits, std::string& out) {
  Put(BookTotalsRecord{.version = kHistoryRecordVersion,
                       .debits = std::bit_cast<Int128Bytes>(debits),
                       .credits = std::bit_cast<Int128Bytes>(credits)},
      out);
}

Status DecodeBookTotals(std::string_view bytes, Int128& debits, Int128& credits) {
  BookTotalsRecord record{};
  LOCKSTEP_RETURN_IF_ERROR(Read(bytes, record));
  debits = std::bit_cast<Int128>(record.debits);
  credits = std::bit_cast<Int128>(record.credits);
  return Status::Ok();
}

// Drops the trailing zeros, because a transfer has none of the texts that make up most of a Payment.
void EncodeStoredPayment(const Payment& payment, std::string& out) {
  const auto fields = std::bit_cast<std::array<char, sizeof(Payment)>>(payment);
  Put(kHistoryRecordVersion, out);
  out.append(fields.data(), fields.size());
  out.resize(out.find_last_not_of('\0') + 1);
}

Status DecodeStoredPayment(std::string_view bytes, Payment& payment) {
  std::uint8_t version = 0;
  LOCKSTEP_RETURN_IF_ERROR(ReadStart(bytes, version));
  std::array<char, sizeof(Payment)> fields{};
  if (bytes.size() > sizeof(version) + fields.size()) {
    return {StatusCode::kCorruption, "history: a payment's row is too long"};
  }
  bytes.copy(fields.data(), fields.size(), sizeof(version));
  payment = std::bit_cast<Payment>(fields);
  return Status::Ok();
}

}  // namespace lockstep
