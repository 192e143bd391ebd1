#include "client/command_builder.h"

#include <algorithm>
#include <cstring>
#include <utility>

#include "client/client_host.h"
#include "lockstep_sbe/AmendOrder.h"
#include "lockstep_sbe/CancelAll.h"
#include "lockstep_sbe/CancelAllAfter.h"
#include "lockstep_sbe/CancelOrder.h"
#include "lockstep_sbe/CancelReplace.h"
#include "lockstep_sbe/ChangeHolding.h"
#include "lockstep_sbe/CreateAccount.h"
#include "lockstep_sbe/CreateAsset.h"
#include "lockstep_sbe/CreateSymbol.h"
#include "lockstep_sbe/Deposit.h"
#include "lockstep_sbe/InternalTransfer.h"
#include "lockstep_sbe/NewOrder.h"
#include "lockstep_sbe/PlaceOrderList.h"
#include "lockstep_sbe/Query.h"
#include "lockstep_sbe/ReplaceOrder.h"
#include "lockstep_sbe/TransferOut.h"
#include "protocol/entry.h"
#include "protocol/order_attributes.h"
#include "protocol/request_window.h"

namespace lockstep {
namespace {

// Names are 16 bytes on the wire, zero-padded; the buffer is already zeroed.
void PutName(char* to, std::string_view name) {
  std::memcpy(to, name.data(), std::min<std::size_t>(name.size(), 16));
}

void PutListed(const NewOrderFields& fields, sbe::ListedOrder& order) {
  order.price(fields.price_ticks)
      .quantity(fields.quantity_lots)
      .stopPrice(fields.stop_price_ticks)
      .displayQuantity(fields.display_lots)
      .trailingDelta(fields.trailing_delta)
      .side(static_cast<std::uint8_t>(fields.side))
      .orderType(static_cast<std::uint8_t>(fields.order_type))
      .timeInForce(static_cast<std::uint8_t>(fields.time_in_force))
      .selfTradePrevention(static_cast<std::uint8_t>(fields.self_trade_prevention));
}

template <class Codec>
void PutOrder(const NewOrderFields& fields, Codec& codec) {
  codec.price(fields.price_ticks).quantity(fields.quantity_lots);
  codec.quoteQuantity(fields.quote_quantity).symbol(fields.symbol).side(fields.side);
  codec.orderType(fields.order_type).timeInForce(fields.time_in_force);
  codec.selfTradePrevention(fields.self_trade_prevention);
  // Truncate to one byte over the limit, so that the exchange still rejects the id with a reason.
  codec.putClientOrderId(fields.client_order_id.substr(0, limits::kMaxClientOrderIdBytes + 1));
  AppendAttributes({.stop_price = fields.stop_price_ticks,
                    .trailing_delta = fields.trailing_delta,
                    .peg = fields.peg,
                    .display_quantity = fields.display_lots,
                    .holding_side = static_cast<std::uint8_t>(fields.holding_side),
                    .reduce_only = fields.reduce_only,
                    .on_mark = fields.on_mark,
                    .post_only = fields.post_only,
                    .price_protect = fields.price_protect,
                    .ends_with_position = fields.ends_with_position,
                    .expires_s = fields.expires_s},
                   codec);
}

}  // namespace

CommandBuilder::CommandBuilder() : CommandBuilder(ClientHost::ThisMachine().RandomNumber()) {}

CommandBuilder CommandBuilder::WithoutRequestIds() {
  CommandBuilder builder(0);
  builder.step_ = 0;
  return builder;
}

void CommandBuilder::UseSequencedIds() {
  sequenced_ids_.emplace(ClientHost::ThisMachine().RandomNumber());
}

void CommandBuilder::RecordResponse(const RequestId& id) {
  if (sequenced_ids_) {
    sequenced_ids_->Close(id);
  }
}

void CommandBuilder::RecordUnknown(const RequestId& id) {
  if (sequenced_ids_) {
    sequenced_ids_->GiveUp(id);
  }
}

template <class Codec>
Codec CommandBuilder::Begin() {
  if (given_id_.IsNone()) {
    series_.low += step_;
    request_id_ = series_;
  } else {
    request_id_ = std::exchange(given_id_, {});
  }
  std::memset(buffer_.data(), 0, kMessageHeaderBytes + Codec::sbeBlockLength());
  return Encode<Codec>(buffer_.data(), buffer_.size());
}

template <class Codec>
Codec CommandBuilder::BeginCommand() {
  Codec codec = Begin<Codec>();
  codec.header().requestIdHigh(request_id_.high).requestIdLow(request_id_.low);
  return codec;
}

template <class Codec>
Codec CommandBuilder::BeginOrderCommand() {
  const auto sequenced =
      sequenced_ids_ && given_id_.IsNone() ? sequenced_ids_->Next() : std::nullopt;
  if (sequenced) {
    given_id_ = *sequenced;
  }
  Codec codec = BeginCommand<Codec>();
  codec.header().flags(sequenced ? kCommandIsSequenced : std::uint16_t{0});
  return codec;
}

template <class Codec>
std::span<const std::byte> CommandBuilder::End(Codec& codec) const {
  return {buffer_.data(), kMessageHeaderBytes + static_cast<std::size_t>(codec.encodedLength())};
}

std::span<const std::byte> CommandBuilder::NewOrder(const NewOrderFields& fields) {
  auto codec = BeginOrderCommand<sbe::NewOrder>();
  PutOrder(fields, codec);
  return End(codec);
}

std::span<const std::byte> CommandBuilder::PlaceOrderList(const OrderListFields& fields) {
  auto codec = BeginOrderCommand<sbe::PlaceOrderList>();
  codec.symbol(fields.symbol);
  const auto put = [](const std::optional<NewOrderFields>& order, sbe::ListedOrder& listed) {
    if (order) {
      PutListed(*order, listed);
    }
    return order ? order->client_order_id : std::string_view();
  };
  const std::string_view working_id = put(fields.working, codec.working());
  const std::string_view first_id = put(fields.first, codec.first());
  const std::string_view second_id = put(fields.second, codec.second());
  codec.workingPeg(fields.working ? fields.working->peg : std::uint8_t{0})
      .firstPeg(fields.first.peg)
      .secondPeg(fields.second ? fields.second->peg : std::uint8_t{0});
  codec.putListClientOrderId(fields.client_id)
      .putWorkingClientOrderId(working_id)
      .putFirstClientOrderId(first_id)
      .putSecondClientOrderId(second_id);
  return End(codec);
}

std::span<const std::byte> CommandBuilder::CancelOrder(std::uint32_t symbol, const OrderRef& order,
                                                       std::uint8_t restriction) {
  auto codec = BeginOrderCommand<sbe::CancelOrder>();
  codec.orderId(order.order_id).symbol(symbol).reserved(restriction);
  codec.putOrigClientOrderId(order.client_order_id);
  codec.putClientOrderId(std::string_view{});
  return End(codec);
}

std::span<const std::byte> CommandBuilder::CancelReplace(const CancelReplaceFields& fields) {
  auto codec = BeginOrderCommand<sbe::CancelReplace>();
  codec.cancelOrderId(fields.cancel.order_id).reserved8(fields.restriction);
  codec.mode(fields.allow_failure ? sbe::CancelReplaceMode::ALLOW_FAILURE
                                  : sbe::CancelReplaceMode::STOP_ON_FAILURE);
  codec.putCancelClientOrderId(
      fields.cancel.client_order_id.substr(0, limits::kMaxClientOrderIdBytes + 1));
  PutOrder(fields.order, codec);
  return End(codec);
}

std::span<const std::byte> CommandBuilder::CancelAll(std::uint32_t symbol) {
  auto codec = BeginOrderCommand<sbe::CancelAll>();
  codec.symbol(symbol);
  return End(codec);
}

std::span<const std::byte> CommandBuilder::CancelAllAfter(std::uint32_t countdown_ms,
                                                          std::uint32_t contract) {
  auto codec = BeginOrderCommand<sbe::CancelAllAfter>();
  codec.countdownMs(countdown_ms).symbol(contract);
  return End(codec);
}

std::span<const std::byte> CommandBuilder::AmendOrder(std::uint32_t symbol, const OrderRef& order,
                                                      std::int64_t new_quantity_lots) {
  auto codec = BeginOrderCommand<sbe::AmendOrder>();
  codec.orderId(order.order_id).newQuantity(new_quantity_lots).symbol(symbol);
  codec.putOrigClientOrderId(order.client_order_id);
  codec.putClientOrderId(std::string_view{});
  return End(codec);
}

std::span<const std::byte> CommandBuilder::ReplaceOrder(std::uint32_t symbol, const OrderRef& order,
                                                        std::int64_t new_price_ticks,
                                                        std::int64_t new_quantity_lots) {
  auto codec = BeginOrderCommand<sbe::ReplaceOrder>();
  codec.orderId(order.order_id)
      .newPrice(new_price_ticks)
      .newQuantity(new_quantity_lots)
      .symbol(symbol);
  codec.putOrigClientOrderId(order.client_order_id);
  return End(codec);
}

std::span<const std::byte> CommandBuilder::ChangeHolding(std::uint32_t symbol,
                                                         sbe::HoldingChange::Value change,
                                                         std::int64_t value,
                                                         sbe::HoldingSide::Value side) {
  auto codec = BeginOrderCommand<sbe::ChangeHolding>();
  codec.value(value).symbol(symbol).change(change).side(side);
  return End(codec);
}

std::span<const std::byte> CommandBuilder::TransferOut(std::uint32_t asset, std::int64_t amount,
                                                       std::string_view cluster) {
  auto codec = BeginOrderCommand<sbe::TransferOut>();
  codec.amount(amount).asset(asset).putTarget(cluster);
  return End(codec);
}

std::span<const std::byte> CommandBuilder::InternalTransfer(std::uint32_t asset,
                                                            std::int64_t amount, std::uint32_t from,
                                                            std::uint64_t to) {
  // Not sequenced, because the payer's account stores the result.
  auto codec = BeginCommand<sbe::InternalTransfer>();
  codec.targetAccount(to).amount(amount).asset(asset).reserved(from);
  return End(codec);
}

std::span<const std::byte> CommandBuilder::CreateAsset(std::uint32_t asset, std::string_view name,
                                                       std::uint8_t scale) {
  auto codec = BeginCommand<sbe::CreateAsset>();
  codec.asset(asset).scale(scale);
  PutName(codec.name(), name);
  return End(codec);
}

std::span<const std::byte> CommandBuilder::CreateSymbol(const SymbolFields& fields) {
  auto codec = BeginCommand<sbe::CreateSymbol>();
  codec.symbol(fields.symbol).baseAsset(fields.base_asset).quoteAsset(fields.quote_asset);
  codec.makerFeePpm(fields.maker_fee_ppm).takerFeePpm(fields.taker_fee_ppm);
  codec.priceScale(fields.price_scale).quantityScale(fields.quantity_scale);
  codec.status(sbe::TradingStatus::TRADING);
  codec.filters().minNotional(fields.min_notional);
  PutName(codec.name(), fields.name);
  return End(codec);
}

std::span<const std::byte> CommandBuilder::CreateAccount(std::uint64_t account) {
  auto codec = BeginCommand<sbe::CreateAccount>();
  codec.newAccount(account);
  return End(codec);
}

std::span<const std::byte> CommandBuilder::Deposit(std::uint64_t account, std::uint32_t asset,
                                                   std::int64_t amount, std::uint64_t source,
                                                   std::uint64_t number) {
  auto codec = BeginCommand<sbe::Deposit>();
  codec.targetAccount(account).amount(amount).source(source).number(number).asset(asset);
  return End(codec);
}

std::span<const std::byte> CommandBuilder::Query(QueryKind kind, std::uint32_t symbol,
                                                 const OrderRef& order,
                                                 std::uint64_t after_order_id) {
  auto codec = BeginCommand<sbe::Query>();
  codec.orderId(order.order_id).afterOrderId(after_order_id).symbol(symbol);
  codec.kind(static_cast<std::uint8_t>(kind));
  codec.putOrigClientOrderId(order.client_order_id);
  return End(codec);
}

sbe::Subscribe CommandBuilder::BeginSubscribe(std::uint32_t symbol, std::uint8_t kind) {
  auto codec = Begin<sbe::Subscribe>();
  codec.requestIdHigh(request_id_.high).requestIdLow(request_id_.low).symbol(symbol);
  codec.kind(static_cast<sbe::MarketDataKind::Value>(kind));
  return codec;
}

std::span<const std::byte> CommandBuilder::Subscribe(std::uint32_t symbol, std::uint8_t kind) {
  auto codec = BeginSubscribe(symbol, kind);
  return End(codec);
}

std::span<const std::byte> CommandBuilder::Unsubscribe(std::uint32_t symbol, std::uint8_t kind) {
  auto codec = BeginSubscribe(symbol, kind);
  codec.unsubscribe(1);
  return End(codec);
}

}  // namespace lockstep
