#include "gateway/fix/standard/order_fields.h"

#include <cstdint>

#include "base/int128.h"
#include "base/power_of_ten.h"
#include "base/time_units.h"
#include "gateway/fix/codec/message_writer.h"
#include "gateway/fix/codec/tags.h"
#include "gateway/fix/standard/order_values.h"
#include "lockstep_sbe/OrderStatus.h"
#include "lockstep_sbe/OrderType.h"
#include "lockstep_sbe/Side.h"
#include "lockstep_sbe/TimeInForce.h"
#include "protocol/reference_data.h"
#include "protocol/sessions.h"

namespace lockstep::fix::standard {
namespace {

char OrdTypeOf(std::uint8_t type) {
  switch (type) {
    case sbe::OrderType::MARKET:
      return ord_type::kMarket;
    case sbe::OrderType::STOP_LOSS:
      return ord_type::kStop;
    case sbe::OrderType::STOP_LOSS_LIMIT:
      return ord_type::kStopLimit;
    case sbe::OrderType::TAKE_PROFIT:
    case sbe::OrderType::TAKE_PROFIT_LIMIT:
      return ord_type::kIfTouched;
    default:
      return ord_type::kLimit;
  }
}

// The engine gives such an order a limit price and a time in force that the client never sent.
bool IsStopWithoutLimit(const OrderSummary& order) {
  return order.type == sbe::OrderType::STOP_LOSS || order.type == sbe::OrderType::TAKE_PROFIT;
}

char TimeInForceOf(const OrderSummary& order) {
  if (order.time_in_force == sbe::TimeInForce::GTC || IsStopWithoutLimit(order)) {
    return tif::kGoodTillCancel;
  }
  return order.time_in_force == sbe::TimeInForce::FOK ? tif::kFillOrKill : tif::kImmediateOrCancel;
}

}  // namespace

char OrdStatusOf(std::uint8_t status) {
  switch (status) {
    case sbe::OrderStatus::NEW:
      return state::kNew;
    case sbe::OrderStatus::PARTIALLY_FILLED:
      return state::kPartiallyFilled;
    case sbe::OrderStatus::FILLED:
      return state::kFilled;
    case sbe::OrderStatus::CANCELED:
      return state::kCanceled;
    case sbe::OrderStatus::EXPIRED:
    case sbe::OrderStatus::EXPIRED_IN_MATCH:
      return state::kExpired;
    case sbe::OrderStatus::PENDING_NEW:
      return state::kPendingNew;
    default:
      return state::kRejected;
  }
}

void WriteOrderFields(const OrderSummary& order, const SymbolInfo& symbol, MessageWriter& writer) {
  const std::int64_t expires_s = order.ExpirySecond();
  writer.IdPair(tag::kOrderId, order.symbol, order.order_id)
      .Char(tag::kOrdStatus, OrdStatusOf(order.status))
      .Text(tag::kSymbol, symbol.name)
      .Char(tag::kSide, order.side == sbe::Side::BUY ? side::kBuy : side::kSell)
      .Char(tag::kOrdType, OrdTypeOf(order.type))
      .Char(tag::kTimeInForce, expires_s != 0 ? tif::kGoodTillDate : TimeInForceOf(order));
  if (expires_s > 0 && expires_s <= INT64_MAX / kNsPerSecond) {
    writer.Time(tag::kExpireTime, expires_s * kNsPerSecond);
  }
  if (order.quantity_lots != 0) {
    writer.Decimal(tag::kOrderQty, order.quantity_lots, symbol.quantity_scale);
  }
  if (order.type != sbe::OrderType::MARKET && !IsStopWithoutLimit(order)) {
    writer.Decimal(tag::kPrice, order.price_ticks, symbol.price_scale);
  }
  if (order.stop_price_ticks != 0) {
    writer.Decimal(tag::kStopPx, order.stop_price_ticks, symbol.price_scale);
  }
  if (order.DisplayLots() != 0) {
    writer.Decimal(tag::kMaxFloor, order.display_lots, symbol.quantity_scale);
  }
  if (order.type == sbe::OrderType::LIMIT_MAKER) {
    writer.Char(tag::kExecInst, kPostOnly);
  }
  if (order.reduce_only != 0) {
    writer.Char(tag::kPositionEffect, kClosePosition);
  }
  writer.Decimal(tag::kLeavesQty, order.leaves_lots, symbol.quantity_scale)
      .Decimal(tag::kCumQty, order.cumulative_lots, symbol.quantity_scale);
  WriteAveragePrice(tag::kAvgPx, order.cumulative_quote, order.cumulative_lots, symbol, writer);
}

void WriteAveragePrice(TagText field, std::int64_t quote, std::int64_t lots,
                       const SymbolInfo& symbol, MessageWriter& writer) {
  if (lots == 0) {
    writer.Char(field, '0');
    return;
  }
  // Scales are from 0 to 8, so the exponent is from 2 to 18.
  constexpr int kAverageScale = 10;
  const Int128 scaled =
      Int128{quote} * PowerOfTen(kAverageScale + symbol.quantity_scale - symbol.quote.scale);
  writer.Decimal(field, (scaled + lots / 2) / lots, kAverageScale);
}

}  // namespace lockstep::fix::standard
