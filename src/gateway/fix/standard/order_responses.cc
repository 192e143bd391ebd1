// The messages of order_reports.h that come from SessionEvents: refusals, status reports, the end
// of a mass cancel, and fills without an order.
#include <cstdint>
#include <cstdlib>
#include <cstring>
#include <optional>
#include <string_view>

#include "base/strong_id.h"
#include "gateway/fix/codec/message_writer.h"
#include "gateway/fix/codec/tags.h"
#include "gateway/fix/standard/order_fields.h"
#include "gateway/fix/standard/order_reports.h"
#include "gateway/fix/standard/order_values.h"
#include "gateway/fix/standard/request_note.h"
#include "lockstep_sbe/HoldingChange.h"
#include "lockstep_sbe/RejectReason.h"
#include "protocol/reference_data.h"
#include "protocol/sessions.h"

namespace lockstep::fix {
namespace standard {
namespace {

constexpr char kToCancel = '1';  // CxlRejResponseTo (434)
constexpr char kToReplace = '2';
constexpr int kCancelTooLate = 0;  // CxlRejReason (102)
constexpr int kCancelOfUnknownOrder = 1;
constexpr int kCancelWithDuplicateId = 6;
constexpr int kCancelRefused = 99;
constexpr char kMassCancelUnsupported = '0';  // MassCancelRejectReason (532)
constexpr char kMassCancelOfUnknownSymbol = '1';
constexpr int kBusinessOther = 0;  // BusinessRejectReason (380)
constexpr int kBusinessUnknownSecurity = 2;
constexpr int kBusinessUnavailable = 4;
constexpr char kExecIdOfStatus = '0';

struct Refusal {
  RefusalCode code = RefusalCode::kNone;
  std::string_view text{};
};

RefusalCode RefusalCodeOf(sbe::RejectReason::Value reason) {
  using Reason = sbe::RejectReason;
  switch (reason) {
    case Reason::UNKNOWN_SYMBOL:
      return RefusalCode::kUnknownSymbol;
    case Reason::MARKET_CLOSED:
      return RefusalCode::kExchangeClosed;
    case Reason::INSUFFICIENT_BALANCE:
    case Reason::MARGIN_INSUFFICIENT:
    case Reason::NOTIONAL_TOO_LARGE:
    case Reason::POSITION_TOO_LARGE:
    case Reason::HOLDING_TOO_LARGE:
    case Reason::TOO_MANY_HOLDINGS:
    case Reason::TOO_MANY_ICEBERGS:
    case Reason::TOO_MANY_OPEN_ORDERS:
    case Reason::TOO_MANY_TRIGGER_ORDERS:
      return RefusalCode::kExceedsLimit;
    case Reason::UNKNOWN_ORDER:
    case Reason::ORDER_ID_MISMATCH:
      return RefusalCode::kUnknownOrder;
    case Reason::DUPLICATE_CLIENT_ORDER_ID:
      return RefusalCode::kDuplicateOrder;
    case Reason::INVALID_SIDE:
    case Reason::INVALID_ORDER_TYPE:
    case Reason::INVALID_TIME_IN_FORCE:
    case Reason::INVALID_SELF_TRADE_PREVENTION:
      return RefusalCode::kUnsupported;
    case Reason::INVALID_QUANTITY:
    case Reason::INVALID_DISPLAY_QUANTITY:
    case Reason::QUANTITY_TOO_SMALL:
    case Reason::QUANTITY_TOO_LARGE:
    case Reason::QUANTITY_NOT_ON_LOT:
    case Reason::NOTIONAL_TOO_SMALL:
      return RefusalCode::kIncorrectQuantity;
    case Reason::UNKNOWN_ACCOUNT:
      return RefusalCode::kUnknownAccount;
    default:
      return RefusalCode::kOther;
  }
}

// The gateway's refusal, or else the engine's, or else none.
Refusal RefusalOf(const SessionEvent& event, const RequestNote& note) {
  if (note.code != RefusalCode::kNone || event.kind != SessionEventKind::REJECTED) {
    return {note.code, note.text};
  }
  const auto reason = static_cast<sbe::RejectReason::Value>(event.reason);
  return {RefusalCodeOf(reason), reason == sbe::RejectReason::SYMBOL_MOVES
                                     ? "SYMBOL_MOVES: nothing was done"
                                     : sbe::RejectReason::c_str(reason)};
}

// An id that no other message of this cluster has.
void WriteUniqueId(TagText field, const SessionEvent& event, MessageWriter& writer) {
  writer.IdPair(field, event.stream, event.number, "S");
}

// The fields that FIX requires of an ExecutionReport even if there is no order.
void WriteAbsentOrder(const RequestNote& note, const Refusal& refusal, MessageWriter& writer) {
  writer.Text(tag::kOrderId, kNoId)
      .Char(tag::kOrdStatus, state::kRejected)
      .Text(tag::kSymbol, note.symbol.empty() ? kNoSymbol : note.symbol)
      .Char(tag::kSide, note.side != 0 ? note.side : side::kUndisclosed)
      .Int(tag::kLeavesQty, 0)
      .Int(tag::kCumQty, 0)
      .Int(tag::kAvgPx, 0)
      .Text(tag::kText, refusal.text);
  if (refusal.code != RefusalCode::kNone) {
    writer.Int(tag::kOrdRejReason, static_cast<int>(refusal.code));
  }
}

// If an open order has the same ClOrdID, the report shows that order, as the standard requires.
bool WriteOrderReject(const SessionEvent& event, const RequestNote& note,
                      const ReferenceData& reference, MessageWriter& writer) {
  const auto holder = event.DetailAs<OrderSummary>();
  const Refusal refusal = RefusalOf(event, note);
  writer.Begin(MsgType::kExecutionReport).Text(tag::kClOrdId, note.id);
  WriteUniqueId(tag::kExecId, event, writer);
  writer.Char(tag::kExecType, state::kRejected);
  if (holder.order_id == 0) {
    WriteAbsentOrder(note, refusal, writer);
    writer.Text(tag::kOrderQty, note.quantity).Text(tag::kPrice, note.price);
    return true;
  }
  const SymbolInfo* const symbol = reference.FindSymbol(SymbolId(holder.symbol));
  if (symbol != nullptr) {
    WriteOrderFields(holder, *symbol, writer);
    writer.Int(tag::kOrdRejReason, static_cast<int>(refusal.code)).Text(tag::kText, refusal.text);
  }
  return symbol != nullptr;
}

bool MayBeElsewhere(const SessionEvent& event, const RequestNote& note) {
  return note.target.may_be_elsewhere || event.reason == sbe::RejectReason::SYMBOL_MOVES;
}

// Refuses a request about one order with the only message that needs no OrdStatus.
void WriteWithoutStatus(const SessionEvent& event, const RequestNote& note, const OrderState& found,
                        MessageWriter& writer) {
  const Refusal refusal = RefusalOf(event, note);
  writer.Begin(MsgType::kBusinessMessageReject)
      .Int(tag::kRefSeqNum, event.next_in - 1)
      .Char(tag::kRefMsgType, note.type == RequestType::kCancel    ? 'F'
                              : note.type == RequestType::kReplace ? 'G'
                                                                   : 'H')
      .Text(tag::kBusinessRejectRefId, note.id)
      .Int(tag::kBusinessRejectReason,
           refusal.code == RefusalCode::kUnknownSymbol           ? kBusinessUnknownSecurity
           : found.is_unavailable || MayBeElsewhere(event, note) ? kBusinessUnavailable
                                                                 : kBusinessOther)
      .Text(tag::kText, refusal.text);
}

int CancelRejectReasonOf(RefusalCode code, const OrderState& order) {
  if (IsEndedStatus(order.status)) {
    return kCancelTooLate;
  }
  if (order.order_id == 0 &&
      (code == RefusalCode::kUnknownOrder || code == RefusalCode::kUnknownSymbol)) {
    return kCancelOfUnknownOrder;
  }
  return code == RefusalCode::kDuplicateOrder ? kCancelWithDuplicateId : kCancelRefused;
}

void WriteCancelReject(const SessionEvent& event, const RequestNote& note, const OrderState& found,
                       MessageWriter& writer) {
  const auto open = event.DetailAs<OrderSummary>();
  const bool is_open = open.order_id != 0;
  if (!is_open &&
      (found.is_unavailable || (MayBeElsewhere(event, note) && !IsEndedStatus(found.status)))) {
    return WriteWithoutStatus(event, note, found, writer);
  }
  const OrderState order = is_open ? OrderState{open.order_id, open.status} : found;
  const Refusal refusal = RefusalOf(event, note);
  const std::string_view old_id = note.other_id.empty() ? open.ClientId() : note.other_id;
  writer.Begin(MsgType::kOrderCancelReject);
  if (order.order_id != 0) {
    writer.IdPair(tag::kOrderId, is_open ? open.symbol : note.target.symbol, order.order_id);
  } else {
    writer.Text(tag::kOrderId, kNoId);
  }
  writer.Text(tag::kClOrdId, note.id)
      .Text(tag::kOrigClOrdId, old_id.empty() ? kNoId : old_id)
      .Char(tag::kOrdStatus, OrdStatusOf(order.status))
      .Char(tag::kCxlRejResponseTo, note.type == RequestType::kCancel ? kToCancel : kToReplace)
      .Int(tag::kCxlRejReason, CancelRejectReasonOf(refusal.code, order))
      .Text(tag::kText, refusal.text);
}

void WriteMassCancelReport(const SessionEvent& event, const RequestNote& note,
                           MessageWriter& writer) {
  const Refusal refusal = RefusalOf(event, note);
  writer.Begin(MsgType::kOrderMassCancelReport).Text(tag::kClOrdId, note.id);
  WriteUniqueId(tag::kOrderId, event, writer);
  writer.Char(tag::kMassCancelRequestType, note.scope)
      .Text(tag::kSymbol, note.symbol)
      .Char(tag::kSide, note.side);
  if (refusal.code == RefusalCode::kNone) {
    writer.Char(tag::kMassCancelResponse, note.scope).Int(tag::kTotalAffectedOrders, event.count);
    return;
  }
  writer.Char(tag::kMassCancelResponse, scope::kRejected).Text(tag::kText, refusal.text);
  // "Other" (99) is never sent: a client whose dictionary makes the tag one character rejects it.
  if (refusal.code == RefusalCode::kUnknownSymbol) {
    writer.Char(tag::kMassCancelRejectReason, kMassCancelOfUnknownSymbol);
  } else if (refusal.code == RefusalCode::kUnsupported) {
    writer.Char(tag::kMassCancelRejectReason, kMassCancelUnsupported);
  }
}

bool WriteStatus(const SessionEvent& event, const RequestNote& note, const ReferenceData& reference,
                 MessageWriter& writer) {
  auto order = event.DetailAs<OrderSummary>();
  if (note.ended_order.size() == sizeof(order)) {
    std::memcpy(&order, note.ended_order.data(), sizeof(order));
  }
  const Refusal refusal = RefusalOf(event, note);
  const bool is_refused = refusal.code != RefusalCode::kNone;
  const bool is_unknown =
      refusal.code == RefusalCode::kUnknownSymbol && !MayBeElsewhere(event, note);
  if (note.type == RequestType::kStatus && is_refused && !is_unknown) {
    WriteWithoutStatus(event, note, {}, writer);
    return true;
  }
  const bool has_order = order.order_id != 0 && !is_refused;
  writer.Begin(MsgType::kExecutionReport)
      .Char(tag::kExecId, kExecIdOfStatus)
      .Char(tag::kExecType, state::kOrderStatus);
  Refusal no_match{.text = "NO_OPEN_ORDERS"};
  if (note.type == RequestType::kMassStatus) {
    writer.Text(tag::kClOrdId, order.ClientId())
        .Text(tag::kMassStatusReqId, note.id)
        .Int(tag::kTotNumReports, event.count)
        .Flag(tag::kLastRptRequested, !has_order || order.is_last != 0);
  } else {
    writer.Text(tag::kClOrdId, has_order ? order.ClientId() : note.id)
        .Text(tag::kOrdStatusReqId, note.other_id);
    no_match = {RefusalCode::kUnknownOrder, "UNKNOWN_ORDER"};
  }
  if (!has_order) {
    WriteAbsentOrder(note, is_refused ? refusal : no_match, writer);
    return true;
  }
  const SymbolInfo* const symbol = reference.FindSymbol(SymbolId(order.symbol));
  if (symbol != nullptr) {
    WriteOrderFields(order, *symbol, writer);
  }
  return symbol != nullptr;
}

bool WriteForcedFill(const SessionEvent& event, const ReferenceData& reference,
                     MessageWriter& writer) {
  const auto fill = event.DetailAs<ForcedFill>();
  const SymbolInfo* const symbol = reference.FindSymbol(SymbolId(fill.symbol));
  if (symbol == nullptr) {
    return false;
  }
  const std::int64_t lots = std::abs(fill.bought_lots);
  writer.Begin(MsgType::kExecutionReport).Text(tag::kOrderId, kNoId);
  WriteUniqueId(tag::kExecId, event, writer);
  writer.Char(tag::kExecType, state::kTrade)
      .Char(tag::kOrdStatus, state::kFilled)
      .Text(tag::kSymbol, symbol->name)
      .Char(tag::kSide, fill.bought_lots > 0 ? side::kBuy : side::kSell)
      .Int(tag::kLeavesQty, 0)
      .Text(tag::kText, sbe::HoldingChange::c_str(sbe::HoldingChange::get(fill.cause)));
  for (const Tag quantity : {tag::kOrderQty, tag::kLastQty, tag::kCumQty}) {
    writer.Decimal(quantity, lots, symbol->quantity_scale);
  }
  for (const Tag price : {tag::kLastPx, tag::kAvgPx}) {
    WriteAveragePrice(price, fill.notional, lots, *symbol, writer);
  }
  return true;
}

bool WriteResponse(const SessionEvent& event, const ReferenceData& reference,
                   const OrderState& found, MessageWriter& writer) {
  const std::optional<RequestNote> note = DecodeRequestNote(event.note);
  if (!note || event.number == 0) {
    return false;
  }
  switch (note->type) {
    case RequestType::kNewOrder:
      return WriteOrderReject(event, *note, reference, writer);
    case RequestType::kCancel:
    case RequestType::kReplace:
      WriteCancelReject(event, *note, found, writer);
      break;
    case RequestType::kMassCancel:
      WriteMassCancelReport(event, *note, writer);
      break;
    case RequestType::kStatus:
    case RequestType::kMassStatus:
      return WriteStatus(event, *note, reference, writer);
  }
  return true;
}

}  // namespace
}  // namespace standard

bool IsOrderMessage(const SessionEvent& event) {
  return event.kind == SessionEventKind::POSITION_CHANGED ||
         (event.number != 0 && DecodeRequestNote(event.note).has_value());
}

bool NeedsOrderState(const SessionEvent& event) {
  const std::optional<RequestNote> note = DecodeRequestNote(event.note);
  return event.number != 0 && event.kind != SessionEventKind::COPY && note &&
         (note->type == RequestType::kCancel || note->type == RequestType::kReplace) &&
         note->target.symbol != 0 && (note->target.order_id != 0 || !note->other_id.empty()) &&
         event.DetailAs<OrderSummary>().order_id == 0;
}

bool WriteOrderMessage(const SessionEvent& event, const ReferenceData& reference,
                       MessageWriter& writer, const OrderState& found) {
  const bool is_written = event.kind == SessionEventKind::POSITION_CHANGED
                              ? standard::WriteForcedFill(event, reference, writer)
                              : standard::WriteResponse(event, reference, found, writer);
  if (is_written && writer.type() != MsgType::kBusinessMessageReject) {
    writer.Time(tag::kTransactTime, event.timestamp_ns);
  }
  return is_written;
}

}  // namespace lockstep::fix
