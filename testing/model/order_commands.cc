// docs/reference/matching.md §6, and NewOrder.
#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <span>
#include <utility>
#include <vector>

#include "base/limits.h"
#include "protocol/commands.h"
#include "protocol/contracts.h"
#include "protocol/entry.h"
#include "protocol/order_attributes.h"
#include "protocol/trailing_record.h"
#include "testing/model/arithmetic.h"
#include "testing/model/contracts.h"
#include "testing/model/event_writer.h"
#include "testing/model/model_engine.h"
#include "testing/model/state.h"

namespace lockstep::model {

using enum sbe::RejectReason::Value;

namespace {

constexpr Reason kPass = sbe::RejectReason::NONE;

template <class Codec>
OrderRequest ReadRequest(const Codec& codec) {
  OrderRequest request;
  request.symbol = codec.symbol();
  request.side = static_cast<Side>(codec.sideRaw());
  request.type = static_cast<OrderType>(codec.orderTypeRaw());
  request.time_in_force = static_cast<TimeInForce>(codec.timeInForceRaw());
  request.stp = static_cast<StpMode>(codec.selfTradePreventionRaw());
  request.price = codec.price();
  request.quantity = codec.quantity();
  request.quote_quantity = codec.quoteQuantity();
  return request;
}

}  // namespace

bool ModelEngine::IsClosingOrder(std::span<const std::byte> command) {
  if (context_.template_id != sbe::NewOrder::SBE_TEMPLATE_ID ||
      !futures_.contracts.contains(context_.symbol) ||
      !futures_.wallets.contains(context_.account)) {
    return false;
  }
  auto codec = Decode<sbe::NewOrder>(command);
  OrderRequest request = ReadRequest(codec);
  ReadAttributes(AttributesOf(command, 1), request);
  return Contracts(*this).IsClosing(request, context_.account);
}

void ModelEngine::NewOrder(std::span<const std::byte> command) {
  auto codec = Decode<sbe::NewOrder>(command);
  OrderRequest request = ReadRequest(codec);
  request.client_order_id = codec.getClientOrderIdAsString();
  ReadAttributes(AttributesOf(command, 1), request);
  if (futures_.contracts.contains(request.symbol)) {
    const Reason reason = CheckAccountAndSymbol(false);
    return reason == kPass || reason == MARKET_CLOSED ||
                   (IsRestricted(context_.account) &&
                    Contracts(*this).IsClosing(request, context_.account))
               ? Contracts(*this).NewOrder(*FindSymbol(request.symbol), request)
               : Reject(reason);
  }
  if (const Reason reason = CheckSteps1To21(request); reason != kPass) {
    return Reject(reason);
  }
  Symbol& symbol = *FindSymbol(request.symbol);
  if (IsCancelledInWait(request.side)) {
    return Reject(INSUFFICIENT_BALANCE);
  }
  if (const Reason reason = CheckStep22(symbol, request, 0); reason != kPass) {
    return Reject(reason);
  }
  if (const Reason reason = CheckSteps23To26(symbol, request); reason != kPass) {
    return reason == INSUFFICIENT_BALANCE && context_.may_transfer && rules_ >= 2
               ? ReportMissingFunds(symbol, request)
               : Reject(reason);
  }
  PlaceOrder(symbol, request);
  AfterTrades(symbol);
}

ModelEngine::Named ModelEngine::LookUp(Symbol& symbol, std::uint64_t order_id,
                                       const std::string& client_order_id,
                                       std::uint32_t only_in_status) {
  const auto by_id = symbol.orders.find(order_id);
  const Order* first = by_id != symbol.orders.end() && by_id->second.account == context_.account
                           ? &by_id->second
                           : nullptr;
  const Order* second = FindByClientId(symbol, context_.account, client_order_id);
  if (first == nullptr && second == nullptr) {
    return {nullptr, UNKNOWN_ORDER};
  }
  if (order_id != 0 && !client_order_id.empty() && first != second) {
    return {nullptr, ORDER_ID_MISMATCH};
  }
  Order& order = symbol.orders.at((first != nullptr ? first : second)->id);
  if (rules_ >= 8 && (only_in_status == 1 || only_in_status == 2) &&
      order.OpenStatus() != only_in_status) {
    return {nullptr, CANCEL_RESTRICTED};
  }
  return {&order, kPass};
}

Reason ModelEngine::CheckAccountAndSymbol(bool allow_disabled) {
  const auto account = accounts_.find(context_.account);
  if (account == accounts_.end()) {
    return UNKNOWN_ACCOUNT;
  }
  if (!allow_disabled && account->second.status != sbe::AccountStatus::ACTIVE) {
    return ACCOUNT_DISABLED;
  }
  const Symbol* symbol = FindSymbol(context_.symbol);
  if (symbol == nullptr) {
    return UNKNOWN_SYMBOL;
  }
  const bool is_open =
      allow_disabled ? AcceptsCancels(*symbol) : symbol->status != sbe::TradingStatus::CLOSED;
  return is_open ? kPass : MARKET_CLOSED;
}

void ModelEngine::CancelResting(Symbol& symbol, std::uint64_t order_id, EndReason reason,
                                const std::string& request_client_order_id) {
  Order order = symbol.orders.at(order_id);
  if (OrderList* list = ListOf(symbol, order); list != nullptr) {
    const std::uint64_t list_id = list->id;
    SetListLock(symbol, *list, 0);
    EndOpen(symbol, order_id, sbe::ExecType::CANCELED, sbe::OrderStatus::CANCELED, reason,
            request_client_order_id);
    EndList(symbol, list_id, sbe::ExecType::CANCELED, sbe::OrderStatus::CANCELED, reason);
    order.status = sbe::OrderStatus::CANCELED;
    return RecordOutcome(order);
  }
  RecordOutcome(EndResting(symbol, order_id, sbe::ExecType::CANCELED, sbe::OrderStatus::CANCELED,
                           reason, request_client_order_id));
}

Order ModelEngine::EndResting(Symbol& symbol, std::uint64_t order_id, ExecType exec_type,
                              OrderStatus status, EndReason reason,
                              const std::string& request_client_order_id) {
  Order order = symbol.orders.at(order_id);
  const std::int64_t shown_before = order.shown;
  const bool is_in_book = order.stage == Stage::kBook;
  RemoveFromBook(symbol, order);
  ReportEnd(symbol, order, exec_type, status, reason, request_client_order_id);
  if (is_in_book) {
    Book(symbol, {sbe::BookAction::REMOVE, order.id, order.side, order.price, 0, order.price,
                  shown_before});
  }
  return order;
}

void ModelEngine::CancelOrder(std::span<const std::byte> command) {
  auto codec = Decode<sbe::CancelOrder>(command);
  const std::string named_client_id = codec.getOrigClientOrderIdAsString();
  const std::string cancel_client_id = codec.getClientOrderIdAsString();
  if (const Reason reason = CheckAccountAndSymbol(true); reason != kPass) {
    return Reject(reason);
  }
  if (!IsClientOrderId(cancel_client_id)) {
    return Reject(INVALID_CLIENT_ORDER_ID);
  }
  Symbol& symbol = *FindSymbol(codec.symbol());
  const Named named = LookUp(symbol, codec.orderId(), named_client_id, codec.reserved());
  if (named.order == nullptr) {
    return Reject(named.reason);
  }
  CancelResting(symbol, named.order->id, sbe::EndReason::CANCEL, cancel_client_id);
}

void ModelEngine::CancelAll(std::span<const std::byte> command) {
  const auto codec = Decode<sbe::CancelAll>(command);
  std::vector<Symbol*> chosen;
  if (codec.symbol() != 0) {
    if (const Reason reason = CheckAccountAndSymbol(true); reason != kPass) {
      return Reject(reason);
    }
    chosen.push_back(FindSymbol(codec.symbol()));
  } else {
    if (!accounts_.contains(context_.account)) {
      return Reject(UNKNOWN_ACCOUNT);
    }
    for (auto& [id, symbol] : symbols_) {
      if (AcceptsCancels(symbol)) {
        chosen.push_back(&symbol);
      }
    }
  }
  const EndReason reason = static_cast<EndReason>(codec.reasonRaw()) == sbe::EndReason::DISCONNECT
                               ? sbe::EndReason::DISCONNECT
                               : sbe::EndReason::CANCEL_ALL;
  const Side side = rules_ >= 5 ? static_cast<Side>(codec.sideRaw()) : sbe::Side::NONE;
  if (side > sbe::Side::SELL) {
    return Reject(INVALID_SIDE);
  }
  const std::uint16_t group = futures_.contracts.contains(codec.symbol()) ? codec.reserved16() : 0;
  if (group > 2) {
    return Reject(INVALID_ORDER_TYPE);
  }
  CancelWaiting(context_.account, codec.symbol(), side);
  const std::int64_t count =
      CancelOrdersOf(context_.account, chosen, side, reason, static_cast<OrderGroup>(group));
  events_.CancelAllReport(ResponseAddress(), static_cast<std::uint64_t>(count));
  outcome_ = {};
  outcome_.cumulative_quantity = count;
}

std::int64_t ModelEngine::CancelOrdersOf(std::uint64_t account, const std::vector<Symbol*>& symbols,
                                         Side side, EndReason reason, OrderGroup group) {
  std::int64_t count = 0;
  for (Symbol* symbol : symbols) {
    std::vector<std::uint64_t> mine;
    for (const auto& [id, order] : symbol->orders) {
      if (order.account == account && (side == sbe::Side::NONE || order.side == side) &&
          group != (order.HasTrigger() ? OrderGroup::kInBook : OrderGroup::kWithTrigger)) {
        mine.push_back(id);
      }
    }
    for (const std::uint64_t id : mine) {
      if (symbol->orders.contains(id)) {  // not already cancelled with its order list
        const std::size_t before = symbol->orders.size();
        CancelResting(*symbol, id, reason, {});
        count += static_cast<std::int64_t>(before - symbol->orders.size());
      }
    }
  }
  return count;
}

void ModelEngine::CancelAllAfter(std::span<const std::byte> command) {
  if (!accounts_.contains(context_.account)) {
    return Reject(UNKNOWN_ACCOUNT);
  }
  const auto codec = Decode<sbe::CancelAllAfter>(command);
  const std::uint32_t contract = rules_ >= 8 ? codec.symbol() : 0;
  if (contract != 0 && !futures_.contracts.contains(contract)) {
    return Reject(UNKNOWN_SYMBOL);
  }
  const std::pair key(context_.account,
                      legacy_countdowns_.contains(context_.account) ? 0 : contract);
  if (contract == 0 || codec.countdownMs() == 0) {
    legacy_countdowns_.erase(context_.account);
  }
  if (key.second != 0) {
    if (!account_symbols_.contains(key) && account_symbols_.size() >= limits_.max_account_symbols) {
      return Reject(EXCHANGE_FULL);
    }
    account_symbols_.insert(key);
  }
  countdowns_.erase(key);
  if (codec.countdownMs() != 0) {
    countdowns_[key] = now_ns_ + std::int64_t{codec.countdownMs()} * 1'000'000;
  }
  events_.CancelAllReport(ResponseAddress(), 0);
}

void ModelEngine::EndCountdowns() {
  std::int64_t cancelled = 0;
  while (!countdowns_.empty() && cancelled < 1'000) {
    const auto first = std::ranges::min_element(
        countdowns_, {}, [](const auto& countdown) { return countdown.second; });
    if (first->second > now_ns_) {
      return;
    }
    const auto [account, contract] = first->first;
    countdowns_.erase(first);
    legacy_countdowns_.erase(account);
    cancelled += 1 + CancelOnDisconnect(account, contract);
  }
}

std::int64_t ModelEngine::CancelOnDisconnect(std::uint64_t account, std::uint32_t contract) {
  CancelWaiting(account, contract, sbe::Side::NONE);
  std::vector<Symbol*> open;
  for (auto& [id, symbol] : symbols_) {
    if (AcceptsCancels(symbol) && (contract == 0 || contract == id)) {
      open.push_back(&symbol);
    }
  }
  return CancelOrdersOf(account, open, sbe::Side::NONE, sbe::EndReason::DISCONNECT);
}

Reason ModelEngine::CheckSmallerQuantity(const Symbol& symbol, std::int64_t price,
                                         std::int64_t quantity) {
  const Filters& filters = symbol.filters;
  if (filters.min_quantity != 0 && quantity < filters.min_quantity) {
    return QUANTITY_TOO_SMALL;
  }
  if (filters.lot_multiple != 0 && quantity % filters.lot_multiple != 0) {
    return QUANTITY_NOT_ON_LOT;
  }
  return filters.min_notional != 0 && symbol.notional.Floor(price, quantity) < filters.min_notional
             ? NOTIONAL_TOO_SMALL
             : kPass;
}

void ModelEngine::AmendOrder(std::span<const std::byte> command) {
  auto codec = Decode<sbe::AmendOrder>(command);
  const std::string named_client_id = codec.getOrigClientOrderIdAsString();
  const std::string new_client_id = codec.getClientOrderIdAsString();
  const std::int64_t new_quantity = codec.newQuantity();
  if (const Reason reason = CheckAccountAndSymbol(false); reason != kPass) {
    return Reject(reason);
  }
  Symbol& symbol = *FindSymbol(codec.symbol());
  if (!symbol.IsOpenForOrders()) {
    return Reject(MARKET_CLOSED);
  }
  if (!IsClientOrderId(new_client_id)) {
    return Reject(INVALID_CLIENT_ORDER_ID);
  }
  const Named named = LookUp(symbol, codec.orderId(), named_client_id);
  if (named.order == nullptr) {
    return Reject(named.reason);
  }
  Shrink(symbol, *named.order, new_quantity, new_client_id);
}

void ModelEngine::Shrink(Symbol& symbol, Order& order, std::int64_t new_quantity,
                         const std::string& new_client_id) {
  if (new_quantity <= 0) {
    return Reject(INVALID_QUANTITY, order.id);
  }
  const OrderList* list = ListOf(symbol, order);
  if (new_quantity >= order.quantity || new_quantity <= order.quantity - order.leaves ||
      (order.stage == Stage::kPending && list != nullptr && list->pays)) {
    return Reject(AMEND_NOT_A_REDUCTION, order.id);
  }
  if (const Reason reason = CheckSmallerQuantity(symbol, order.price, new_quantity);
      reason != kPass) {
    return Reject(reason, order.id);
  }
  const Order* holder = FindByClientId(symbol, context_.account, new_client_id);
  if (holder != nullptr && holder != &order) {
    return Reject(DUPLICATE_CLIENT_ORDER_ID, order.id);
  }

  const std::int64_t difference = order.quantity - new_quantity;
  if (const Wide reserve = MissingReserve(symbol, order, difference);
      reserve != 0 && context_.may_transfer) {
    const Order& leg = symbol.orders.at(list->End() - 1);
    if (reserve > FreeFor(symbol, leg)) {
      return ReportShortfall(symbol, leg.side, reserve - FreeFor(symbol, leg), order.id);
    }
  }
  if (!order.has_lock) {
    AmendLegs(symbol, order, difference, new_client_id);
  } else {
    Release(symbol, order, difference);
    order.quantity -= difference;
    order.leaves -= difference;
    LockReserve(symbol, order);
    ReportAmended(symbol, order, difference, new_client_id);
  }
  RecordOutcome(order);
}

void ModelEngine::ReportAmended(Symbol& symbol, Order& order, std::int64_t difference,
                                const std::string& new_client_id) {
  order.status = order.OpenStatus();
  ReportDetails details;
  details.exec_type = sbe::ExecType::REPLACED;
  details.status = order.status;
  details.end_reason = sbe::EndReason::AMEND;
  details.last_quantity = rules_ >= 5 ? difference : 0;
  details.leaves = order.leaves;
  if (!new_client_id.empty() && new_client_id != order.client_order_id) {
    details.request_client_order_id = order.client_order_id;
    order.client_order_id = new_client_id;
    if (OrderList* list = ListOf(symbol, order); list != nullptr) {
      list->order_ids[order.id - list->first_order] = new_client_id;
    }
  }
  Report(symbol, order, details);
  const std::int64_t shown_before = order.shown;
  order.shown = std::min(order.shown, order.leaves);
  if (order.stage == Stage::kBook && order.shown != shown_before) {
    Book(symbol, {sbe::BookAction::REDUCE, order.id, order.side, order.price, order.shown,
                  order.price, shown_before});
  }
}

void ModelEngine::ReplaceOrder(std::span<const std::byte> command) {
  auto codec = Decode<sbe::ReplaceOrder>(command);
  const std::string named_client_id = codec.getOrigClientOrderIdAsString();
  if (const Reason reason = CheckAccountAndSymbol(false); reason != kPass) {
    return Reject(reason);
  }
  Symbol& symbol = *FindSymbol(codec.symbol());
  if (!symbol.IsOpenForOrders()) {
    return Reject(MARKET_CLOSED);
  }
  const std::string new_client_id(rules_ >= 8 ? TrailingField(command, 1) : "");
  if (!IsClientOrderId(new_client_id)) {
    return Reject(INVALID_CLIENT_ORDER_ID);
  }
  const Named named = LookUp(symbol, codec.orderId(), named_client_id);
  if (named.order == nullptr) {
    return Reject(named.reason);
  }
  const Order before = *named.order;
  if (!new_client_id.empty()) {
    if (codec.sideRaw() != 0 && codec.sideRaw() != before.side) {
      return Reject(INVALID_SIDE, before.id);
    }
    if (codec.reduceOnly() != 0 && !(symbol.is_contract && before.IsReducing())) {
      return Reject(WRONG_HOLDING_SIDE, before.id);
    }
    const Order* holder = FindByClientId(symbol, context_.account, new_client_id);
    if (holder != nullptr && holder != named.order) {
      return Reject(DUPLICATE_CLIENT_ORDER_ID, before.id);
    }
    if ((codec.newPrice() == 0 ? codec.peg() == 0 : codec.newPrice() == before.price) &&
        codec.newQuantity() != 0 && codec.newQuantity() < before.quantity) {
      return Shrink(symbol, *named.order, codec.newQuantity(), new_client_id);
    }
  }
  if (before.stage != Stage::kBook || before.list != 0) {
    return Reject(INVALID_ORDER_TYPE, before.id);
  }
  if (codec.newPrice() < 0) {
    return Reject(INVALID_PRICE, before.id);
  }
  if (codec.newQuantity() < 0) {
    return Reject(INVALID_QUANTITY, before.id);
  }
  const bool is_new_contract = symbol.is_contract && rules_ >= 8;
  if (is_new_contract && codec.sideRaw() != 0 && codec.sideRaw() != before.side) {
    return Reject(INVALID_SIDE, before.id);
  }
  if (is_new_contract && codec.reduceOnly() != 0 && !before.IsReducing()) {
    return Reject(WRONG_HOLDING_SIDE, before.id);
  }
  Order after = before;
  after.rounds_once = RoundsOnce(symbol);
  after.price = codec.newPrice() != 0 ? codec.newPrice() : before.price;
  after.peg = symbol.is_contract ? 0 : before.peg;
  if (rules_ >= 8 && codec.newPrice() == 0 && codec.peg() != 0) {
    if (!symbol.is_contract || !IsLevel(codec.peg())) {
      return Reject(INVALID_PEG, before.id);
    }
    after.peg = codec.peg();
    after.price = PriceOfPeg(symbol, after);
    if (after.price == 0) {
      return Reject(NOTHING_TO_PEG_TO, before.id);
    }
  }
  if (codec.newQuantity() > limits::kMaxAmount) {
    return Reject(INVALID_QUANTITY, before.id);
  }
  after.quantity = codec.newQuantity() != 0 ? codec.newQuantity() : before.quantity;
  const bool new_price = after.price != before.price;
  const bool new_quantity = after.quantity != before.quantity;
  if (!new_price && !new_quantity) {
    return Reject(NOTHING_TO_CHANGE, before.id);
  }
  const bool may_cancel = is_new_contract && new_client_id.empty();
  const std::int64_t used = before.quantity - before.leaves;
  if (after.quantity <= used) {
    return may_cancel ? CancelResting(symbol, before.id, sbe::EndReason::CANCEL_REPLACE, {})
                      : Reject(INVALID_QUANTITY, before.id);
  }
  after.leaves = after.quantity - used;
  Reason reason = new_price ? CheckPriceFilters(symbol, after.price) : kPass;
  if (reason == kPass && new_quantity) {
    reason = CheckQuantityFilters(symbol, after.quantity);
  }
  if (reason == kPass) {
    reason = CheckNotional(symbol, after);
  }
  if (reason == kPass && new_price && !symbol.is_contract) {
    reason = CheckBand(symbol, after.IsBuy(), after.price, symbol.last_trade_price);
  }
  if (reason != kPass) {
    return Reject(reason, before.id);
  }
  bool crosses = symbol.Crosses(after.IsBuy(), after.price);
  if (crosses && after.type == sbe::OrderType::LIMIT_MAKER) {
    return may_cancel && Contracts(*this).CheckD(symbol, after) == kPass
               ? CancelResting(symbol, before.id, sbe::EndReason::CANCEL_REPLACE, {})
               : Reject(WOULD_TAKE_LIQUIDITY, before.id);
  }
  if (crosses && symbol.status == sbe::TradingStatus::POST_ONLY) {
    return Reject(POST_ONLY_MARKET, before.id);
  }
  if (after.IsBuy() && after.quantity > before.quantity) {
    Wide buy_lots = after.quantity - before.quantity;
    for (const auto& [id, order] : symbol.orders) {
      buy_lots += order.account == context_.account && order.IsBuy() ? order.leaves : 0;
    }
    if (const Reason too_large = CheckPosition(symbol, buy_lots); too_large != kPass) {
      return Reject(too_large, before.id);
    }
  }
  crosses = crosses && !symbol.IsCollecting();
  const Wide old_lock = LockFor(symbol, before, before.leaves);
  const Wide new_lock = LockFor(symbol, after, after.leaves);
  if (new_lock > LockedIn(symbol, before).free + old_lock) {
    const Wide missing = new_lock - old_lock - LockedIn(symbol, before).free;
    if (!context_.may_transfer || rules_ < 9 || missing > limits::kMaxAmount) {
      return Reject(INSUFFICIENT_BALANCE, before.id);
    }
    events_.FundsMissing(AddressOf(context_.account, 0),
                         before.IsBuy() ? symbol.quote_asset : symbol.base_asset,
                         static_cast<std::int64_t>(missing));
    sessions_.last_shortfall_ns = now_ns_;
    return Reject(FUNDS_MISSING, before.id);
  }
  if ((new_price || after.leaves > before.leaves) && IsLevelFull(symbol, after, before.id)) {
    return Reject(QUANTITY_TOO_LARGE, before.id);
  }
  if (rules_ >= 8 && after.display != 0 && after.quantity > before.quantity &&
      after.quantity > Wide{after.display} * 100) {
    return Reject(TOO_MANY_PARTS, before.id);
  }
  reason = symbol.is_contract ? Contracts(*this).CheckReplacement(symbol, before, after) : kPass;
  if (reason != kPass) {
    return Reject(reason, before.id);
  }

  RemoveFromBook(symbol, before);
  Release(symbol, before, before.leaves);
  Lock(symbol, after);
  after.status = after.OpenStatus();
  ReportDetails details;
  details.exec_type = sbe::ExecType::REPLACED;
  details.status = after.status;
  details.leaves = after.leaves;
  if (!new_client_id.empty() && new_client_id != before.client_order_id) {
    details.request_client_order_id = before.client_order_id;
    after.client_order_id = new_client_id;
  }
  Report(symbol, after, details);
  if (crosses || after.display != 0 || symbol.is_contract) {
    Book(symbol, {sbe::BookAction::REMOVE, before.id, before.side, before.price, 0, before.price,
                  before.shown});
    MatchAndRest(symbol, after);
    if (symbol.is_contract) {
      Contracts(*this).AfterMatches(symbol, after.account);
    }
  } else {
    after.shown = after.leaves;
    symbol.orders[after.id] = after;
    JoinQueue(symbol.Book(after.IsBuy())[after.price], after.id);
    Book(symbol, {sbe::BookAction::MOVE, after.id, after.side, after.price, after.leaves,
                  before.price, before.shown});
  }
  RecordOutcome(after);
  if (crosses) {
    AfterTrades(symbol);
  }
}

void ModelEngine::CancelReplace(std::span<const std::byte> command) {
  auto codec = Decode<sbe::CancelReplace>(command);
  OrderRequest request = ReadRequest(codec);
  const std::string named_client_id = codec.getCancelClientOrderIdAsString();
  request.client_order_id = codec.getClientOrderIdAsString();
  ReadAttributes(AttributesOf(command, 2), request);
  const bool allow_failure = static_cast<sbe::CancelReplaceMode::Value>(codec.modeRaw()) ==
                             sbe::CancelReplaceMode::ALLOW_FAILURE;
  // (a)
  if (const Reason reason = CheckSteps1To21(request); reason != kPass) {
    return Reject(reason);
  }
  Symbol& symbol = *FindSymbol(request.symbol);
  const Named named = LookUp(symbol, codec.cancelOrderId(), named_client_id, codec.reserved8());
  if (named.order != nullptr) {
    const Reason reason = CheckStep22(symbol, request, named.order->id);
    if (reason != kPass) {
      return Reject(reason);
    }
  }
  const bool is_cancelled = IsCancelledInWait(request.side);
  if (!is_cancelled && context_.may_transfer && rules_ >= 8 &&
      (named.order != nullptr || allow_failure)) {
    const Wide freed =
        named.order == nullptr ? 0 : FreedByCancel(symbol, *named.order, request.side);
    const Wide missing = FundsFor(symbol, request) - FreeFor(symbol, request) - freed;
    if (missing > 0 && missing <= limits::kMaxAmount) {
      return ReportMissingFunds(symbol, request, freed);
    }
  }
  // (b)
  if (named.order != nullptr) {
    CancelResting(symbol, named.order->id, sbe::EndReason::CANCEL_REPLACE, {});
  } else {
    Reject(named.reason);
    if (!allow_failure) {
      outcome_.cancel_reason = named.reason;
      return;
    }
  }
  // (c)
  Reason reason = is_cancelled ? INSUFFICIENT_BALANCE : CheckStep22(symbol, request, 0);
  if (reason == kPass) {
    reason = CheckSteps23To26(symbol, request);
  }
  if (reason == kPass) {
    PlaceOrder(symbol, request);
  } else {
    const Outcome cancel_outcome = outcome_;
    Reject(reason);
    if (named.order != nullptr) {
      outcome_ = cancel_outcome;
      outcome_.reason = reason;
    }
  }
  outcome_.cancel_reason = named.reason;
  if (reason == kPass) {
    AfterTrades(symbol);
  }
}

}  // namespace lockstep::model
