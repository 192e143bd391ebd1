// docs/reference/matching.md §14.
#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "base/limits.h"
#include "protocol/commands.h"
#include "protocol/entry.h"
#include "protocol/order_attributes.h"
#include "protocol/trailing_record.h"
#include "testing/model/arithmetic.h"
#include "testing/model/event_writer.h"
#include "testing/model/model_engine.h"
#include "testing/model/state.h"

namespace lockstep::model {

using enum sbe::RejectReason::Value;

namespace {

constexpr Reason kPass = sbe::RejectReason::NONE;

OrderRequest ReadListed(const sbe::ListedOrder& codec, std::uint32_t symbol,
                        const std::string& client_order_id, std::uint8_t peg, std::uint32_t rules) {
  OrderRequest request;
  request.symbol = symbol;
  request.side = static_cast<Side>(codec.side());
  request.type = static_cast<OrderType>(codec.orderType());
  request.time_in_force = static_cast<TimeInForce>(codec.timeInForce());
  request.stp = static_cast<StpMode>(codec.selfTradePrevention());
  request.price = codec.price();
  request.quantity = codec.quantity();
  if (request.HasTrigger()) {
    request.trigger = codec.stopPrice();
    request.delta = codec.trailingDelta();
  }
  request.display = rules >= 5 ? codec.displayQuantity() : 0;
  request.peg = rules >= 6 ? peg : 0;
  request.client_order_id = client_order_id;
  return request;
}

bool IsStop(const OrderRequest& request) {
  return request.type == sbe::OrderType::STOP_LOSS ||
         request.type == sbe::OrderType::STOP_LOSS_LIMIT;
}

bool IsPair(const OrderRequest& first, const OrderRequest& second) {
  const bool may_be_second =
      second.type == sbe::OrderType::LIMIT_MAKER || (second.HasTrigger() && !IsStop(second));
  return IsStop(first) && may_be_second && first.side == second.side &&
         first.quantity == second.quantity;
}

Wide Capped(Wide amount) { return std::min<Wide>(amount, limits::kMaxAmount); }

// The list's orders with their open quantities. The working order may be off the book as a taker.
std::vector<OrderRequest> OpenParts(const Symbol& symbol, const OrderList& list,
                                    const Order& working) {
  std::vector<OrderRequest> parts;
  for (std::uint64_t id = list.first_order; id < list.End(); ++id) {
    const Order& order = id == working.id ? working : symbol.orders.at(id);
    parts.emplace_back(order).quantity = order.leaves;
  }
  return parts;
}

bool HasEnded(const Order& order) {
  return order.status == sbe::OrderStatus::FILLED || order.status == sbe::OrderStatus::CANCELED ||
         order.status == sbe::OrderStatus::EXPIRED ||
         order.status == sbe::OrderStatus::EXPIRED_IN_MATCH;
}

}  // namespace

OrderList* ModelEngine::ListOf(Symbol& symbol, const Order& order) const {
  const auto found = symbol.lists.find(order.list);
  return found == symbol.lists.end() ? nullptr : &found->second;
}

// ---- the command ----

Reason ModelEngine::CheckList(Symbol& symbol, ListRequest& request) {
  std::vector<OrderRequest>& orders = request.orders;
  const std::size_t first = request.has_working ? 1 : 0;
  const bool is_pair = orders.size() - first == 2;
  if (orders.size() < 2 ||
      (request.has_working && orders[0].type != sbe::OrderType::LIMIT &&
       orders[0].type != sbe::OrderType::LIMIT_MAKER) ||
      (is_pair ? !IsPair(orders[first], orders[first + 1])
               : orders[first].type == sbe::OrderType::MARKET && rules_ < 6)) {
    return INVALID_LIST;
  }
  if (request.pays && (orders[0].side != sbe::Side::BUY || orders[1].side != sbe::Side::SELL)) {
    return INVALID_LIST;
  }
  if (symbol.is_contract) {
    return INVALID_ORDER_TYPE;
  }
  for (std::size_t i = 0; i < orders.size(); ++i) {
    const bool pending = request.has_working && i != 0;
    if (const Reason reason = CheckSteps5To21(symbol, orders[i], pending); reason != kPass) {
      return reason;
    }
    if (orders[i].type == sbe::OrderType::MARKET) {
      if (symbol.last_trade_price == 0) {
        return NOT_IN_THIS_PHASE;
      }
      orders[i].price = LimitOf(symbol, orders[i], symbol.last_trade_price);
      if (const Reason reason = CheckNotional(symbol, orders[i]); reason != kPass) {
        return reason;
      }
    }
  }
  if (!IsClientOrderId(request.client_id)) {
    return INVALID_CLIENT_ORDER_ID;
  }
  if (!is_pair) {
    return kPass;
  }
  const OrderRequest& stop = orders[first];
  const OrderRequest& other = orders[first + 1];
  const bool is_limit = other.type == sbe::OrderType::LIMIT_MAKER;
  const bool has_price = other.peg == 0 || !request.has_working;
  const std::int64_t price = !is_limit ? other.trigger : has_price ? other.price : 0;
  const auto gains = [&](std::int64_t than) {
    return stop.side == sbe::Side::SELL ? price > than : price < than;
  };
  const bool is_apart = price == 0 || stop.trigger == 0 || gains(stop.trigger);
  const bool is_beyond = !is_limit || request.has_working || symbol.last_trade_price == 0 ||
                         other.peg != 0 || gains(symbol.last_trade_price);
  return is_apart && is_beyond ? kPass : INVALID_LIST_PRICES;
}

Reason ModelEngine::CheckListPlacement(Symbol& symbol, const ListRequest& request) {
  const std::vector<OrderRequest>& orders = request.orders;
  if (const Reason reason = CheckLimits(symbol, orders, 0); reason != kPass) {
    return reason;
  }
  const std::uint32_t max_open = symbol.filters.max_open_orders;
  if (max_open != 0 && OpenOrders(symbol, context_.account) + orders.size() > max_open) {
    return TOO_MANY_OPEN_ORDERS;
  }
  std::set<std::string> ids;
  for (const OrderRequest& order : orders) {
    const std::string& id = order.client_order_id;
    if (!id.empty() &&
        (!ids.insert(id).second || FindByClientId(symbol, context_.account, id) != nullptr)) {
      return DUPLICATE_CLIENT_ORDER_ID;
    }
  }
  for (const auto& [id, list] : symbol.lists) {
    if (list.account == context_.account && !request.client_id.empty() &&
        list.client_id == request.client_id) {
      return DUPLICATE_CLIENT_ORDER_ID;
    }
  }
  Wide need = 0;
  for (std::size_t i = 0; i < (request.has_working ? 1 : orders.size()); ++i) {
    const OrderRequest& order = orders[i];
    if (order.type == sbe::OrderType::LIMIT_MAKER &&
        symbol.Crosses(order.side == sbe::Side::BUY, order.price)) {
      return WOULD_TAKE_LIQUIDITY;
    }
    need = std::max(need, FundsFor(symbol, order));
  }
  if (FreeFor(symbol, orders[0]) < need) {
    return INSUFFICIENT_BALANCE;
  }
  for (std::size_t i = 0; i < (request.has_working ? 1 : orders.size()); ++i) {
    if (const Reason reason = CheckRoomAtPrice(symbol, orders[i]); reason != kPass) {
      return reason;
    }
  }
  std::size_t open_lists = 0;
  for (const auto& [id, any] : symbols_) {
    open_lists += any.lists.size();
  }
  const bool new_pair = !account_symbols_.contains({context_.account, symbol.id});
  const bool is_full = !HasRoomForOrders(orders.size()) || open_lists > limits_.max_orders / 8 ||
                       (new_pair && account_symbols_.size() >= limits_.max_account_symbols);
  return is_full ? EXCHANGE_FULL : kPass;
}

void ModelEngine::PlaceOrderList(std::span<const std::byte> command) {
  auto codec = Decode<sbe::PlaceOrderList>(command);
  ListRequest request;
  request.client_id = codec.getListClientOrderIdAsString();
  const std::string working_id = codec.getWorkingClientOrderIdAsString();
  const std::string first_id = codec.getFirstClientOrderIdAsString();
  const std::string second_id = codec.getSecondClientOrderIdAsString();
  const auto labels = rules_ >= 8 ? TrailingRecord<ListLabels>(command, 4) : ListLabels{};
  const auto add = [&](const sbe::ListedOrder& order, const std::string& id, std::uint8_t peg,
                       const StrategyLabels& strategy) {
    if (order.orderType() != 0) {
      request.orders.push_back(ReadListed(order, context_.symbol, id, peg, rules_));
      request.orders.back().strategy = strategy;
    }
  };
  add(codec.working(), working_id, codec.workingPeg(), labels[0]);
  request.has_working = !request.orders.empty();
  add(codec.first(), first_id, codec.firstPeg(), labels[1]);
  add(codec.second(), second_id, codec.secondPeg(), labels[2]);
  request.pays = rules_ >= 5 && request.has_working;
  for (std::size_t i = 1; i < request.orders.size(); ++i) {
    request.pays = request.pays && request.orders[i].quantity == 0;
  }
  for (std::size_t i = 1; i < request.orders.size() && request.pays; ++i) {
    request.orders[i].quantity = request.orders[0].quantity;
  }

  if (const Reason reason = CheckAccountAndSymbol(false);
      reason != kPass && reason != MARKET_CLOSED) {
    return Reject(reason);
  }
  if (IsCancelledInWait(request.orders.front().side)) {
    return Reject(INSUFFICIENT_BALANCE);
  }
  Symbol& symbol = *FindSymbol(context_.symbol);
  if (!symbol.IsOpenForOrders()) {
    return Reject(MARKET_CLOSED);
  }
  if (const Reason reason = CheckList(symbol, request); reason != kPass) {
    return Reject(reason);
  }
  const Reason placement = CheckListPlacement(symbol, request);
  if (context_.may_transfer && rules_ >= 8 &&
      (placement == kPass || placement == INSUFFICIENT_BALANCE)) {
    const OrderRequest& first = request.orders.front();
    const OrderRequest& last = request.orders.back();
    const Wide now =
        std::max(FundsFor(symbol, first), request.has_working ? 0 : FundsFor(symbol, last));
    const Wide later =
        request.has_working && !request.pays ? ReserveOfLegs(symbol, request.orders) : 0;
    const bool is_for_legs = first.side != last.side && placement == kPass;
    const OrderRequest& lacking = is_for_legs ? last : first;
    const Wide need = is_for_legs               ? later
                      : first.side != last.side ? now
                                                : std::max(now, Capped(now + later));
    if (need > FreeFor(symbol, lacking)) {
      return ReportShortfall(symbol, lacking.side, need - FreeFor(symbol, lacking));
    }
  }
  if (placement != kPass) {
    return Reject(placement);
  }

  account_symbols_.insert({context_.account, symbol.id});
  last_list_ = std::max(last_list_ + 1,
                        static_cast<std::uint64_t>(std::max<std::int64_t>(now_ns_, 0)) / 1'000);
  OrderList& list = symbol.lists[last_list_];
  list.id = last_list_;
  list.account = context_.account;
  list.client_id = request.client_id;
  list.has_working = request.has_working;
  list.pays = request.pays;
  list.first_order = symbol.last_order_id + 1;
  list.created_ns = now_ns_;
  for (const OrderRequest& one : request.orders) {
    const bool is_working = request.has_working && &one == request.orders.data();
    Order order;
    static_cast<OrderRequest&>(order) = one;
    order.id = ++symbol.last_order_id;
    order.placer = sessions_.placer;
    order.account = context_.account;
    order.leaves = one.quantity;
    order.created_ns = now_ns_;
    order.rounds_once = RoundsOnce(symbol);
    order.list = list.id;
    order.has_lock = is_working;
    order.stage = request.has_working ? Stage::kPending : Stage::kUntriggered;
    order.status = order.OpenStatus();
    if (!request.has_working && order.HasTrigger() && order.trigger == 0) {
      order.extreme = symbol.last_trade_price;
      order.trailing_ns = now_ns_;
    }
    list.order_ids.push_back(one.client_order_id);
    symbol.orders[order.id] = order;
  }
  const std::uint64_t first = list.first_order;
  if (!request.has_working) {
    list.shares = true;
    SetListLock(symbol, list, LockForLegs(symbol, list));
  } else {
    symbol.orders.at(first).stage = Stage::kBook;
    Lock(symbol, symbol.orders.at(first));
    LockReserve(symbol, symbol.orders.at(first));
  }
  const auto report_new = [&](const Order& order) {
    ReportDetails details;
    details.exec_type = sbe::ExecType::NEW;
    details.status =
        order.stage == Stage::kPending ? sbe::OrderStatus::PENDING_NEW : sbe::OrderStatus::NEW;
    details.leaves = order.leaves;
    Report(symbol, order, details);
  };
  for (std::uint64_t id = first + (request.has_working ? 1 : 0); id < list.End(); ++id) {
    Order& order = symbol.orders.at(id);
    if (order.HasTrigger() || request.has_working) {
      report_new(order);
      continue;
    }
    order.stage = Stage::kBook;
    order.working_ns = now_ns_;
    report_new(order);
    Rest(symbol, Order(order));
  }
  ReportList(symbol, list, false);
  if (!request.has_working) {
    return RecordOutcome(symbol.orders.at(first));
  }
  Order working = symbol.orders.at(first);
  symbol.orders.erase(first);
  working.status = sbe::OrderStatus::NEW;
  working.working_ns = now_ns_;
  const EndReason killed = KillReason(symbol, working);
  report_new(working);
  first_price_ = 0;
  if (killed != sbe::EndReason::NONE) {
    ReportEnd(symbol, working, sbe::ExecType::EXPIRED, sbe::OrderStatus::EXPIRED, killed);
  } else {
    MatchAndRest(symbol, working);
  }
  RecordOutcome(working);
  AfterOrderEnds(symbol, working);
  AfterTrades(symbol);
}

void ModelEngine::CancelOrderList(std::span<const std::byte> command) {
  auto codec = Decode<sbe::CancelOrderList>(command);
  const std::uint64_t id = codec.orderListId();
  const std::string named_id = codec.getOrigListClientOrderIdAsString();
  const std::string cancel_id = codec.getClientOrderIdAsString();
  if (const Reason reason = CheckAccountAndSymbol(true); reason != kPass) {
    return Reject(reason);
  }
  if (!IsClientOrderId(cancel_id)) {
    return Reject(INVALID_CLIENT_ORDER_ID);
  }
  Symbol& symbol = *FindSymbol(codec.symbol());
  const OrderList* by_id = nullptr;
  const OrderList* by_client_id = nullptr;
  for (const auto& [list_id, list] : symbol.lists) {
    if (list.account == context_.account) {
      by_id = list_id == id ? &list : by_id;
      by_client_id = !named_id.empty() && list.client_id == named_id ? &list : by_client_id;
    }
  }
  if (by_id == nullptr && by_client_id == nullptr) {
    return Reject(UNKNOWN_ORDER);
  }
  if (id != 0 && !named_id.empty() && by_id != by_client_id) {
    return Reject(ORDER_ID_MISMATCH);
  }
  const OrderList& list = by_id != nullptr ? *by_id : *by_client_id;
  outcome_ = {};
  outcome_.order_id = list.first_order;
  outcome_.status = sbe::OrderStatus::CANCELED;
  EndList(symbol, list.id, sbe::ExecType::CANCELED, sbe::OrderStatus::CANCELED,
          sbe::EndReason::CANCEL, cancel_id);
}

// ---- locks ----

Wide ModelEngine::LockForLegs(const Symbol& symbol, const OrderList& list) const {
  Wide need = 0;
  for (std::uint64_t id = list.first_order + (list.has_working ? 1 : 0); id < list.End(); ++id) {
    if (const auto leg = symbol.orders.find(id); leg != symbol.orders.end()) {
      need = std::max(need, LockFor(symbol, leg->second, leg->second.leaves));
    }
  }
  return need;
}

Wide ModelEngine::LockOfLegsAt(const Symbol& symbol, const std::vector<OrderRequest>& orders,
                               std::int64_t fill_price) const {
  Wide need = 0;
  for (std::size_t i = 1; i < orders.size(); ++i) {
    Order leg;
    static_cast<OrderRequest&>(leg) = orders[i];
    leg.rounds_once = RoundsOnce(symbol);
    PriceReleasedLeg(symbol, leg, fill_price);
    need = std::max(need, LockFor(symbol, leg, leg.quantity));
  }
  return Capped(need);
}

Wide ModelEngine::MaxLockWhilePending(const Symbol& symbol, const OrderList& list,
                                      const Order& working) const {
  return rules_ < 10 ? LockForLegs(symbol, list)
                     : LockOfLegsAt(symbol, OpenParts(symbol, list, working), working.price);
}

Wide ModelEngine::ReserveOfLegs(const Symbol& symbol,
                                const std::vector<OrderRequest>& orders) const {
  if (rules_ < 10) {
    return 0;
  }
  const OrderRequest& working = orders.front();
  const bool buys = working.side == sbe::Side::BUY;
  const std::vector<std::uint64_t> bids = symbol.InPriority(true);
  const std::int64_t best_bid = buys || bids.empty() ? 0 : symbol.orders.at(bids.front()).price;
  const Wide need = LockOfLegsAt(symbol, orders, std::max(working.price, best_bid));
  if (orders.back().side == working.side) {
    return need;
  }
  Fees fees{symbol.maker_fee_ppm, symbol.taker_fee_ppm};
  if (const auto account = accounts_.find(context_.account); account != accounts_.end()) {
    fees = account->second.own_fees.value_or(fees);
  }
  const Wide gross = Capped(buys ? Multiply(working.quantity, symbol.base_units_per_lot)
                                 : symbol.notional.Floor(working.price, working.quantity));
  const Wide fee = gross * std::max({fees.maker_ppm, fees.taker_ppm, 0}) / limits::kPpm;
  return std::max<Wide>(need - (gross - fee), 0);
}

Wide ModelEngine::MissingReserve(Symbol& symbol, const Order& order, std::int64_t reduction) const {
  const OrderList* list = ListOf(symbol, order);
  if (list == nullptr || !list->IsWorking(order.id) || list->pays) {
    return 0;
  }
  std::vector<OrderRequest> parts = OpenParts(symbol, *list, order);
  parts.front().quantity -= reduction;
  return std::max<Wide>(ReserveOfLegs(symbol, parts) - list->locked, 0);
}

void ModelEngine::LockReserve(Symbol& symbol, const Order& order) {
  if (const Wide missing = MissingReserve(symbol, order, 0); missing != 0) {
    OrderList& list = *ListOf(symbol, order);
    const Wide free = FreeFor(symbol, symbol.orders.at(list.End() - 1));
    SetListLock(symbol, list, list.locked + std::min(missing, free));
  }
}

void ModelEngine::SetListLock(Symbol& symbol, OrderList& list, Wide amount) {
  if (amount == list.locked) {
    return;
  }
  Balance& balance = LockedIn(symbol, symbol.orders.at(list.End() - 1));
  balance.free += list.locked - amount;
  balance.locked += amount - list.locked;
  list.locked = amount;
}

void ModelEngine::TakeListLock(Symbol& symbol, Order& order) {
  OrderList& list = *ListOf(symbol, order);
  SetListLock(symbol, list, 0);
  list.shares = false;
  order.has_lock = true;
  Lock(symbol, order);
}

void ModelEngine::KeepForLegs(Symbol& symbol, const Order& order, Wide received) {
  OrderList* list = ListOf(symbol, order);
  if (list == nullptr || !list->IsWorking(order.id) ||
      symbol.orders.at(list->End() - 1).side == order.side) {
    return;
  }
  const Wide kept = list->locked + std::max<Wide>(received, 0);
  SetListLock(symbol, *list,
              list->pays ? kept : std::min(kept, MaxLockWhilePending(symbol, *list, order)));
}

// ---- effects of one order on the rest of its list ----

void ModelEngine::ExpireOther(Symbol& symbol, const Order& order) {
  const OrderList list = *ListOf(symbol, order);
  for (std::uint64_t id = list.first_order; id < list.End(); ++id) {
    if (id != order.id && symbol.orders.contains(id)) {
      EndOpen(symbol, id, sbe::ExecType::EXPIRED, sbe::OrderStatus::EXPIRED,
              sbe::EndReason::OCO_TRIGGER, {});
    }
  }
}

void ModelEngine::AfterOrderEnds(Symbol& symbol, const Order& order) {
  OrderList* list = ListOf(symbol, order);
  if (list == nullptr || !HasEnded(order)) {
    return;
  }
  const bool was_working = list->IsWorking(order.id);
  if (was_working && order.status == sbe::OrderStatus::FILLED) {
    return ReleaseLegs(symbol, *list);
  }
  EndList(symbol, list->id, sbe::ExecType::EXPIRED, sbe::OrderStatus::EXPIRED,
          was_working ? sbe::EndReason::OTO_PHASE_ONE_EXPIRED : sbe::EndReason::OCO_TRIGGER);
}

void ModelEngine::EndList(Symbol& symbol, std::uint64_t list_id, ExecType exec_type,
                          OrderStatus status, EndReason reason,
                          const std::string& request_client_order_id) {
  OrderList& list = symbol.lists.at(list_id);
  SetListLock(symbol, list, 0);
  for (std::uint64_t id = list.first_order; id < list.End(); ++id) {
    if (symbol.orders.contains(id)) {
      EndOpen(symbol, id, exec_type, status, reason, request_client_order_id);
    }
  }
  ReportList(symbol, list, true);
  symbol.lists.erase(list_id);
}

void ModelEngine::EndOpen(Symbol& symbol, std::uint64_t order_id, ExecType exec_type,
                          OrderStatus status, EndReason reason,
                          const std::string& request_client_order_id) {
  Order order = symbol.orders.at(order_id);
  const std::int64_t shown_before = order.shown;
  RemoveFromBook(symbol, order);
  ReportEnd(symbol, order, exec_type, status, reason, request_client_order_id);
  if (order.stage == Stage::kBook) {
    Book(symbol, {sbe::BookAction::REMOVE, order.id, order.side, order.price, 0, order.price,
                  shown_before});
  }
}

void ModelEngine::ReportList(Symbol& symbol, const OrderList& list, bool is_done) {
  events_.ListReport(AddressOf(list.account, symbol.id), list, is_done);
}

// ---- changes to both legs of an OCO pair ----

void ModelEngine::ShrinkPair(Symbol& symbol, Order& maker, std::int64_t lots) {
  OrderList& list = *ListOf(symbol, maker);
  if (lots == maker.leaves) {
    return SetListLock(symbol, list, 0);
  }
  maker.leaves -= lots;
  for (std::uint64_t id = list.first_order; id < list.End(); ++id) {
    if (const auto other = symbol.orders.find(id); other != symbol.orders.end() && id != maker.id) {
      other->second.leaves -= lots;
      other->second.prevented += lots;
    }
  }
  SetListLock(symbol, list, LockForLegs(symbol, list));
  maker.leaves += lots;
}

void ModelEngine::ReportShrunkPair(Symbol& symbol, const Order& maker, std::int64_t lots,
                                   std::uint64_t taker_id) {
  const OrderList& list = *ListOf(symbol, maker);
  for (std::uint64_t id = list.first_order; id < list.End(); ++id) {
    if (const auto other = symbol.orders.find(id); other != symbol.orders.end() && id != maker.id) {
      ReportDetails details;
      details.exec_type = sbe::ExecType::TRADE_PREVENTION;
      details.status = other->second.OpenStatus();
      details.end_reason = sbe::EndReason::SELF_TRADE;
      details.leaves = other->second.leaves;
      details.counter_order_id = taker_id;
      details.last_price = maker.price;
      details.last_quantity = lots;
      Report(symbol, other->second, details);
    }
  }
}

void ModelEngine::AmendLegs(Symbol& symbol, Order& order, std::int64_t difference,
                            const std::string& new_client_id) {
  OrderList& list = *ListOf(symbol, order);
  std::vector<Order*> others;
  for (std::uint64_t id = list.first_order + (list.has_working ? 1 : 0); id < list.End(); ++id) {
    if (const auto leg = symbol.orders.find(id); leg != symbol.orders.end()) {
      leg->second.quantity -= difference;
      leg->second.leaves -= difference;
      if (id != order.id) {
        others.push_back(&leg->second);
      }
    }
  }
  SetListLock(symbol, list,
              list.shares
                  ? LockForLegs(symbol, list)
                  : std::min(list.locked, MaxLockWhilePending(symbol, list,
                                                              symbol.orders.at(list.first_order))));
  for (Order* other : others) {
    ReportAmended(symbol, *other, difference, {});
  }
  ReportAmended(symbol, order, difference, new_client_id);
}

}  // namespace lockstep::model
