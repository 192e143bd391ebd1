#include "gateway/fix/standard/order_requests.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <optional>
#include <span>
#include <string_view>

#include "base/assert.h"
#include "base/strong_id.h"
#include "gateway/fix/codec/message.h"
#include "gateway/fix/codec/tags.h"
#include "gateway/fix/standard/request_note.h"
#include "gateway/fix/standard/request_reader.h"
#include "history/api/history.h"
#include "lockstep_sbe/CancelAll.h"
#include "lockstep_sbe/CancelOrder.h"
#include "lockstep_sbe/CancelOrderList.h"
#include "lockstep_sbe/NewOrder.h"
#include "lockstep_sbe/Query.h"
#include "lockstep_sbe/ReplaceOrder.h"
#include "protocol/entry.h"
#include "protocol/order_attributes.h"
#include "protocol/query_kind.h"
#include "protocol/sessions.h"

namespace lockstep::fix {
namespace standard {
namespace {

// The limits on what a response echoes. With them, only the text of a refusal can overflow a note.
constexpr std::size_t kMaxEchoedIdBytes = 64;
constexpr std::size_t kMaxEchoedSymbolBytes = 20;
constexpr std::size_t kMaxEchoedAmountBytes = 20;

std::string_view EchoedId(const Message& request, Tag id_tag) {
  return request.Text(id_tag).substr(0, kMaxEchoedIdBytes);
}

std::string_view EchoedSymbol(const Message& request) {
  return request.Text(tag::kSymbol).substr(0, kMaxEchoedSymbolBytes);
}

// A long amount is left out, because cutting it would change its value.
std::string_view EchoedAmount(const Message& request, Tag amount_tag) {
  const std::string_view text = request.Text(amount_tag);
  return text.size() <= kMaxEchoedAmountBytes ? text : std::string_view();
}

// The translation of one request.
class Translation {
 public:
  Translation(const Message& request, const RequestContext& context, OrderStep& step)
      : request_(request), context_(context), step_(step), reader_(request, context) {
    step.order_id = {};
    step.payload_size = 0;
  }

  void NewOrder() {
    BeginNote(RequestType::kNewOrder, tag::kClOrdId);
    note_.quantity = EchoedAmount(request_, tag::kOrderQty);
    note_.price = EchoedAmount(request_, tag::kPrice);
    RefuseInDropCopy();
    RefuseIfStale();
    RefuseIfOnlyCancels();
    if (context_.is_over_limit) {
      reader_.Refuse(RefusalCode::kExceedsLimit, {"TOO_MANY_ORDERS: the rate limit is reached"});
    }
    if (!reader_.ReadSymbol()) {
      return;
    }
    auto order = BeginCommand<sbe::NewOrder>();
    order.symbol(SymbolNumber()).side(reader_.ReadSide()).orderType(reader_.ReadOrderType());
    order.timeInForce(reader_.ReadTimeInForce());
    order.selfTradePrevention(reader_.ReadSelfTradePrevention());
    order.price(reader_.ReadTicks(tag::kPrice)).quantity(reader_.ReadLots(tag::kOrderQty));
    order.quoteQuantity(reader_.ReadQuoteQuantity());
    order.putClientOrderId(reader_.ReadClientId(tag::kClOrdId));
    AddAttributes(order);
    EndUnlessRefused(order);
  }

  void Cancel() {
    BeginChange(RequestType::kCancel);
    if (!reader_.ReadSymbol()) {
      return;
    }
    if (request_.Has(tag::kListId) || request_.Has(tag::kOrigClListId)) {
      CancelList();
      return;
    }
    const NamedOrder order = reader_.ReadNamedOrder(tag::kOrigClOrdId);
    auto cancel = BeginCommand<sbe::CancelOrder>();
    cancel.symbol(SymbolNumber()).orderId(order.order_id).putOrigClientOrderId(order.client_id);
    EndChange(cancel, order);
  }

