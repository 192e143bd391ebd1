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
#include "gateway/fix/standard/order_values.h"
#include "gateway/fix/standard/request_chains.h"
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
#include "protocol/reference_data.h"
#include "protocol/rules.h"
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

template <class Codec>
Codec BeginPayload(OrderStep& step) {
  std::memset(step.payload_bytes.data(), 0, kMessageHeaderBytes + Codec::sbeBlockLength());
  return Encode<Codec>(step.payload_bytes.data(), step.payload_bytes.size());
}

// The order id decides, because the client may have missed a change of the client id.
void WriteOrderQuery(std::uint32_t symbol, const NamedOrder& order, OrderStep& step) {
  auto query = BeginPayload<sbe::Query>(step);
  query.kind(static_cast<std::uint8_t>(QueryKind::kOrder)).symbol(symbol).orderId(order.order_id);
  query.putOrigClientOrderId(order.order_id == 0 ? order.client_id : std::string_view());
  step.payload_size = kMessageHeaderBytes + query.encodedLength();
}

// Leaves out the record's trailing zeros, which makes room for the note.
void AppendRestated(const RestatedOrder& restated, OrderStep& step) {
  const std::string_view bytes(reinterpret_cast<const char*>(&restated), sizeof(restated));
  if (const std::size_t size = bytes.find_last_not_of('\0') + 1; size != 0) {
    step.payload_bytes[step.payload_size] = static_cast<std::byte>(size);
    std::memcpy(&step.payload_bytes[step.payload_size + 1], &restated, size);
    step.payload_size += 1 + size;
  }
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
    auto order = BeginPayload<sbe::NewOrder>(step_);
    order.symbol(SymbolNumber()).side(reader_.ReadSide()).orderType(reader_.ReadOrderType());
    order.timeInForce(reader_.ReadTimeInForce());
    order.selfTradePrevention(reader_.ReadSelfTradePrevention());
    order.price(reader_.ReadTicks(tag::kPrice)).quantity(reader_.ReadLots(tag::kOrderQty));
    order.quoteQuantity(reader_.ReadQuoteQuantity());
    const std::string_view client_id = reader_.ReadClientId(tag::kClOrdId);
    order.putClientOrderId(client_id);
    AddAttributes(order);
    EndOrQuery(order, {.client_id = client_id});
  }

  void Cancel() {
    BeginChange(RequestType::kCancel);
    if (!ReadTarget(tag::kOrigClOrdId)) {
      return;
    }
    if (request_.Has(tag::kListId) || request_.Has(tag::kOrigClListId)) {
      CancelList();
      return;
    }
    const NamedOrder order = reader_.ReadNamedOrder(tag::kOrigClOrdId);
    auto cancel = BeginPayload<sbe::CancelOrder>(step_);
    cancel.symbol(SymbolNumber()).orderId(order.order_id).putOrigClientOrderId(order.client_id);
    EndChange(cancel, order);
  }

  void Replace() {
    BeginChange(RequestType::kReplace);
    RefuseIfStale();
    RefuseIfOnlyCancels();
    if (!ReadTarget(tag::kOrigClOrdId)) {
      return;
    }
    const NamedOrder order = reader_.ReadNamedOrder(tag::kOrigClOrdId);
    const RestatedOrder restated = ReadRestated();
    auto replace = BeginPayload<sbe::ReplaceOrder>(step_);
    replace.symbol(SymbolNumber()).orderId(order.order_id).side(reader_.ReadSide());
    replace.newPrice(reader_.ReadTicks(tag::kPrice)).newQuantity(reader_.ReadLots(tag::kOrderQty));
    replace.reduceOnly(reader_.ReadReduceOnly() ? 1 : 0).putOrigClientOrderId(order.client_id);
    EndChange(replace, order);
    if (!reader_.IsRefused() && restated != RestatedOrder()) {
      AppendRestated(restated, step_);
    }
  }

  void MassCancel() {
    BeginNote(RequestType::kMassCancel, tag::kClOrdId);
    note_.scope = request_.Char(tag::kMassCancelRequestType);
    RefuseInDropCopy();
    RefuseLongId(tag::kClOrdId);
    auto cancel = BeginPayload<sbe::CancelAll>(step_);
    cancel.symbol(reader_.ReadScope(tag::kMassCancelRequestType)).side(reader_.ReadSide());
    EndUnlessRefused(cancel);
  }

  void OrderStatus() {
    BeginNote(RequestType::kStatus, tag::kClOrdId);
    note_.other_id = EchoedId(request_, tag::kOrdStatusReqId);
    RefuseLongId(tag::kOrdStatusReqId);
    RefuseIfOnlyCancels();
    if (!ReadTarget(tag::kClOrdId)) {
      return;
    }
    const NamedOrder order = reader_.ReadNamedOrder(tag::kClOrdId);
    note_.target.order_id = order.order_id;
    step_.order_id = OrderId(order.order_id);
    if (!reader_.IsRefused()) {
      WriteOrderQuery(SymbolNumber(), order, step_);
    }
  }

  void MassStatus() {
    BeginNote(RequestType::kMassStatus, tag::kMassStatusReqId);
    RefuseLongId(tag::kMassStatusReqId);
    RefuseIfOnlyCancels();
    if (request_.Has(tag::kSide)) {
      reader_.RefuseAsUnsupported("a mass status request takes no Side (54)");
    }
    auto query = BeginPayload<sbe::Query>(step_);
    query.kind(static_cast<std::uint8_t>(QueryKind::kOpenOrders));
    query.symbol(reader_.ReadScope(tag::kMassStatusReqType)).putOrigClientOrderId("", 0);
    EndUnlessRefused(query);
  }

  void Finish() {
    step_.symbol = reader_.symbol() != nullptr ? reader_.symbol()->id : SymbolId();
    step_.is_refused = reader_.IsRefused();
    note_.code = reader_.code();
    note_.text = reader_.refusal();
    const std::size_t room =
        step_.kind() == StepKind::SEND
            ? kMaxNoteBytes
            : std::min(kMaxCommandNoteBytes, kMaxStepDataBytes - step_.payload_size);
    step_.note_size = EncodeRequestNote(note_, std::span(step_.note_bytes).first(room));
    if (context_.chains != nullptr &&
        (note_.type == RequestType::kCancel || note_.type == RequestType::kReplace)) {
      const RequestTarget& target = note_.target;
      context_.chains->Add(target.symbol, note_.id,
                           target.first_id.empty() ? note_.other_id : target.first_id);
    }
  }

 private:
  [[nodiscard]] std::uint32_t SymbolNumber() const { return reader_.symbol()->id.value(); }

  void BeginNote(RequestType type, Tag id_tag) {
    note_.type = type;
    note_.side = request_.Char(tag::kSide);
    note_.id = EchoedId(request_, id_tag);
    note_.symbol = EchoedSymbol(request_);
  }

  // Like RequestReader::ReadSymbol, for a request about an existing order.
  bool ReadTarget(Tag client_id_tag) {
    const bool is_here = reader_.ReadSymbol();
    const SymbolInfo* const symbol =
        is_here ? reader_.symbol() : context_.reference.FindSymbol(request_.Text(tag::kSymbol));
    RequestTarget& target = note_.target;
    target.symbol = symbol != nullptr ? symbol->id.value() : 0;
    target.may_be_elsewhere = reader_.may_be_elsewhere();
    if (context_.chains != nullptr) {
      target.first_id = context_.chains->FirstIdOf(target.symbol, request_.Text(client_id_tag));
    }
    return is_here;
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

  template <class Codec>
  void EndChange(Codec& command, const NamedOrder& order) {
    note_.target.order_id = order.order_id;
    command.putClientOrderId(reader_.ReadClientId(tag::kClOrdId));
    EndOrQuery(command, order);
  }

  // A client takes the order's status from a refusal too. So a refused request asks the engine for
  // that status; "rejected" would make the client forget an order that is still open.
  template <class Codec>
  void EndOrQuery(const Codec& command, const NamedOrder& order) {
    EndUnlessRefused(command);
    if (reader_.IsRefused() && (order.order_id != 0 || !order.client_id.empty())) {
      WriteOrderQuery(SymbolNumber(), order, step_);
    }
  }

  void CancelList() {
    const std::int64_t list_id = request_.Int(tag::kListId).value_or(0);
    if (list_id <= 0 && request_.Has(tag::kListId)) {
      reader_.Refuse(RefusalCode::kUnknownOrder, {"UNKNOWN_ORDER: ListID (66) is not a list's id"});
    }
    auto cancel = BeginPayload<sbe::CancelOrderList>(step_);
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
    attributes.expires_s = reader_.ReadExpirySecond();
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

  // A replace changes only the price and the quantity. The engine compares all else that it names
  // with the order, or a client might believe that it had made an order post-only.
  RestatedOrder ReadRestated() {
    RestatedOrder restated{.display_lots = reader_.ReadLots(tag::kMaxFloor),
                           .stop_price_ticks = reader_.ReadTicks(tag::kStopPx),
                           .expires_s = reader_.ReadExpirySecond()};
    const sbe::OrderType::Value type = reader_.ReadOrderType();
    const bool is_post_only = reader_.ReadPostOnly();
    if (type == sbe::OrderType::MARKET || reader_.ReadTimeInForce() != sbe::TimeInForce::GTC) {
      reader_.RefuseAsUnsupported("a replace cannot make an order market, IOC or FOK");
    } else if (is_post_only && type != sbe::OrderType::LIMIT) {
      reader_.RefuseAsUnsupported("ExecInst (18) requires OrdType 2");
    } else if (is_post_only || type != sbe::OrderType::LIMIT) {
      restated.type = static_cast<std::uint8_t>(is_post_only ? sbe::OrderType::LIMIT_MAKER : type);
    }
    if (request_.Has(tag::kSelfTradePreventionMode)) {
      restated.self_trade_prevention =
          static_cast<std::uint8_t>(reader_.ReadSelfTradePrevention() + 1);
    }
    restated.may_open = request_.Char(tag::kPositionEffect) == kOpenPosition ? 1 : 0;
    if (context_.reference.rules() < kRulesOfOrderStates) {
      if (restated != RestatedOrder()) {
        reader_.RefuseAsUnsupported("before rules 9, a replace cannot restate attributes");
      }
    } else if (reader_.symbol()->perpetual &&
               request_.Char(tag::kTimeInForce) == tif::kGoodTillCancel) {
      restated.expires_s = RestatedOrder::kNeverExpires;
    }
    return restated;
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
  summary.SetExpiry(order.attributes.expires_s);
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
  note->target = {};
  note->id = {};  // the summary has the current one
  step.payload_size = 0;
  step.note_size = EncodeRequestNote(*note, step.note_bytes);
}

void AskByOrderId(OrderId order_id, OrderStep& step) {
  step.order_id = order_id;
  auto query = Decode<sbe::Query>(step.payload());
  query.orderId(order_id.value()).putOrigClientOrderId("", 0);
  step.payload_size = kMessageHeaderBytes + query.encodedLength();
}

// An accepted order causes no SessionEvent.
bool RefusesOrder(const SessionEvent& event, const Message& order) {
  const std::optional<RequestNote> note = DecodeRequestNote(event.note);
  if (event.number == 0 || !note || note->id != standard::EchoedId(order, tag::kClOrdId)) {
    return false;
  }
  if (order.type() == MsgType::kOrderCancelReplaceRequest) {
    return note->type == RequestType::kReplace &&
           note->other_id == standard::EchoedId(order, tag::kOrigClOrdId);
  }
  return note->type == RequestType::kNewOrder && note->symbol == standard::EchoedSymbol(order);
}

}  // namespace lockstep::fix
