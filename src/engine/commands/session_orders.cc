#include "engine/commands/session_orders.h"

#include <algorithm>
#include <cstdint>
#include <string_view>

#include "engine/checks/order_checks.h"
#include "engine/commands/connection_guards.h"
#include "engine/commands/firm_accounts.h"
#include "engine/events/reporter.h"
#include "engine/state/order_visits.h"
#include "engine/state/session_places.h"
#include "engine/state/snapshot_io.h"
#include "lockstep_sbe/Query.h"
#include "protocol/commands.h"
#include "protocol/query_kind.h"
#include "protocol/rules.h"
#include "protocol/shape.h"
#include "protocol/trailing_record.h"

namespace lockstep {
namespace {

bool QueriesOneOrder(std::span<const std::byte> command) {
  return ReadMessageHeader(command).template_id == sbe::Query::sbeTemplateId() &&
         Decode<sbe::Query>(command).kind() == static_cast<std::uint8_t>(QueryKind::kOrder);
}

// Only a firm's drop copy can name an account in its query. 0: it names none.
std::uint64_t QueriedAccount(const TableKey& session, std::span<const std::byte> query) {
  return IsFirmDropCopy(session) ? Decode<sbe::Query>(query).header().account() : 0;
}

}  // namespace

bool SessionOrders::CanExecute(std::span<const std::byte> command) {
  static constexpr MessageShape kShapes[] = {
      ShapeOf<sbe::NewOrder>(1),  ShapeOf<sbe::CancelOrder>(2),     ShapeOf<sbe::ReplaceOrder>(1),
      ShapeOf<sbe::CancelAll>(0), ShapeOf<sbe::CancelOrderList>(2), ShapeOf<sbe::Query>(1)};
  return CheckShape(command, kShapes) == ShapeError::kNone;
}

RejectReason SessionOrders::Execute(const TableKey& session, const SessionStep& step) {
  current_.context.template_id = ReadMessageHeader(step.payload).template_id;
  const RejectReason reason = Run(session, step);
  if (reason != RejectReason::NONE &&
      (reason != RejectReason::FUNDS_MISSING || state_.rules() < kRulesOfFundedSessions)) {
    SendRejection(session, step, reason);
  }
  return reason;
}

RejectReason SessionOrders::Run(const TableKey& session, const SessionStep& step) {
  switch (current_.context.template_id) {
    case sbe::NewOrder::sbeTemplateId(): {
      if (!BindsOrders(state_, state_.sessions->sessions.Find(session)->options)) {
        return orders_.NewOrder(step.payload);
      }
      const OrderBinder binder(state_, step.payload, {.id = step.connection, .writer = 0});
      const RejectReason reason = orders_.NewOrder(step.payload);
      binder.Bind(state_);
      return reason;
    }
    case sbe::CancelOrder::sbeTemplateId():
      return orders_.CancelOrder(step.payload);
    case sbe::ReplaceOrder::sbeTemplateId(): {
      const RejectReason reason = CheckRestated(step.payload);
      return reason != RejectReason::NONE ? reason : orders_.ReplaceOrder(step.payload);
    }
    case sbe::CancelOrderList::sbeTemplateId():
      return orders_.CancelOrderList(step.payload);
    case sbe::CancelAll::sbeTemplateId(): {
      PendingCancel request{.stream = state_.sessions->sessions.Find(session)->stream,
                            .session_place = static_cast<std::uint16_t>(session[1]),
                            .note_bytes = static_cast<std::uint8_t>(step.note.size())};
      std::ranges::copy(step.note, request.note.begin());
      bool is_deferred = false;
      const RejectReason reason = orders_.CancelAll(step.payload, request, is_deferred);
      if (reason == RejectReason::NONE && !is_deferred) {
        reporter_.Send(session,
                       {.kind = SessionEventKind::CANCELED_ALL,
                        .count = static_cast<std::uint32_t>(current_.outcome.cumulative_lots),
                        .note = step.note});
      }
      return reason;
    }
    default:
      return SendStatus(session, step);
  }
}

template <class Codec>
OrderSlot SessionOrders::NamedBy(std::span<const std::byte> command) const {
  auto codec = Decode<Codec>(command);
  return FindOwnOrder(state_.orders, current_.parties, codec.orderId(),
                      codec.getOrigClientOrderIdAsStringView())
      .slot;
}

OrderSlot SessionOrders::FindOpen(std::uint32_t symbol_id, std::uint64_t order_id,
                                  std::string_view client_id) const {
  OrderParties& parties = current_.parties;
  parties.account = state_.accounts.Find(current_.context.account);
  parties.symbol = state_.symbols.Find(symbol_id);
  parties.pair = state_.orders.pairs.Find(parties.account, parties.symbol);
  return FindOwnOrder(state_.orders, parties, order_id, client_id).slot;
}

OrderSlot SessionOrders::HolderOfClientId(std::span<const std::byte> new_order) const {
  auto codec = Decode<sbe::NewOrder>(new_order);
  return state_.rules() < kRulesOfOrderStates
             ? kNoOrder
             : FindOpen(codec.symbol(), 0, codec.getClientOrderIdAsStringView());
}

RejectReason SessionOrders::CheckRestated(std::span<const std::byte> replace) const {
  if (state_.rules() < kRulesOfOrderStates || TrailingField(replace, 1).empty() ||
      TrailingField(replace, 2).empty()) {
    return RejectReason::NONE;
  }
  auto codec = Decode<sbe::ReplaceOrder>(replace);
  const OrderSlot slot =
      FindOpen(codec.symbol(), codec.orderId(), codec.getOrigClientOrderIdAsStringView());
  if (slot == 0) {
    return RejectReason::NONE;
  }
  const auto stated = TrailingRecord<RestatedOrder>(replace, 2);
  const OrderSummary order = Summarize(slot);
  const auto differs = [](std::int64_t said, std::int64_t is) { return said != 0 && said != is; };
  if (differs(stated.type, order.type)) {
    return RejectReason::INVALID_ORDER_TYPE;
  }
  if (differs(stated.self_trade_prevention, state_.orders[slot].self_trade_prevention + 1)) {
    return RejectReason::INVALID_SELF_TRADE_PREVENTION;
  }
  if (stated.may_open != 0 && order.reduce_only != 0) {
    return RejectReason::WRONG_HOLDING_SIDE;
  }
  if (differs(stated.display_lots, order.DisplayLots())) {
    return RejectReason::INVALID_DISPLAY_QUANTITY;
  }
  if (differs(stated.stop_price_ticks, order.stop_price_ticks)) {
    return RejectReason::INVALID_TRIGGER;
  }
  const std::int64_t expiry =
      order.has_expiry != 0 ? order.ExpirySecond() : RestatedOrder::kNeverExpires;
  return differs(stated.expires_s, expiry) ? RejectReason::INVALID_TIME_IN_FORCE
                                           : RejectReason::NONE;
}

void SessionOrders::SendRejection(const TableKey& session, const SessionStep& step,
                                  RejectReason reason) const {
  const std::uint16_t command = current_.context.template_id;
  const OrderSlot named =
      command == sbe::CancelOrder::sbeTemplateId()    ? NamedBy<sbe::CancelOrder>(step.payload)
      : command == sbe::ReplaceOrder::sbeTemplateId() ? NamedBy<sbe::ReplaceOrder>(step.payload)
      : command == sbe::NewOrder::sbeTemplateId()     ? HolderOfClientId(step.payload)
                                                      : kNoOrder;
  const OrderSummary summary = Summarize(named);
  reporter_.Send(session, {.kind = SessionEventKind::REJECTED,
                           .reason = static_cast<std::uint16_t>(reason),
                           .note = step.note,
                           .detail = BytesOf(summary).first(named == 0 ? 0 : sizeof(summary))});
}

void SessionOrders::ForEachPair(bool is_whole_firm, const auto& visit) const {
  const OrderTable& orders = state_.orders;
  const OrderParties& parties = current_.parties;
  const auto visit_account = [&](AccountSlot account) {
    for (const SymbolSlot symbol : state_.symbols.by_id()) {
      if (parties.symbol == 0 ? state_.migrations.IsElsewhere(state_.symbols[symbol].record.id)
                              : symbol != parties.symbol) {
        continue;
      }
      visit(orders.pairs.Find(account, symbol));
    }
  };
  if (is_whole_firm) {
    ForEachFirmAccount(state_, parties.account, visit_account);
  } else {
    visit_account(parties.account);
  }
}

RejectReason SessionOrders::CheckQuery(const TableKey& session,
                                       std::span<const std::byte> command) {
  const auto query = Decode<sbe::Query>(command);
  const bool is_one = QueriesOneOrder(command);
  if (!is_one && query.kind() != static_cast<std::uint8_t>(QueryKind::kOpenOrders)) {
    return RejectReason::UNKNOWN_COMMAND;
  }
  OrderParties& parties = current_.parties;
  parties.account = state_.accounts.Find(current_.context.account);
  if (const std::uint64_t id = QueriedAccount(session, command); id != 0 && id != session[0]) {
    parties.account = state_.accounts.Find(id);
    if (state_.customers.OwnerOf(parties.account) != session[0]) {
      return RejectReason::UNKNOWN_ACCOUNT;
    }
  }
  parties.symbol = state_.symbols.Find(query.symbol());
  parties.pair = state_.orders.pairs.Find(parties.account, parties.symbol);
  if (parties.symbol == 0 && (is_one || query.symbol() != 0)) {
    return RejectReason::UNKNOWN_SYMBOL;
  }
  return state_.migrations.IsElsewhere(query.symbol()) ? RejectReason::SYMBOL_MOVES
                                                       : RejectReason::NONE;
}

bool SessionOrders::QueriesAbsentOrder(const TableKey& session,
                                       std::span<const std::byte> command) {
  return QueriesOneOrder(command) && CheckQuery(session, command) == RejectReason::NONE &&
         NamedBy<sbe::Query>(command) == 0;
}

RejectReason SessionOrders::SendStatus(const TableKey& session, const SessionStep& step) {
  if (const RejectReason reason = CheckQuery(session, step.payload); reason != RejectReason::NONE) {
    return reason;
  }
  const bool is_one = QueriesOneOrder(step.payload);
  const OrderSlot named = is_one ? NamedBy<sbe::Query>(step.payload) : kNoOrder;
  const bool is_whole_firm = IsFirmDropCopy(session) && QueriedAccount(session, step.payload) == 0;
  std::uint32_t count = named == 0 ? 0 : 1;
  if (!is_one) {
    ForEachPair(is_whole_firm,
                [&](std::uint32_t pair) { count += state_.orders.pairs[pair].open_count; });
  }
  if (state_.Has(FairLimit::kStatusReports) && count > state_.engine_limits().fills_per_order) {
    return RejectReason::TOO_MANY_OPEN_ORDERS;
  }
  std::uint32_t sent = 0;
  const auto send = [&](OrderSlot slot) {
    OrderSummary summary = Summarize(slot);
    summary.is_last = ++sent >= count ? 1 : 0;
    const std::uint64_t account =
        state_.accounts[slot == 0 ? current_.parties.account : state_.orders[slot].account].id;
    reporter_.Send(session, {.kind = SessionEventKind::STATUS,
                             .count = count,
                             .note = step.note,
                             .detail = BytesOf(summary),
                             .sub_account = account == session[0] ? 0 : account});
  };
  if (is_one || count == 0) {
    send(named);
  } else {
    ForEachPair(is_whole_firm,
                [&](std::uint32_t pair) { ForEachOfPair(state_.orders, pair, send); });
  }
  return RejectReason::NONE;
}

OrderSummary SessionOrders::Summarize(OrderSlot slot) const {
  if (slot == 0) {
    return {};
  }
  const Order& order = state_.orders[slot];
  const Symbol& symbol = state_.symbols[order.symbol];
  const AttributeTable& table = state_.orders.attributes;
  const OrderAttributes attributes = order.is_extended ? table.Of(slot) : OrderAttributes{};
  const bool is_reducing = symbol.is_contract && perpetuals_.state().OrderAt(slot).is_reducing;
  OrderSummary summary = {.order_id = order.id,
                          .price_ticks = order.price_ticks,
                          .stop_price_ticks = attributes.stop_price,
                          .quantity_lots = order.quantity_lots + table.HiddenLots(slot),
                          .display_lots = attributes.display_quantity,
                          .leaves_lots = order.leaves_lots + table.HiddenLots(slot),
                          .cumulative_lots = order.CumulativeLots(),
                          .cumulative_quote = order.cumulative_quote,
                          .symbol = symbol.record.id,
                          .status = static_cast<std::uint8_t>(CurrentStatus(state_, order)),
                          .side = order.side,
                          .type = order.type,
                          .time_in_force = order.time_in_force,
                          .reduce_only = static_cast<std::uint8_t>(is_reducing),
                          .client_id_length = order.client_id_length};
  if (symbol.is_contract && state_.rules() >= kRulesOfOrderStates) {
    OrderAttributes reported;
    perpetuals_.state().AddAttributes(slot, reported);
    summary.SetExpiry(reported.expires_s);
  }
  std::ranges::copy(order.ClientId(), summary.client_id);
  return summary;
}

}  // namespace lockstep