  void Replace() {
    BeginChange(RequestType::kReplace);
    RefuseIfStale();
    RefuseIfOnlyCancels();
    if (!reader_.ReadSymbol()) {
      return;
    }
    const NamedOrder order = reader_.ReadNamedOrder(tag::kOrigClOrdId);
    RefuseOtherChanges();
    auto replace = BeginCommand<sbe::ReplaceOrder>();
    replace.symbol(SymbolNumber()).orderId(order.order_id).side(reader_.ReadSide());
    replace.newPrice(reader_.ReadTicks(tag::kPrice)).newQuantity(reader_.ReadLots(tag::kOrderQty));
    replace.reduceOnly(reader_.ReadReduceOnly() ? 1 : 0).putOrigClientOrderId(order.client_id);
    EndChange(replace, order);
  }

  void MassCancel() {
    BeginNote(RequestType::kMassCancel, tag::kClOrdId);
    note_.scope = request_.Char(tag::kMassCancelRequestType);
    RefuseInDropCopy();
    RefuseLongId(tag::kClOrdId);
    auto cancel = BeginCommand<sbe::CancelAll>();
    cancel.symbol(reader_.ReadScope(tag::kMassCancelRequestType)).side(reader_.ReadSide());
    EndUnlessRefused(cancel);
  }

  void OrderStatus() {
    BeginNote(RequestType::kStatus, tag::kClOrdId);
    note_.other_id = EchoedId(request_, tag::kOrdStatusReqId);
    RefuseLongId(tag::kOrdStatusReqId);
    RefuseIfOnlyCancels();
    if (!reader_.ReadSymbol()) {
      return;
    }
    const NamedOrder order = reader_.ReadNamedOrder(tag::kClOrdId);
    step_.order_id = OrderId(order.order_id);
    if (!reader_.IsRefused()) {
      QueryOrder(order);
    }
  }

  void MassStatus() {
    BeginNote(RequestType::kMassStatus, tag::kMassStatusReqId);
    RefuseLongId(tag::kMassStatusReqId);
    RefuseIfOnlyCancels();
    if (request_.Has(tag::kSide)) {
      reader_.RefuseAsUnsupported("a mass status request takes no Side (54)");
    }
    auto query = BeginCommand<sbe::Query>();
    query.kind(static_cast<std::uint8_t>(QueryKind::kOpenOrders));
    query.symbol(reader_.ReadScope(tag::kMassStatusReqType)).putOrigClientOrderId("", 0);
    EndUnlessRefused(query);
  }

  void Finish() {
    step_.symbol = reader_.symbol() != nullptr ? reader_.symbol()->id : SymbolId();
    note_.code = reader_.code();
    note_.text = reader_.refusal();
    const std::size_t room =
        step_.kind() == StepKind::SEND
            ? kMaxNoteBytes
            : std::min(kMaxCommandNoteBytes, kMaxStepDataBytes - step_.payload_size);
    step_.note_size = EncodeRequestNote(note_, std::span(step_.note_bytes).first(room));
  }

 private:
  [[nodiscard]] std::uint32_t SymbolNumber() const { return reader_.symbol()->id.value(); }

  void BeginNote(RequestType type, Tag id_tag) {
    note_.type = type;
    note_.side = request_.Char(tag::kSide);
    note_.id = EchoedId(request_, id_tag);
    note_.symbol = EchoedSymbol(request_);
  }

  template <class Codec>
  Codec BeginCommand() {
    std::memset(step_.payload_bytes.data(), 0, kMessageHeaderBytes + Codec::sbeBlockLength());
    return Encode<Codec>(step_.payload_bytes.data(), step_.payload_bytes.size());
  }

  template <class Codec>
  void EndUnlessRefused(const Codec& command) {
    step_.payload_size = reader_.IsRefused() ? 0 : kMessageHeaderBytes + command.encodedLength();
  }

