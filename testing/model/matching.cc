// docs/reference/matching.md §5, with the ledger of §2 and the reports of §8.
#include <algorithm>
#include <list>
#include <set>
#include <utility>
#include <vector>

#include "base/limits.h"
#include "testing/model/contracts.h"
#include "testing/model/durable_sessions.h"
#include "testing/model/model_engine.h"

namespace lockstep::model {

namespace {

// TRANSFER is DECREMENT plus a transfer. DECREMENT needs a quantity, which an order by quote
// quantity does not have.
StpMode EffectiveMode(const Order& taker) {
  if (taker.stp < sbe::SelfTradePrevention::DECREMENT) {
    return taker.stp;
  }
  return taker.HasBudget() ? sbe::SelfTradePrevention::EXPIRE_TAKER
                           : sbe::SelfTradePrevention::DECREMENT;
}

// What the order pays or is due for one more fill: the growth of its rounded total.
Wide QuoteOf(const Symbol& symbol, const Order& order, Wide price, Wide quantity) {
  const Notional& notional = symbol.notional;
  const Wide before = order.exact_total;
  const Wide after = before + notional.Exact(price, quantity);
  return order.IsBuy() ? notional.Ceil(after) - notional.Ceil(before)
                       : notional.Floor(after) - notional.Floor(before);
}

void AddToTotal(const Symbol& symbol, Order& order, Wide price, Wide quantity) {
  order.exact_total += order.rounds_once ? symbol.notional.Exact(price, quantity) : 0;
}

// The status of an order after a trade.
OrderStatus StatusAfterTrade(const Order& order) {
  if (order.leaves > 0) {
    return sbe::OrderStatus::PARTIALLY_FILLED;
  }
  return order.prevented > 0 ? sbe::OrderStatus::EXPIRED_IN_MATCH : sbe::OrderStatus::FILLED;
}

}  // namespace

bool ModelEngine::IsSelfTradePrevented(const Order& maker, const Order& taker) const {
  const std::uint32_t group = accounts_.at(taker.account).trade_group;
  const bool is_own = maker.account == taker.account ||
                      (group != 0 && accounts_.at(maker.account).trade_group == group);
  return is_own && taker.stp != sbe::SelfTradePrevention::NONE;
}

bool ModelEngine::IsStpTransfer(const Order& maker, const Order& taker) {
  return maker.account != taker.account && maker.stp == sbe::SelfTradePrevention::TRANSFER &&
         taker.stp == sbe::SelfTradePrevention::TRANSFER && !taker.HasBudget() && maker.list == 0 &&
         taker.list == 0;
}

bool ModelEngine::RoundsOnce(const Symbol& symbol) const {
  return rules_ >= 9 && symbol.notional.Rounds();
}

Wide ModelEngine::BuyerPays(const Symbol& symbol, const Order& buyer, std::int64_t price,
                            std::int64_t quantity) const {
  return QuoteOf(symbol, buyer, price, quantity);
}

ModelEngine::FillAmounts ModelEngine::AmountsOf(const Symbol& symbol, const Order& maker,
                                                const Order& taker, std::int64_t price,
                                                std::int64_t quantity) const {
  const Wide pays = BuyerPays(symbol, taker.IsBuy() ? taker : maker, price, quantity);
  const Wide due = QuoteOf(symbol, taker.IsBuy() ? maker : taker, price, quantity);
  const bool has_fees = assets_.at(symbol.quote_asset).fee_account > 0;
  return {.pays = pays, .gets = has_fees ? due : std::min(due, pays), .due = due};
}

Wide ModelEngine::Fee(Wide received, std::int32_t fee_ppm) const {
  return received * fee_ppm / limits::kPpm;  // C++ rounds toward zero
}

void ModelEngine::JoinQueue(Queue& queue, std::uint64_t order_id) const {
  queue.push_back(order_id);
}

// ---- dry run ----

Wide ModelEngine::BudgetLots(const Symbol& symbol, const Order& taker, std::int64_t price) const {
  const Wide lot = std::max<std::int64_t>(symbol.filters.lot_multiple, 1);
  return symbol.notional.MaxLots(taker.budget, price) / lot * lot;
}

std::vector<ModelEngine::Part> ModelEngine::PartsInPriority(const Symbol& symbol, bool buy) {
  std::vector<Part> parts;
  std::list<std::pair<Part, std::int64_t>> line;  // one level; each slice with its hidden rest
  const auto empty_line = [&] {
    while (!line.empty()) {
      const auto [part, rest] = line.front();
      line.pop_front();
      parts.push_back(part);
      if (rest > 0) {
        const std::int64_t next = std::min(symbol.orders.at(part.order).display, rest);
        line.push_back({{part.order, next}, rest - next});
      }
    }
  };
  std::int64_t price = 0;
  for (const std::uint64_t id : symbol.InPriority(buy)) {
    const Order& order = symbol.orders.at(id);
    if (order.price != price) {
      empty_line();
      price = order.price;
    }
    line.push_back({{id, order.shown}, order.leaves - order.shown});
  }
  empty_line();
  return parts;
}

ModelEngine::Execution ModelEngine::WouldExecute(const Symbol& symbol, const Order& order,
                                                 bool is_check) const {
  const auto& balances = accounts_.at(order.account).balances;
  const auto balance = balances.find(order.IsBuy() ? symbol.quote_asset : symbol.base_asset);
  const Wide funds = balance == balances.end() ? 0 : balance->second.free + balance->second.locked;
  std::set<std::uint64_t> expired;
  std::uint64_t met = 0;
  Order taker = order;
  taker.rounds_once = RoundsOnce(symbol);
  Execution execution;
  for (const auto& [maker_id, shown] : PartsInPriority(symbol, !taker.IsBuy())) {
    const Order& maker = symbol.orders.at(maker_id);
    const Wide max_lots =
        taker.HasBudget() ? BudgetLots(symbol, taker, maker.price) : Wide{taker.leaves};
    if (max_lots == 0 || !taker.Allows(maker.price) || !IsInRange(symbol, maker.price)) {
      return execution;
    }
    if (expired.contains(maker_id)) {
      continue;
    }
    execution.is_cut = met++ == MaxFills();
    const Wide spent =
        taker.IsBuy() ? execution.cost : Multiply(execution.quantity, symbol.base_units_per_lot);
    if (execution.is_cut || (is_check && rules_ >= 9 && spent > funds)) {
      return execution;
    }
    const std::int64_t quantity = Narrow(std::min<Wide>(max_lots, shown));
    if (IsSelfTradePrevented(maker, taker)) {
      switch (EffectiveMode(taker)) {
        case sbe::SelfTradePrevention::EXPIRE_MAKER:
          expired.insert(maker_id);
          continue;
        case sbe::SelfTradePrevention::DECREMENT:
          taker.leaves -= quantity;
          if (IsStpTransfer(maker, taker)) {
            execution.cost += QuoteOf(symbol, taker, maker.price, quantity);
            AddToTotal(symbol, taker, maker.price, quantity);
          }
          continue;
        default:  // the taker expires
          return execution;
      }
    }
    const Wide cost = QuoteOf(symbol, taker, maker.price, quantity);
    AddToTotal(symbol, taker, maker.price, quantity);
    execution.quantity = Narrow(std::min<Wide>(Wide{execution.quantity} + quantity, INT64_MAX));
    execution.cost += cost;
    if (taker.HasBudget()) {
      taker.budget -= cost;
      if (quantity < shown) {  // the budget is used up, so the order ends
        return execution;
      }
    } else {
      taker.leaves -= quantity;
    }
  }
  return execution;
}

EndReason ModelEngine::KillReason(const Symbol& symbol, const Order& order) {
  if (IsLevelFull(symbol, order)) {
    return sbe::EndReason::REJECTED;
  }
  if (order.time_in_force != sbe::TimeInForce::FOK) {
    return sbe::EndReason::NONE;
  }
  const Execution found = symbol.is_contract && rules_ >= 7
                              ? Contracts(*this).TryOnCopy(symbol, order)
                              : WouldExecute(symbol, order);
  return found.quantity >= order.leaves ? sbe::EndReason::NONE
         : found.is_cut                 ? sbe::EndReason::FILL_LIMIT
                                        : sbe::EndReason::FILL_OR_KILL;
}

// ---- ledger ----

Balance& ModelEngine::BalanceOf(std::uint64_t account, std::uint32_t asset) {
  return accounts_.at(account).balances[asset];
}

Balance& ModelEngine::LockedIn(const Symbol& symbol, const Order& order) {
  return BalanceOf(order.account, order.IsBuy() ? symbol.quote_asset : symbol.base_asset);
}

Wide ModelEngine::LockFor(const Symbol& symbol, const Order& order, Wide lots) const {
  if (order.IsMarket() || symbol.is_contract) {
    return 0;
  }
  if (!order.IsBuy()) {
    return Multiply(lots, symbol.base_units_per_lot);
  }
  return order.rounds_once ? QuoteOf(symbol, order, order.price, lots)
                           : Multiply(lots, symbol.notional.Ceil(order.price, 1));
}

void ModelEngine::Lock(const Symbol& symbol, const Order& order) {
  const Wide amount = order.has_lock ? LockFor(symbol, order, order.leaves) : 0;
  Balance& balance = LockedIn(symbol, order);
  balance.free -= amount;
  balance.locked += amount;
}

void ModelEngine::Release(const Symbol& symbol, const Order& order, std::int64_t lots) {
  const Wide amount = order.has_lock ? LockFor(symbol, order, order.leaves) -
                                           LockFor(symbol, order, order.leaves - lots)
                                     : 0;
  Balance& balance = LockedIn(symbol, order);
  balance.free += amount;
  balance.locked -= amount;
}

void ModelEngine::Consume(const Symbol& symbol, Order& maker, Order& taker, std::int64_t price,
                          std::int64_t quantity) {
  for (Order* order : {&maker, &taker}) {
    Release(symbol, *order, order->leaves);
    AddToTotal(symbol, *order, price, quantity);
    Order rest = *order;
    rest.leaves -= quantity;
    Lock(symbol, rest);
  }
}

// `without`: the order that this one replaces.
bool ModelEngine::IsLevelFull(const Symbol& symbol, const Order& order,
                              std::uint64_t without) const {
  if (!RoundsOnce(symbol) || !order.IsBuy() || !order.MayRest()) {
    return false;
  }
  Wide total = order.leaves;
  if (const auto level = symbol.bids.find(order.price); level != symbol.bids.end()) {
    for (const std::uint64_t id : level->second) {
      total += id == without ? 0 : symbol.orders.at(id).leaves;
    }
  }
  return total > limits::kMaxAmount;
}

// ---- reports ----

void ModelEngine::AddOpenNotional(const Order& order, ReportDetails& details) {
  if (order.in_contract && rules_ >= 7) {
    const OpenNotional open = Contracts(*this).OpenOfBothSides(order);
    details.open_buys = open.buys;
    details.open_sells = open.sells;
  }
}

void ModelEngine::Report(Symbol& symbol, const Order& order, ReportDetails details) {
  details.execution_id = ++symbol.last_execution_id;
  details.base = BalanceOf(order.account, symbol.base_asset);
  details.quote = BalanceOf(order.account, symbol.quote_asset);
  AddOpenNotional(order, details);
  EventAddress address = AddressOf(order.account, symbol.id);
  address.private_sequence = ++accounts_.at(order.account).private_sequence;
  DurableSessions(*this).CopyReport(address, order, details);
  events_.Report(address, order, details);
}

void ModelEngine::Book(Symbol& symbol, const BookChange& change) {
  ++symbol.sequence;
  events_.Book(AddressOf(0, symbol.id), change, false);
}

// Releases the order's remaining lock, then reports its end.
void ModelEngine::ReportEnd(Symbol& symbol, Order& order, ExecType exec_type, OrderStatus status,
                            EndReason reason, const std::string& request_client_order_id) {
  Release(symbol, order, order.leaves);
  order.leaves = 0;
  order.status = status;
  ReportDetails details;
  details.exec_type = exec_type;
  details.status = status;
  details.end_reason = reason;
  details.request_client_order_id = request_client_order_id;
  Report(symbol, order, details);
}

void ModelEngine::RecordOutcome(const Order& order) {
  outcome_ = {sbe::RejectReason::NONE, order.id, order.status, order.cumulative_quantity,
              order.cumulative_quote};
}

// ---- the incoming order ----

// Requires that all checks have passed.
void ModelEngine::PlaceOrder(Symbol& symbol, const OrderRequest& request) {
  account_symbols_.insert({context_.account, symbol.id});
  first_price_ = 0;
  if (request.HasTrigger()) {
    return PlaceConditional(symbol, request);
  }
  Order order;
  static_cast<OrderRequest&>(order) = request;
  order.account = context_.account;
  order.leaves = request.quantity;
  order.budget = request.quote_quantity;
  order.placer = sessions_.placer;
  AcceptAndMatch(symbol, order);
}

void ModelEngine::AcceptAndMatch(Symbol& symbol, Order& order) {
  first_price_ = 0;
  order.id = ++symbol.last_order_id;
  order.created_ns = now_ns_;
  order.rounds_once = RoundsOnce(symbol);
  order.working_ns = order.IsExtended() ? now_ns_ : 0;
  const EndReason killed = KillReason(symbol, order);
  Lock(symbol, order);
  ReportDetails details;
  details.exec_type = sbe::ExecType::NEW;
  details.status = sbe::OrderStatus::NEW;
  details.leaves = order.leaves;
  Report(symbol, order, details);
  if (killed != sbe::EndReason::NONE) {
    ReportEnd(symbol, order, sbe::ExecType::EXPIRED, sbe::OrderStatus::EXPIRED, killed);
  } else {
    MatchAndRest(symbol, order);
  }
  RecordOutcome(order);
}

Order* ModelEngine::BestMaker(Symbol& symbol, const Order& taker) {
  const auto& opposite = symbol.Book(!taker.IsBuy());
  if (opposite.empty()) {
    return nullptr;
  }
  const auto& [price, queue] = taker.IsBuy() ? *opposite.begin() : *opposite.rbegin();
  return taker.Allows(price) ? &symbol.orders.at(queue.front()) : nullptr;
}

bool ModelEngine::BudgetIsSpent(Symbol& symbol, const Order& taker) {
  const Order* maker = BestMaker(symbol, taker);
  const std::int64_t price = maker != nullptr ? maker->price : symbol.last_trade_price;
  return BudgetLots(symbol, taker, price) == 0;
}

void ModelEngine::MatchAndRest(Symbol& symbol, Order& taker) {
  const std::int64_t executed_before = taker.cumulative_quantity;
  first_price_ = 0;
  std::int64_t last_price = 0;
  std::uint64_t met = 0;
  was_cut_ = false;
  for (Order* maker = BestMaker(symbol, taker); maker != nullptr && !symbol.IsCollecting();
       maker = BestMaker(symbol, taker)) {
    if (!taker.HasBudget() && taker.leaves == 0) {
      break;  // prevention and trades have used up the taker
    }
    if (!IsInRange(symbol, maker->price)) {
      BeginVolatilityAuction(symbol);
      break;
    }
    const Wide max_lots =
        taker.HasBudget() ? BudgetLots(symbol, taker, maker->price) : Wide{taker.leaves};
    if (max_lots == 0) {
      break;
    }
    if (met++ == MaxFills() && !taker.is_forced) {
      was_cut_ = true;
      return ReportEnd(symbol, taker, sbe::ExecType::EXPIRED, sbe::OrderStatus::EXPIRED,
                       sbe::EndReason::FILL_LIMIT);
    }
    if (IsSelfTradePrevented(*maker, taker)) {
      if (Prevent(symbol, *maker, taker)) {
        return;
      }
      continue;
    }
    const std::int64_t quantity = Narrow(std::min<Wide>(max_lots, maker->shown));
    if (symbol.is_contract && rules_ >= 7 &&
        !Contracts(*this).TryMatch(symbol, *maker, taker, quantity)) {
      if (taker.status == sbe::OrderStatus::EXPIRED) {
        return;
      }
      continue;
    }
    if (taker.IsMarket() && !symbol.is_contract &&
        LockedIn(symbol, taker).free < (taker.IsBuy()
                                            ? QuoteOf(symbol, taker, maker->price, quantity)
                                            : symbol.base_units_per_lot * quantity)) {
      break;
    }
    if (maker->price != last_price) {
      last_price = maker->price;
      ++symbol.last_aggregate_trade_id;
    }
    Fill(symbol, *maker, taker, quantity, maker->price);
    if (taker.status == sbe::OrderStatus::FILLED) {
      break;
    }
  }
  if (taker.status == sbe::OrderStatus::FILLED ||
      taker.status == sbe::OrderStatus::EXPIRED_IN_MATCH) {
    return;
  }
  if (taker.MayRest()) {
    Rest(symbol, taker);
    return;
  }
  const bool nothing =
      taker.type == sbe::OrderType::MARKET && taker.cumulative_quantity == executed_before;
  ReportEnd(symbol, taker, sbe::ExecType::EXPIRED, sbe::OrderStatus::EXPIRED,
            symbol.IsCollecting() ? sbe::EndReason::PRICE_RANGE
            : nothing             ? sbe::EndReason::NO_LIQUIDITY
                                  : sbe::EndReason::IMMEDIATE_REMAINDER);
}

ModelEngine::FillFees ModelEngine::SettleSpot(Symbol& symbol, Order& maker, Order& taker,
                                              std::int64_t quantity, std::int64_t price) {
  Order& buyer = taker.IsBuy() ? taker : maker;
  Order& seller = taker.IsBuy() ? maker : taker;
  const auto [pays, gets, due] = AmountsOf(symbol, maker, taker, price, quantity);
  const Wide base_units = symbol.base_units_per_lot * quantity;
  const auto fee_ppm = [&](const Order& order) {
    const Fees fees = FeesOf(accounts_.at(order.account), symbol);
    return &order == &maker ? fees.maker_ppm : fees.taker_ppm;
  };
  Wide buyer_fee = Fee(base_units, fee_ppm(buyer));
  Wide seller_fee = Fee(gets, fee_ppm(seller));
  Wide in_quote = 0;  // the buyer's rebate
  Wide in_base = 0;   // the seller's rebate
  if (rules_ >= 8) {
    buyer_fee = std::max<Wide>(0, buyer_fee);
    seller_fee = std::max<Wide>(0, seller_fee);
    in_quote = std::clamp<Wide>(-Fee(gets, fee_ppm(buyer)), 0, seller_fee);
    in_base = std::clamp<Wide>(-Fee(base_units, fee_ppm(seller)), 0, buyer_fee);
  }

  CountVolume(symbol, maker, taker, gets, base_units);

  if (!maker.has_lock) {
    TakeListLock(symbol, maker);
  }
  Consume(symbol, maker, taker, price, quantity);
  BalanceOf(buyer.account, symbol.quote_asset).free -= pays - in_quote;
  BalanceOf(buyer.account, symbol.base_asset).free += base_units - buyer_fee;
  BalanceOf(seller.account, symbol.base_asset).free -= base_units - in_base;
  BalanceOf(seller.account, symbol.quote_asset).free += gets - seller_fee;
  assets_.at(symbol.base_asset).fee_account += buyer_fee - in_base;
  assets_.at(symbol.quote_asset).fee_account += seller_fee - in_quote + (pays - gets);

  KeepForLegs(symbol, maker, &maker == &buyer ? base_units - buyer_fee : gets - seller_fee);
  KeepForLegs(symbol, taker, &taker == &buyer ? base_units - buyer_fee : gets - seller_fee);
  return {buyer_fee - in_quote, seller_fee - in_base};
}

void ModelEngine::Fill(Symbol& symbol, Order& maker, Order& taker, std::int64_t quantity,
                       std::int64_t price) {
  const auto [pays, gets, due] = AmountsOf(symbol, maker, taker, price, quantity);
  FillFees fees;
  if (symbol.is_contract) {
    Contracts(*this).BookMatch(symbol, maker, taker, quantity);
    fees = {(taker.IsBuy() ? taker : maker).last_match.fee,
            (taker.IsBuy() ? maker : taker).last_match.fee};
  } else {
    fees = SettleSpot(symbol, maker, taker, quantity, price);
  }

  symbol.last_trade_price = price;
  first_price_ = first_price_ == 0 ? price : first_price_;
  last_price_ = price;
  for (Order* order : {&maker, &taker}) {
    order->cumulative_quantity += quantity;
    order->cumulative_quote += Narrow(order->IsBuy() ? pays : gets);
    if (!order->HasBudget()) {
      order->leaves -= quantity;
    }
    order->status = StatusAfterTrade(*order);
  }
  maker.shown -= quantity;
  // Copied because the maker may leave the book before it is reported.
  const Order maker_after = maker;
  if (maker.leaves == 0) {
    RemoveFromBook(symbol, maker_after);
  }
  if (taker.HasBudget()) {
    taker.budget -= taker.IsBuy() ? pays : due;
    // If the maker has something left, the budget limited the fill.
    taker.status = maker_after.shown > 0 || BudgetIsSpent(symbol, taker)
                       ? sbe::OrderStatus::FILLED
                       : sbe::OrderStatus::PARTIALLY_FILLED;
  }

  ++symbol.sequence;
  const std::uint64_t trade_id = ++symbol.last_trade_id;
  events_.Trade(AddressOf(0, symbol.id),
                {trade_id, symbol.last_aggregate_trade_id, taker.id, maker_after.id, price,
                 quantity, maker_after.shown, taker.side});
  for (const Order* order : {&maker_after, static_cast<const Order*>(&taker)}) {
    ReportDetails details;
    details.exec_type = sbe::ExecType::TRADE;
    details.status = order->status;
    details.leaves = order->leaves;
    details.trade_id = trade_id;
    details.last_price = price;
    details.last_quantity = quantity;
    details.last_quote = Narrow(order->IsBuy() ? pays : gets);
    details.fee = Narrow(order->IsBuy() ? fees.buyer : fees.seller);
    const bool is_in_other_asset = rules_ >= 8 && details.fee < 0;
    details.fee_asset = order->IsBuy() != is_in_other_asset && !symbol.is_contract
                            ? symbol.base_asset
                            : symbol.quote_asset;
    details.liquidity = order == &taker ? sbe::Liquidity::TAKER : sbe::Liquidity::MAKER;
    Report(symbol, *order, details);
  }
  if (symbol.is_contract) {
    Contracts(*this).AfterReports(symbol, maker_after, taker);
  }
  if (const OrderList* list = ListOf(symbol, maker_after);
      list != nullptr && !list->IsWorking(maker_after.id)) {
    ExpireOther(symbol, maker_after);
  }
  AfterOrderEnds(symbol, maker_after);
  if (maker_after.shown == 0 && maker_after.leaves > 0) {
    ReplenishIceberg(symbol, maker_after.id);
  }
}

void ModelEngine::ReplenishIceberg(Symbol& symbol, std::uint64_t order_id) {
  Order order = symbol.orders.at(order_id);
  RemoveFromBook(symbol, order);
  Rest(symbol, order);
}

bool ModelEngine::Prevent(Symbol& symbol, Order& maker, Order& taker) {
  const StpMode mode = EffectiveMode(taker);
  const bool decrement = mode == sbe::SelfTradePrevention::DECREMENT;
  const bool maker_loses = mode != sbe::SelfTradePrevention::EXPIRE_TAKER;
  const bool taker_loses = mode != sbe::SelfTradePrevention::EXPIRE_MAKER;
  const std::int64_t both = std::min(maker.shown, taker.leaves);
  const std::int64_t price = maker.price;
  const std::uint64_t maker_id = maker.id;
  const std::uint64_t match = rules_ >= 5 ? symbol.last_execution_id + 1 : 0;
  const bool exchange = IsStpTransfer(maker, taker);
  const FillAmounts amounts =
      exchange ? AmountsOf(symbol, maker, taker, price, both) : FillAmounts{};
  const Wide pays = amounts.pays;
  const Wide gets = amounts.gets;
  const std::uint32_t group =
      maker.account == taker.account ? 0 : accounts_.at(taker.account).trade_group;
  if (exchange) {
    const std::uint64_t buyer = taker.IsBuy() ? taker.account : maker.account;
    const std::uint64_t seller = taker.IsBuy() ? maker.account : taker.account;
    const Wide base_units = symbol.base_units_per_lot * both;
    Consume(symbol, maker, taker, price, both);
    BalanceOf(buyer, symbol.quote_asset).free -= pays;
    BalanceOf(buyer, symbol.base_asset).free += base_units;
    BalanceOf(seller, symbol.base_asset).free -= base_units;
    BalanceOf(seller, symbol.quote_asset).free += gets;
    assets_.at(symbol.quote_asset).fee_account += pays - gets;
  }

  const auto lose = [&](Order& order, std::int64_t quantity, std::uint64_t counter) {
    if (!exchange) {
      Release(symbol, order, quantity);
    }
    order.leaves -= quantity;
    order.prevented += quantity;
    order.status =
        decrement && order.leaves > 0 ? order.OpenStatus() : sbe::OrderStatus::EXPIRED_IN_MATCH;
    ReportDetails details;
    details.exec_type = sbe::ExecType::TRADE_PREVENTION;
    details.status = order.status;
    details.end_reason = sbe::EndReason::SELF_TRADE;
    details.leaves = order.leaves;
    details.counter_order_id = counter;
    details.last_price = price;
    details.last_quantity = quantity;
    details.last_quote = Narrow(order.IsBuy() ? pays : gets);
    details.trade_group = group;
    if (match != 0) {
      details.trade_id = match;
      details.liquidity = counter == maker_id ? sbe::Liquidity::TAKER : sbe::Liquidity::MAKER;
    }
    Report(symbol, order, details);
  };

  if (maker_loses) {
    const std::int64_t shown_before = maker.shown;
    const std::int64_t lost = decrement ? both : maker.leaves;
    const bool is_oco_leg = !maker.has_lock;
    if (is_oco_leg) {
      ShrinkPair(symbol, maker, lost);
    }
    lose(maker, lost, taker.id);
    maker.shown -= std::min(maker.shown, lost);
    const bool is_hidden = maker.shown == 0;
    Book(symbol, {is_hidden ? sbe::BookAction::REMOVE : sbe::BookAction::REDUCE, maker.id,
                  maker.side, price, maker.shown, price, shown_before});
    if (maker.leaves == 0) {
      const Order ended = maker;
      RemoveFromBook(symbol, ended);
      AfterOrderEnds(symbol, ended);
    } else {
      if (is_oco_leg) {
        ReportShrunkPair(symbol, maker, lost, taker.id);
      }
      if (is_hidden) {
        ReplenishIceberg(symbol, maker_id);
      }
    }
  }
  if (taker_loses) {
    lose(taker, decrement ? both : taker.leaves, maker_id);
    return taker.status == sbe::OrderStatus::EXPIRED_IN_MATCH;
  }
  return false;
}

void ModelEngine::Rest(Symbol& symbol, Order order) {
  order.shown = order.display == 0 ? order.leaves : std::min(order.display, order.leaves);
  symbol.orders[order.id] = order;
  JoinQueue(symbol.Book(order.IsBuy())[order.price], order.id);
  if (symbol.is_contract) {
    Contracts(*this).AfterResting(order);
  }
  Book(symbol, {sbe::BookAction::ADD, order.id, order.side, order.price, order.shown, 0, 0});
}

void ModelEngine::RemoveFromBook(Symbol& symbol, const Order& order) {
  if (order.stage != Stage::kBook) {
    symbol.next.remove(order.id);
    symbol.deferred.remove(order.id);
    symbol.idle_exits.remove(order.id);
    symbol.orders.erase(order.id);
    return;
  }
  auto& book = symbol.Book(order.IsBuy());
  Queue& queue = book.at(order.price);
  queue.remove(order.id);
  if (queue.empty()) {
    book.erase(order.price);
  }
  symbol.orders.erase(order.id);
  if (symbol.is_contract) {
    Contracts(*this).AfterLeavingBook(order);
  }
}

}  // namespace lockstep::model
