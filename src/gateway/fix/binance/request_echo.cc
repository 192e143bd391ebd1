#include "gateway/fix/binance/request_echo.h"

#include <algorithm>

namespace lockstep::fix::binance {
namespace {

constexpr char kRejected = '8';            // ExecType and OrdStatus
constexpr int kOtherReason = 99;           // the only reject reason in Binance's dictionary
constexpr char kToCancelRequest = '1';     // CxlRejResponseTo
constexpr char kMassCancelRejected = '0';  // MassCancelResponse
constexpr char kSymbolCanceled = '1';
constexpr int kListResponse = 2;  // ListStatusType
constexpr int kListRejected = 7;  // ListOrderStatus

void PutError(MessageWriter& writer, const ApiError& error) {
  writer.Int(tag::kErrorCode, error.code).Text(tag::kText, error.message);
}

}  // namespace

void RequestEcho::Keep(const Message& request) {
  type_ = request.type();
  fields_.assign(request.fields().begin(), request.fields().end());
  bytes_.assign(request.bytes().begin(), request.bytes().end());
}

std::string_view RequestEcho::Text(Tag wanted, std::size_t index) const {
  for (const Field& field : fields_) {
    if (field.tag == wanted && index-- == 0) {
      return {bytes_.data() + field.offset, field.size};
    }
  }
  return {};
}

void RequestEcho::Repeat(MessageWriter& writer, std::initializer_list<Tag> tags) const {
  for (const Tag field : tags) {
    writer.Text(field, Text(field));
  }
}

std::string_view RequestEcho::CancelId() const {
  const bool only_cancels =
      type_ == MsgType::kOrderCancelRequest || type_ == MsgType::kOrderMassCancelRequest;
  return Text(only_cancels ? tag::kClOrdId : tag::kCancelClOrdId);
}

void RequestEcho::WriteRefusal(MessageWriter& writer, const ApiError& error,
                               std::int64_t now_ns) const {
  switch (type_) {
    case MsgType::kOrderCancelRequest:
      return WriteCancelReject(writer, error);
    case MsgType::kNewOrderList:
      return WriteListRefusal(writer, error, now_ns);
    case MsgType::kOrderAmendRequest:
      writer.Begin(MsgType::kOrderAmendReject);
      Repeat(writer,
             {tag::kClOrdId, tag::kOrigClOrdId, tag::kOrderId, tag::kSymbol, tag::kOrderQty});
      break;
    case MsgType::kOrderMassCancelRequest:
      writer.Begin(MsgType::kOrderMassCancelReport);
      Repeat(writer, {tag::kSymbol, tag::kClOrdId, tag::kMassCancelRequestType});
      writer.Char(tag::kMassCancelResponse, kMassCancelRejected)
          .Int(tag::kMassCancelRejectReason, kOtherReason);
      break;
    default:
      writer.Begin(MsgType::kExecutionReport);
      Repeat(writer, {tag::kClOrdId, tag::kOrderQty, tag::kOrdType, tag::kSide, tag::kSymbol,
                      tag::kExecInst, tag::kPrice, tag::kTimeInForce, tag::kCashOrderQty,
                      tag::kTargetStrategy, tag::kStrategyId});
      writer.Time(tag::kTransactTime, now_ns)
          .Char(tag::kExecType, kRejected)
          .Decimal(tag::kCumQty, 0, 0)
          .Decimal(tag::kLeavesQty, 0, 0)
          .Decimal(tag::kLastQty, 0, 0)
          .Char(tag::kOrdStatus, kRejected)
          .Int(tag::kOrdRejReason, kOtherReason);
      break;
  }
  PutError(writer, error);
}

void RequestEcho::WriteCancelReject(MessageWriter& writer, const ApiError& error) const {
  const std::string_view id = CancelId();
  writer.Begin(MsgType::kOrderCancelReject)
      .Text(tag::kClOrdId, id.empty() ? Text(tag::kClOrdId) : id);
  Repeat(writer, {tag::kOrigClOrdId, tag::kOrderId, tag::kOrigClListId, tag::kListId, tag::kSymbol,
                  tag::kCancelRestrictions});
  writer.Char(tag::kCxlRejResponseTo, kToCancelRequest);
  PutError(writer, error);
}

void RequestEcho::WriteMassCancelReport(MessageWriter& writer, std::uint64_t canceled) const {
  writer.Begin(MsgType::kOrderMassCancelReport);
  Repeat(writer, {tag::kSymbol, tag::kClOrdId, tag::kMassCancelRequestType});
  writer.Char(tag::kMassCancelResponse, kSymbolCanceled).Int(tag::kTotalAffectedOrders, canceled);
}

// Binance's dictionary has the error only in the entries.
void RequestEcho::WriteListRefusal(MessageWriter& writer, const ApiError& error,
                                   std::int64_t now_ns) const {
  const auto orders =
      static_cast<std::size_t>(std::ranges::count(fields_, tag::kClOrdId, &Field::tag));
  writer.Begin(MsgType::kListStatus);
  Repeat(writer, {tag::kSymbol, tag::kClListId, tag::kContingencyType});
  writer.Int(tag::kListStatusType, kListResponse)
      .Int(tag::kListOrderStatus, kListRejected)
      .Int(tag::kListRejectReason, kOtherReason)
      .Time(tag::kTransactTime, now_ns)
      .Int(tag::kNoOrders, orders);
  for (std::size_t index = 0; index < orders; ++index) {
    writer.Text(tag::kClOrdId, Text(tag::kClOrdId, index))
        .Text(tag::kSymbol, Text(tag::kSymbol, index))
        .Int(tag::kOrdRejReason, kOtherReason);
    PutError(writer, error);
  }
}

}  // namespace lockstep::fix::binance
