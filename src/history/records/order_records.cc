// The rows of orders: their states, changes, lists, fills and client ids.
#include <algorithm>
#include <array>
#include <cstdint>
#include <cstring>
#include <numeric>
#include <string>
#include <string_view>

#include "base/assert.h"
#include "base/status.h"
#include "base/time_units.h"
#include "history/records/history_records.h"
#include "history/records/record_bytes.h"

namespace lockstep {
namespace {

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

// Older builds, which store no time, read this as a NumberRecord.
struct ClientIdRecord {
  std::uint8_t version;
  std::array<std::uint8_t, 3> reserved;
  std::uint32_t time_seconds;
  std::uint64_t order_id;
};
static_assert(sizeof(ClientIdRecord) == 16);

}  // namespace

void EncodeOrder(const StoredOrder& order, std::string& out) {
  LOCKSTEP_ASSERT(order.client_order_id.size() <= UINT8_MAX &&
                  order.cancel_client_order_id.size() <= UINT8_MAX);
  const std::size_t attribute_bytes = order.attributes.IsPlain() ? 0 : order.attributes.Bytes();
  PutRecord(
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
  LOCKSTEP_RETURN_IF_ERROR(ReadRecordStart(bytes, record));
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
  PutRecord(PreventionRecord{.version = kHistoryRecordVersion,
                             .flags = prevention.is_maker ? kMakerFlag : std::uint8_t{0},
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
  LOCKSTEP_RETURN_IF_ERROR(ReadRecord(bytes, record));
  prevention.is_maker = (record.flags & kMakerFlag) != 0;
  prevention.mode = static_cast<sbe::SelfTradePrevention::Value>(record.mode);
  prevention.counter_order_id = OrderId(record.counter_order_id);
  prevention.price = record.price;
  prevention.quantity = record.quantity;
  prevention.trade_group = record.trade_group;
  prevention.time_ns = record.time_ns;
  return Status::Ok();
}

void EncodeAmendment(const StoredAmendment& amendment, std::string& out) {
  PutRecord(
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
  LOCKSTEP_RETURN_IF_ERROR(ReadRecordStart(bytes, record));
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
  PutRecord(record, out);
  out += texts;
}

Status DecodeOrderList(std::string_view bytes, StoredOrderList& list) {
  OrderListRecord record{};
  LOCKSTEP_RETURN_IF_ERROR(ReadRecordStart(bytes, record));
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
  PutRecord(FillRecord{.version = kHistoryRecordVersion,
                       .flags = static_cast<std::uint8_t>((fill.is_buyer ? kBuyerFlag : 0) |
                                                          (fill.is_maker ? kMakerFlag : 0)),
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
      ReadRecord(bytes.substr(0, has_position ? sizeof(record) : bytes.size()), record));
  if (has_position) {
    std::memcpy(&perpetual, bytes.data() + sizeof(record), sizeof(perpetual));
  }
  fill.profit = perpetual.profit;
  fill.holding_side = static_cast<sbe::HoldingSide::Value>(perpetual.side);
  fill.is_buyer = (record.flags & kBuyerFlag) != 0;
  fill.is_maker = (record.flags & kMakerFlag) != 0;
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

void EncodeClientId(const StoredClientId& id, std::string& out) {
  PutRecord(ClientIdRecord{.version = kHistoryRecordVersion,
                           .reserved = {},
                           .time_seconds = static_cast<std::uint32_t>(id.time_ns / kNsPerSecond),
                           .order_id = id.order_id.value()},
            out);
}

Status DecodeClientId(std::string_view bytes, StoredClientId& id) {
  ClientIdRecord record{};
  LOCKSTEP_RETURN_IF_ERROR(ReadRecord(bytes, record));
  id.order_id = OrderId(record.order_id);
  id.time_ns = std::int64_t{record.time_seconds} * kNsPerSecond;
  return Status::Ok();
}

}  // namespace lockstep
