// The reports that come from the account's ExecutionReports. order_responses.cc has the others.
#include "gateway/fix/standard/order_reports.h"

#include <cstddef>
#include <span>
#include <string_view>

#include "base/strong_id.h"
#include "gateway/fix/codec/message_writer.h"
#include "gateway/fix/codec/tags.h"
#include "gateway/fix/standard/order_fields.h"
#include "gateway/fix/standard/order_values.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "protocol/entry.h"
#include "protocol/order_attributes.h"
#include "protocol/reference_data.h"
#include "protocol/sessions.h"

namespace lockstep::fix {
namespace standard {
namespace {

constexpr char kAddedLiquidity = '1';  // LastLiquidityInd (851)
constexpr char kRemovedLiquidity = '2';
constexpr char kExchangeFee = '4';     // MiscFeeType (139)
constexpr char kPartialDecline = '5';  // ExecRestatementReason (378)
constexpr char kExchangeOption = '8';

// In a contract, a triggered stop ends, and a new order takes over its client id. A FIX client
// follows the client id and expects nothing after "expired", so both reports are restatements.
bool HandsOverToNewOrder(const sbe::ExecutionReport& report) {
  return report.endReasonRaw() == sbe::EndReason::TRIGGERED;
}

char ExecTypeOf(const sbe::ExecutionReport& report, const OrderAttributes& attributes) {
  switch (report.execTypeRaw()) {
    case sbe::ExecType::NEW:
      if (attributes.other_order_id != 0 ||
          (attributes.HasTrigger() && attributes.working_ns != 0)) {
        return state::kRestated;
      }
      return OrdStatusOf(report.orderStatusRaw());  // new, or pending new
    case sbe::ExecType::TRADE:
      return state::kTrade;
    case sbe::ExecType::CANCELED:
      return state::kCanceled;
    case sbe::ExecType::REPLACED:
      return state::kReplaced;
    case sbe::ExecType::EXPIRED:
      return HandsOverToNewOrder(report) ? state::kRestated : state::kExpired;
    case sbe::ExecType::TRADE_PREVENTION:
      return report.orderStatusRaw() == sbe::OrderStatus::EXPIRED_IN_MATCH ? state::kExpired
                                                                           : state::kRestated;
    default:
      return state::kOrderStatus;
  }
}

OrderSummary SummaryOfReport(sbe::ExecutionReport& report, const OrderAttributes& attributes) {
  OrderSummary order{.order_id = report.orderId(),
                     .price_ticks = report.price(),
                     .stop_price_ticks = attributes.stop_price,
                     .quantity_lots = report.quantity(),
                     .display_lots = attributes.display_quantity,
                     .leaves_lots = report.leavesQuantity(),
                     .cumulative_lots = report.cumulativeQuantity(),
                     .cumulative_quote = report.cumulativeQuote(),
                     .symbol = report.header().symbol(),
                     .status = report.orderStatusRaw(),
                     .side = report.sideRaw(),
                     .type = report.orderTypeRaw(),
                     .time_in_force = report.timeInForceRaw(),
                     .reduce_only = attributes.reduce_only};
  order.SetExpiry(attributes.expires_s);
  if (HandsOverToNewOrder(report)) {
    order.status = sbe::OrderStatus::NEW;
    order.leaves_lots = order.quantity_lots;
  }
  return order;
}

// After a cancel or a replace, ClOrdID is the request's id, and OrigClOrdID the order's id before.
void WriteClientIds(sbe::ExecutionReport& report, MessageWriter& writer) {
  const std::string_view order_id = report.getClientOrderIdAsStringView();
  const std::string_view other_id = report.getRequestClientOrderIdAsStringView();
  if (other_id.empty()) {
    writer.Text(tag::kClOrdId, order_id);
  } else if (report.execTypeRaw() == sbe::ExecType::REPLACED) {
    writer.Text(tag::kClOrdId, order_id).Text(tag::kOrigClOrdId, other_id);
  } else {
    writer.Text(tag::kClOrdId, other_id).Text(tag::kOrigClOrdId, order_id);
  }
}

void WriteAttributes(const OrderAttributes& attributes, SymbolId symbol, MessageWriter& writer) {
  if (attributes.HasTrigger() || attributes.other_order_id != 0) {
    writer.Flag(tag::kWorkingIndicator, attributes.working_ns != 0);
  }
  if (attributes.other_order_id != 0) {
    writer.IdPair(tag::kSecondaryOrderId, symbol.value(), attributes.other_order_id);
  }
  if (attributes.list_id != 0) {
    writer.Int(tag::kListId, attributes.list_id);
  }
}

void WriteCause(const sbe::ExecutionReport& report, const OrderAttributes& attributes,
                MessageWriter& writer) {
  const auto reason = attributes.is_forced != 0 ? sbe::EndReason::LIQUIDATION : report.endReason();
  if (reason != sbe::EndReason::NONE && reason != sbe::EndReason::CANCEL &&
      reason != sbe::EndReason::AMEND) {
    writer.Text(tag::kText, sbe::EndReason::c_str(reason));
  }
}

void WriteFill(const sbe::ExecutionReport& report, const SymbolInfo& symbol,
               MessageWriter& writer) {
  const bool is_maker = report.liquidityRaw() == sbe::Liquidity::MAKER;
  const AssetInfo& asset =
      AssetId(report.feeAsset()) == symbol.base.id ? symbol.base : symbol.quote;
  writer.Decimal(tag::kLastQty, report.lastQuantity(), symbol.quantity_scale)
      .Decimal(tag::kLastPx, report.lastPrice(), symbol.price_scale)
      .Int(tag::kSecondaryExecId, report.tradeId())
      .Char(tag::kLastLiquidityInd, is_maker ? kAddedLiquidity : kRemovedLiquidity)
      .Int(tag::kNoMiscFees, 1)
      .Decimal(tag::kMiscFeeAmt, report.fee(), asset.scale)
      .Text(tag::kMiscFeeCurr, asset.name)
      .Char(tag::kMiscFeeType, kExchangeFee);
}

void WriteReport(sbe::ExecutionReport& report, const SymbolInfo& symbol, MessageWriter& writer) {
  const OrderAttributes attributes = AttributesOf(report, /*data_fields=*/2);
  const char exec_type = ExecTypeOf(report, attributes);
  writer.Begin(MsgType::kExecutionReport);
  WriteClientIds(report, writer);
  writer.IdPair(tag::kExecId, symbol.id.value(), report.executionId())
      .Char(tag::kExecType, exec_type)
      .Time(tag::kTransactTime, report.header().timestampNs());
  WriteOrderFields(SummaryOfReport(report, attributes), symbol, writer);
  if (report.quoteQuantity() != 0) {
    writer.Decimal(tag::kCashOrderQty, report.quoteQuantity(), symbol.quote.scale);
  }
  WriteAttributes(attributes, symbol.id, writer);
  WriteCause(report, attributes, writer);
  if (exec_type == state::kTrade) {
    WriteFill(report, symbol, writer);
  } else if (exec_type == state::kRestated) {
    const bool has_shrunk = report.execTypeRaw() == sbe::ExecType::TRADE_PREVENTION;
    writer.Char(tag::kExecRestatementReason, has_shrunk ? kPartialDecline : kExchangeOption);
  }
}

}  // namespace
}  // namespace standard

bool WriteExecutionReport(std::span<const std::byte> event, const ReferenceData& reference,
                          MessageWriter& writer) {
  auto report = Decode<sbe::ExecutionReport>(event);
  const SymbolInfo* const symbol = reference.FindSymbol(SymbolId(report.header().symbol()));
  if (symbol != nullptr) {
    standard::WriteReport(report, *symbol, writer);
  }
  return symbol != nullptr;
}

}  // namespace lockstep::fix
