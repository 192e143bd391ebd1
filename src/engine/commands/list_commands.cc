// PlaceOrderList and CancelOrderList: §14 of docs/matching.md.
#include <algorithm>
#include <array>
#include <span>
#include <string_view>

#include "engine/engine_core.h"
#include "lockstep_sbe/OrderListStatus.h"

namespace lockstep {
namespace {

constexpr std::uint8_t kClosed = 5;  // TradingStatus
constexpr std::int64_t kNsPerMicrosecond = 1'000;

OrderRequest RequestFrom(const sbe::ListedOrder& order, std::string_view client_id,
                         std::uint8_t peg, std::uint32_t rules) {
  const bool has_trigger = order.orderType() > kLimitMaker;
  return {.price_ticks = order.price(),
          .quantity_lots = order.quantity(),
          .quote_quantity = 0,
          .side = order.side(),
          .type = order.orderType(),
          .time_in_force = order.timeInForce(),
          .self_trade_prevention = order.selfTradePrevention(),
          .client_id = client_id,
          .stop_ticks = has_trigger ? order.stopPrice() : 0,
          .trailing_delta = has_trigger ? order.trailingDelta() : 0,
          .display_lots = rules >= kRulesOfIcebergs ? order.displayQuantity() : 0,
          .peg = rules >= kRulesOfPegs ? peg : std::uint8_t{0}};
}

bool IsStop(const OrderRequest& request) {
  return request.type == kStopLoss || request.type == kStopLossLimit;
}

// Whether a price of `own` lies beyond another one, on the side where such an order gains.
bool IsBetter(const OrderRequest& own, std::int64_t price, std::int64_t than) {
  return own.side == kSell ? price > than : price < than;
}

}  // namespace

RejectReason MatchingEngine::Impl::PlaceOrderList(std::span<const std::byte> command) {
  auto codec = Decode<sbe::PlaceOrderList>(command);
  ListRequest list;
  list.client_id = codec.getListClientOrderIdAsStringView();
  // The codec reads data fields in the order of the schema.
  const std::array<std::string_view, kMaxListed> client_ids = {
      codec.getWorkingClientOrderIdAsStringView(), codec.getFirstClientOrderIdAsStringView(),
      codec.getSecondClientOrderIdAsStringView()};
  const std::array<const sbe::ListedOrder*, kMaxListed> orders = {&codec.working(), &codec.first(),
                                                                  &codec.second()};
  const std::array<std::uint8_t, kMaxListed> pegs = {codec.workingPeg(), codec.firstPeg(),
                                                     codec.secondPeg()};
  for (std::size_t i = 0; i < orders.size(); ++i) {
    if (orders[i]->orderType() != 0) {
      list.has_working = list.has_working || i == 0;
      list.orders[list.count++] = RequestFrom(*orders[i], client_ids[i], pegs[i], rules_);
    }
  }
  // These legs have the quantity that the working order can bring in at most, until it is filled.
  list.pays = rules_ >= kRulesOfPayments && list.has_working &&
              std::ranges::all_of(list.Legs(),
                                  [](const OrderRequest& leg) { return leg.quantity_lots == 0; });
  for (OrderRequest& leg : list.Legs()) {
    leg.quantity_lots = list.pays ? list.orders[0].quantity_lots : leg.quantity_lots;
  }
  RejectReason reason = FindParties(codec.symbol(), 0, true);
  if (reason == RejectReason::NONE) {
    reason = CheckList(symbols_[symbol_], list);
  }
  if (reason == RejectReason::NONE) {
    reason = CheckListPlacement(symbols_[symbol_], list);
  }
  if (reason != RejectReason::NONE) {
    return Refuse(reason, list.client_id);
  }
  Symbol& symbol = symbols_[symbol_];
  const std::uint32_t at = CreateList(symbol, list);
  if (list.has_working) {
    StartWorking(symbol, at);
  } else {
    StartPair(symbol, at);
  }
  return RejectReason::NONE;
}

RejectReason MatchingEngine::Impl::CheckList(const Symbol& symbol, ListRequest& list) const {
  if (!symbol.IsOpenForOrders()) {
    return RejectReason::MARKET_CLOSED;
  }
  const std::span<OrderRequest> legs = list.Legs();
  const bool is_pair = legs.size() == 2;
  if (list.count < 2 ||
      (list.has_working && list.orders[0].type != kLimit && list.orders[0].type != kLimitMaker)) {
    return RejectReason::INVALID_LIST;
  }
  if (is_pair ? !IsStop(legs[0]) || IsStop(legs[1]) || legs[1].type < kLimitMaker ||
                    legs[0].side != legs[1].side || legs[0].quantity_lots != legs[1].quantity_lots
              : legs[0].type == kMarket && rules_ < kRulesOfMarketLegs) {
    return RejectReason::INVALID_LIST;
  }
  if (list.pays && (list.orders[0].side != kBuy || legs[0].side != kSell)) {
    return RejectReason::INVALID_LIST;
  }
  for (OrderRequest& request : std::span(list.orders).first(list.count)) {
    const bool is_pending = list.has_working && &request != list.orders.data();
    if (const RejectReason reason = CheckOrder(symbol, request, is_pending);
        reason != RejectReason::NONE) {
      return reason;
    }
    if (request.type == kMarket) {
      if (const RejectReason reason = PriceMarketLeg(symbol, request);
          reason != RejectReason::NONE) {
        return reason;
      }
    }
  }
  if (!IsValidClientId(list.client_id)) {
    return RejectReason::INVALID_CLIENT_ORDER_ID;
  }
  return is_pair ? CheckLegs(symbol, list) : RejectReason::NONE;
}

RejectReason MatchingEngine::Impl::PriceMarketLeg(const Symbol& symbol, OrderRequest& request) {
  if (symbol.record.last_price_ticks == 0) {
    return RejectReason::NOT_IN_THIS_PHASE;
  }
  request.price_ticks = ProtectedPrice(symbol, request.side, symbol.record.last_price_ticks);
  return CheckNotional(symbol, request.side, request.price_ticks, request.quantity_lots);
}

// The stop must be on the other side of the last price than the order that takes a profit.
RejectReason MatchingEngine::Impl::CheckLegs(const Symbol& symbol, ListRequest& list) {
  const OrderRequest& stop = list.Legs()[0];
  const OrderRequest& other = list.Legs()[1];
  const bool is_limit = other.type == kLimitMaker;
  // A pegged order takes its price from the book, so it has none before it comes in.
  const bool has_price = other.peg == 0 || !list.has_working;
  const std::int64_t price = is_limit ? (has_price ? other.price_ticks : 0) : other.stop_ticks;
  const std::int64_t last = symbol.record.last_price_ticks;
  const bool is_apart =
      price == 0 || stop.stop_ticks == 0 || IsBetter(stop, price, stop.stop_ticks);
  const bool is_beyond_last =
      !is_limit || list.has_working || last == 0 || other.peg != 0 || IsBetter(stop, price, last);
  return is_apart && is_beyond_last ? RejectReason::NONE : RejectReason::INVALID_LIST_PRICES;
}

RejectReason MatchingEngine::Impl::CheckListPlacement(const Symbol& symbol,
                                                      ListRequest& list) const {
  const auto requests = std::span<const OrderRequest>(list.orders).first(list.count);
  if (symbol.has_limits) [[unlikely]] {
    const RejectReason reason = CheckLimits(account_, symbol, open_counts_[pair_], requests);
    if (reason != RejectReason::NONE) {
      return reason;
    }
  }
  const std::uint32_t most = symbol.record.filters.max_open_orders;
  const std::uint32_t open = pair_ == 0 ? 0 : account_symbols_[pair_].open_count;
  if (most != 0 && open + list.count > most) {
    return RejectReason::TOO_MANY_OPEN_ORDERS;
  }
  for (std::size_t i = 0; i < requests.size(); ++i) {
    const std::string_view id = requests[i].client_id;
    const bool is_repeated = std::ranges::any_of(
        requests.first(i), [&](const OrderRequest& other) { return other.client_id == id; });
    if (!id.empty() && (is_repeated || (pair_ != 0 && FindOrderByClientId(pair_, id) != 0))) {
      return RejectReason::DUPLICATE_CLIENT_ORDER_ID;
    }
  }
  if (pair_ != 0 && lists_.Find(pair_, list.client_id) != 0) {
    return RejectReason::DUPLICATE_CLIENT_ORDER_ID;
  }
  Int128 need = 0;
  for (const OrderRequest& request : list.Now()) {
    if (request.type == kLimitMaker && symbol.Crosses(request.side, request.price_ticks)) {
      return RejectReason::WOULD_TAKE_LIQUIDITY;
    }
    need = std::max(need, symbol.Lock128(request.side, request.price_ticks, request.quantity_lots));
  }
  if (need > ledger_.Of(account_, symbol.LockedAsset(list.orders[0].side)).free) {
    return RejectReason::INSUFFICIENT_BALANCE;
  }
  const SymbolRecord& record = symbol.record;
  const std::uint32_t size = SizeOf(Pool::kOrders);
  const bool is_full =
      book_.orders.in_use() + list.count > size || lists_.in_use() >= OrderLists::MaxFor(size) ||
      (pair_ == 0 && account_symbols_.in_use() >= SizeOf(Pool::kAccountSymbols)) ||
      std::max({record.last_order_id, record.last_trade_id, record.last_execution_id,
                record.sequence}) >= limits::kMaxClientVisibleId - size * 4ULL;
  return is_full ? RejectReason::EXCHANGE_FULL : RejectReason::NONE;
}

// Gives the orders their ids and their places in all indexes but the book.
std::uint32_t MatchingEngine::Impl::CreateList(Symbol& symbol, const ListRequest& request) {
  OrderList list{};
  digest_ -= ListIdDigest(last_list_id_);
  last_list_id_ =
      std::max(last_list_id_ + 1,
               static_cast<std::uint64_t>(std::max<std::int64_t>(now_ns_, 0)) / kNsPerMicrosecond);
  digest_ += ListIdDigest(last_list_id_);
  list.id = last_list_id_;
  list.first_order = symbol.record.last_order_id + 1;
  list.created_ns = now_ns_;
  list.count = static_cast<std::uint8_t>(request.count);
  list.has_working = request.has_working;
  list.pays = request.pays;
  list.client_id.Set(request.client_id);
  for (std::size_t place = 0; place < request.count; ++place) {
    list.orders[place] = TakeOrder(account_, symbol_, request.orders[place]);
    list.order_ids[place].Set(request.orders[place].client_id);
  }
  list.account_symbol = pair_;
  const std::uint32_t at = lists_.Add(list);
  ++open_counts_[pair_].lists;
  digest_ += ListDigest(list);
  for (std::size_t place = 0; place < request.count; ++place) {
    const OrderRequest& order = request.orders[place];
    const bool is_pending = request.has_working && place != 0;
    const bool waits = !is_pending && order.HasTrigger();
    const bool follows = waits && order.trailing_delta != 0 && order.stop_ticks == 0;
    AddTerms(list.orders[place], {.stop_ticks = order.stop_ticks,
                                  .stage = is_pending ? Stage::kPending
                                           : waits    ? Stage::kWaiting
                                                      : Stage::kBook,
                                  .trailing_delta = order.trailing_delta,
                                  .trailing_ns = follows ? now_ns_ : 0,
                                  .extreme_ticks = follows ? symbol.record.last_price_ticks : 0,
                                  .list = at,
                                  .display_lots = order.display_lots,
                                  .peg = order.peg,
                                  .named_ticks = order.named_ticks});
    AttachOrder(list.orders[place]);
    digest_ += OrderDigest(book_.orders[list.orders[place]]);
  }
  return at;
}

void MatchingEngine::Impl::StartPair(Symbol& symbol, std::uint32_t at) {
  const std::array<std::uint32_t, 2> orders = {lists_[at].orders[0], lists_[at].orders[1]};
  SetListLock(at, static_cast<std::int64_t>(NeedOfLegs(lists_[at])), true);
  for (const std::uint32_t slot : orders) {
    if (const Order& order = book_.orders[slot]; order.HasTrigger()) {
      ReportOrder(symbol, order, {.type = ExecType::NEW, .status = OrderStatus::NEW});
    } else {
      Work(symbol, slot);  // it rests, because it does not cross
    }
  }
  ReportList(at, sbe::OrderListStatus::EXEC_STARTED);
  RememberOrder(book_.orders[orders[0]], OrderStatus::NEW);
}

void MatchingEngine::Impl::StartWorking(Symbol& symbol, std::uint32_t at) {
  const OrderList& list = lists_[at];
  const std::uint32_t working = list.orders[0];
  const Order& order = book_.orders[working];
  ledger_.Lock(account_, symbol.LockedAsset(order.side),
               symbol.Lock(order.side, order.price_ticks, order.leaves_lots));
  for (std::size_t place = 1; place < list.count; ++place) {
    ReportOrder(symbol, book_.orders[list.orders[place]],
                {.type = ExecType::NEW, .status = OrderStatus::PENDING_NEW});
  }
  ReportList(at, sbe::OrderListStatus::EXEC_STARTED);
  FollowTrades(Work(symbol, working));
}

RejectReason MatchingEngine::Impl::CancelOrderList(std::span<const std::byte> command) {
  auto codec = Decode<sbe::CancelOrderList>(command);
  const std::uint64_t id = codec.orderListId();
  const std::string_view named_id = codec.getOrigListClientOrderIdAsStringView();
  const std::string_view client_id = codec.getClientOrderIdAsStringView();
  RejectReason reason = FindParties(codec.symbol(), 0, false);
  if (reason == RejectReason::NONE && symbols_[symbol_].record.status == kClosed) {
    reason = RejectReason::MARKET_CLOSED;
  }
  if (reason == RejectReason::NONE && !IsValidClientId(client_id)) {
    reason = RejectReason::INVALID_CLIENT_ORDER_ID;
  }
  if (reason != RejectReason::NONE) {
    return Refuse(reason, client_id);
  }
  const std::uint32_t by_id = pair_ == 0 || id == 0 ? 0 : lists_.Find(pair_, id);
  const std::uint32_t by_client_id = pair_ == 0 ? 0 : lists_.Find(pair_, named_id);
  const std::uint32_t at = by_id != 0 ? by_id : by_client_id;
  if (at == 0) {
    return Refuse(RejectReason::UNKNOWN_ORDER, client_id);
  }
  if (id != 0 && !named_id.empty() && by_id != by_client_id) {
    return Refuse(RejectReason::ORDER_ID_MISMATCH, client_id);
  }
  outcome_.order_id = lists_[at].first_order;
  outcome_.order_status = OrderStatus::CANCELED;
  EndList(at, {.type = ExecType::CANCELED,
               .status = OrderStatus::CANCELED,
               .end_reason = EndReason::CANCEL,
               .ended = true,
               .request_client_id = client_id});
  return RejectReason::NONE;
}

}  // namespace lockstep