  // A change is a cancel or a replace.
  void BeginChange(RequestType type) {
    note_.type = type;
    note_.id = EchoedId(request_, tag::kClOrdId);
    note_.other_id = EchoedId(request_, tag::kOrigClOrdId);
    RefuseInDropCopy();
  }

  // A client takes the order's status from an OrderCancelReject. So a refused change asks the
  // engine for that status; "rejected" would make the client forget an order that is still open.
  template <class Codec>
  void EndChange(Codec& command, const NamedOrder& order) {
    command.putClientOrderId(reader_.ReadClientId(tag::kClOrdId));
    EndUnlessRefused(command);
    if (reader_.IsRefused() && (order.order_id != 0 || !order.client_id.empty())) {
      QueryOrder(order);
    }
  }

  // The order id decides, because the client may have missed a change of the client id.
  void QueryOrder(const NamedOrder& order) {
    auto query = BeginCommand<sbe::Query>();
    query.kind(static_cast<std::uint8_t>(QueryKind::kOrder));
    query.symbol(SymbolNumber()).orderId(order.order_id);
    query.putOrigClientOrderId(order.order_id == 0 ? order.client_id : std::string_view());
    step_.payload_size = kMessageHeaderBytes + query.encodedLength();
  }

  void CancelList() {
    const std::int64_t list_id = request_.Int(tag::kListId).value_or(0);
    if (list_id <= 0 && request_.Has(tag::kListId)) {
      reader_.Refuse(RefusalCode::kUnknownOrder, {"UNKNOWN_ORDER: ListID (66) is not a list's id"});
    }
    auto cancel = BeginCommand<sbe::CancelOrderList>();
    cancel.symbol(SymbolNumber()).orderListId(static_cast<std::uint64_t>(list_id));
    cancel.putOrigListClientOrderId(reader_.ReadClientId(tag::kOrigClListId));
    EndChange(cancel, {});
  }

  void AddAttributes(sbe::NewOrder& order) {
    const bool is_limit = order.orderTypeRaw() == sbe::OrderType::LIMIT;
    const bool is_conditional = !is_limit && order.orderTypeRaw() != sbe::OrderType::MARKET;
    OrderAttributes attributes;
    attributes.stop_price = reader_.ReadTicks(tag::kStopPx);
    attributes.display_quantity = reader_.ReadLots(tag::kMaxFloor);
    attributes.reduce_only = reader_.ReadReduceOnly() ? 1 : 0;
    if (attributes.stop_price != 0 && !is_conditional) {
      reader_.RefuseAsUnsupported("StopPx (99) requires OrdType 3, 4 or J");
    }
    if (reader_.ReadPostOnly()) {
      if (is_limit) {
        order.orderType(sbe::OrderType::LIMIT_MAKER);
      } else {
        reader_.RefuseAsUnsupported("ExecInst (18) requires OrdType 2");
      }
    }
    AppendAttributes(attributes, order);
  }

  // The engine keeps an order's other attributes and cannot compare them with the request. If a
  // replace could name them, a client might believe that it had made an order post-only.
  void RefuseOtherChanges() {
    if (reader_.ReadOrderType() != sbe::OrderType::LIMIT ||
        reader_.ReadTimeInForce() != sbe::TimeInForce::GTC) {
      reader_.RefuseAsUnsupported("a replace requires OrdType 2 and TimeInForce 1");
    }
    if (request_.Has(tag::kExecInst) || request_.Has(tag::kMaxFloor) ||
        request_.Has(tag::kStopPx)) {
      reader_.RefuseAsUnsupported("a replace keeps tags 18, 99 and 111; leave them out");
    }
    if (request_.Has(tag::kPositionEffect) && !reader_.ReadReduceOnly()) {
      reader_.RefuseAsUnsupported("a replace keeps PositionEffect (77); send C or nothing");
    }
  }

  void RefuseInDropCopy() {
    if (context_.is_drop_copy) {
      reader_.Refuse(RefusalCode::kOther, {"NOT_PERMITTED: a drop copy session cannot trade"});
    }
  }

  void RefuseIfOnlyCancels() {
    if (!context_.why_only_cancels.empty()) {
      reader_.Refuse(RefusalCode::kOther, {context_.why_only_cancels});
    }
  }

  void RefuseIfStale() {
    if (context_.is_stale) {
      reader_.Refuse(RefusalCode::kStaleOrder, {"STALE_ORDER: resent too late, nothing was done"});
    }
  }

  void RefuseLongId(Tag id_tag) {
    if (request_.Text(id_tag).size() > kMaxEchoedIdBytes) {
      reader_.Refuse(RefusalCode::kOther, {"INVALID_REQUEST_ID: more than 64 characters"});
    }
  }

  const Message& request_;
  const RequestContext& context_;
  OrderStep& step_;
  RequestReader reader_;
  RequestNote note_;
};

using Translator = void (Translation::*)();

Translator TranslatorOf(MsgType type) {
  switch (type) {
    case MsgType::kNewOrderSingle:
      return &Translation::NewOrder;
    case MsgType::kOrderCancelRequest:
      return &Translation::Cancel;
    case MsgType::kOrderCancelReplaceRequest:
      return &Translation::Replace;
    case MsgType::kOrderMassCancelRequest:
      return &Translation::MassCancel;
    case MsgType::kOrderStatusRequest:
      return &Translation::OrderStatus;
    case MsgType::kOrderMassStatusRequest:
      return &Translation::MassStatus;
    default:
      return nullptr;
  }
}

OrderSummary SummaryOfEnded(const StoredOrder& order) {
  OrderSummary summary{.order_id = order.order_id.value(),
                       .price_ticks = order.price,
                       .stop_price_ticks = order.attributes.stop_price,
                       .quantity_lots = order.quantity,
                       .display_lots = order.attributes.display_quantity,
                       .cumulative_lots = order.cumulative_quantity,
                       .cumulative_quote = order.cumulative_quote,
                       .symbol = order.symbol.value(),
                       .status = static_cast<std::uint8_t>(order.status),
                       .side = static_cast<std::uint8_t>(order.side),
                       .type = static_cast<std::uint8_t>(order.type),
                       .time_in_force = static_cast<std::uint8_t>(order.time_in_force),
                       .reduce_only = order.attributes.reduce_only};
  summary.client_id_length = static_cast<std::uint8_t>(
      order.client_order_id.copy(summary.client_id, sizeof(summary.client_id)));
  return summary;
}

}  // namespace
}  // namespace standard

bool IsOrderRequest(MsgType type) { return standard::TranslatorOf(type) != nullptr; }

void TranslateRequest(const Message& request, const RequestContext& context, OrderStep& step) {
  const standard::Translator translate = standard::TranslatorOf(request.type());
  LOCKSTEP_ASSERT(translate != nullptr);
  standard::Translation translation(request, context, step);
  (translation.*translate)();
  translation.Finish();
}

void AnswerFromHistory(const StoredOrder& order, OrderStep& step) {
  const auto old_bytes = step.note_bytes;
  std::optional<RequestNote> note = DecodeRequestNote(std::span(old_bytes).first(step.note_size));
  if (!note || note->type != RequestType::kStatus || note->code != RefusalCode::kNone) {
    return;
  }
  const OrderSummary summary = standard::SummaryOfEnded(order);
  note->ended_order = {reinterpret_cast<const char*>(&summary), sizeof(summary)};
  step.payload_size = 0;
  step.note_size = EncodeRequestNote(*note, step.note_bytes);
}

// An accepted order causes no SessionEvent.
bool RefusesOrder(const SessionEvent& event, const Message& order) {
  const std::optional<RequestNote> note = DecodeRequestNote(event.note);
  return event.number != 0 && note && note->type == RequestType::kNewOrder &&
         note->id == standard::EchoedId(order, tag::kClOrdId) &&
         note->symbol == standard::EchoedSymbol(order);
}

}  // namespace lockstep::fix
