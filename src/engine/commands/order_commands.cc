// The order commands: §§4 and 6 of docs/matching.md.
#include <algorithm>

#include "engine/engine_core.h"
#include "engine/perpetual/perpetual_markets.h"
#include "lockstep_sbe/BookAction.h"

namespace lockstep {
namespace {

constexpr std::uint8_t kActive = 1;  // AccountStatus
constexpr std::uint8_t kClosed = 5;  // TradingStatus
constexpr std::uint8_t kStatusPostOnly = 2;

template <class Codec>
OrderRequest RequestFrom(const Codec& codec) {
  return {.price_ticks = codec.price(),
          .quantity_lots = codec.quantity(),
          .quote_quantity = codec.quoteQuantity(),
          .side = codec.sideRaw(),
          .type = codec.orderTypeRaw(),
          .time_in_force = codec.timeInForceRaw(),
          .self_trade_prevention = codec.selfTradePreventionRaw(),
          .client_id = {}};
}

}  // namespace

RejectReason MatchingEngine::Impl::Refuse(RejectReason reason, std::string_view client_id,
                                          std::uint32_t order) {
  const std::uint64_t order_id = order == 0 ? 0 : book_.orders[order].id;
  outcome_.order_id = order_id;
  if (symbol_ != 0 && moves_.IsElsewhere(context_.symbol_id)) {
    reason = RejectReason::SYMBOL_MOVES;
  }
  events_.WriteReject(SymbolSequence(), reason, order_id,
                      IsValidClientId(client_id) ? client_id : std::string_view());
  return reason;
}

RejectReason MatchingEngine::Impl::FindParties(std::uint32_t symbol, std::uint64_t order_id,
                                               bool needs_active) {
  context_.symbol_id = symbol;
  symbol_ = FindSymbol(symbol);
  last_symbol_ = symbol_;
  // LookAhead has nearly always found the order already.
  named_ = order_id == 0                                 ? 0
           : IsOrder(expected_order_, symbol_, order_id) ? expected_order_
                                                         : FindOrder(symbol_, order_id);
  pair_ = book_.orders[named_].account_symbol;
  account_ = book_.orders[named_].account;
  // The order contains its owner. The account is searched only if there is no such order or if it
  // belongs to another account.
  if (named_ == 0 || accounts_[account_].id != context_.account) {
    named_ = 0;
    account_ = FindAccount(context_.account);
    std::uint32_t& last_pair = accounts_[account_].last_pair;
    const AccountSymbol& last = account_symbols_[last_pair];
    if (last.account != account_ || last.symbol != symbol_) {
      last_pair = FindAccountSymbol(account_, symbol_);
    }
    pair_ = last_pair;
  }
  if (account_ == 0) {
    return RejectReason::UNKNOWN_ACCOUNT;
  }
  if (needs_active && accounts_[account_].status != kActive) {
    return RejectReason::ACCOUNT_DISABLED;
  }
  return symbol_ == 0 ? RejectReason::UNKNOWN_SYMBOL : RejectReason::NONE;
}

RejectReason MatchingEngine::Impl::RefuseNew(RejectReason reason, const OrderRequest& request) {
  return reason == RejectReason::INSUFFICIENT_BALANCE && MayTransfer()
             ? AskForFunds(request)
             : Refuse(reason, request.client_id);
}

RejectReason MatchingEngine::Impl::NewOrder(std::span<const std::byte> command) {
  auto codec = Decode<sbe::NewOrder>(command);
  OrderRequest request = RequestFrom(codec);
  request.client_id = codec.getClientOrderIdAsStringView();
  if (request.HasTrigger() || codec.sbePosition() < command.size()) [[unlikely]] {
    ReadTerms(AttributesOf(command, 1), request);
    if (HasTerms(request)) {
      return NewExtended(codec.symbol(), request);
    }
  }
  RejectReason reason = FindParties(codec.symbol(), 0, true);
  if (reason == RejectReason::NONE) {
    if (symbols_[symbol_].is_contract) [[unlikely]] {
      return contracts_->NewOrder(request);
    }
    reason = CheckForm(symbols_[symbol_], request);
  }
  if (reason == RejectReason::NONE) {
    reason = CheckPlacement(account_, symbol_, pair_, request);
  }
  if (reason != RejectReason::NONE) {
    return RefuseNew(reason, request);
  }
  Place(account_, symbol_, request);
  return RejectReason::NONE;
}

MatchingEngine::Impl::NamedOrder MatchingEngine::Impl::FindOrderToChange(
    RejectReason refusal, std::uint64_t order_id, std::string_view original_id,
    std::string_view client_id) const {
  if (refusal != RejectReason::NONE) {
    return {.slot = 0, .reason = refusal};
  }
  if (!IsValidClientId(client_id)) {
    return {.slot = 0, .reason = RejectReason::INVALID_CLIENT_ORDER_ID};
  }
  return FindNamedOrder(order_id, original_id);
}

RejectReason MatchingEngine::Impl::CancelOrder(std::span<const std::byte> command) {
  auto codec = Decode<sbe::CancelOrder>(command);
  const std::uint64_t order_id = codec.orderId();
  const std::string_view original_id = codec.getOrigClientOrderIdAsStringView();
  const std::string_view client_id = codec.getClientOrderIdAsStringView();
  RejectReason reason = FindParties(codec.symbol(), order_id, false);
  if (reason == RejectReason::NONE && symbols_[symbol_].record.status == kClosed) {
    reason = RejectReason::MARKET_CLOSED;
  }
  const NamedOrder named = FindOrderToChange(reason, order_id, original_id, client_id);
  if (named.reason != RejectReason::NONE) {
    return Refuse(named.reason, client_id);
  }
  CancelResting(named.slot, EndReason::CANCEL, client_id);
  return RejectReason::NONE;
}

RejectReason MatchingEngine::Impl::AmendOrder(std::span<const std::byte> command) {
  auto codec = Decode<sbe::AmendOrder>(command);
  const std::uint64_t order_id = codec.orderId();
  const std::int64_t new_quantity = codec.newQuantity();
  const std::string_view original_id = codec.getOrigClientOrderIdAsStringView();
  const std::string_view client_id = codec.getClientOrderIdAsStringView();
  RejectReason reason = FindParties(codec.symbol(), order_id, true);
  if (reason == RejectReason::NONE && !symbols_[symbol_].IsOpenForOrders()) {
    reason = RejectReason::MARKET_CLOSED;
  }
  const NamedOrder named = FindOrderToChange(reason, order_id, original_id, client_id);
  if (named.reason != RejectReason::NONE) {
    return Refuse(named.reason, client_id);
  }
  Symbol& symbol = symbols_[symbol_];
  Order& order = book_.orders[named.slot];
  const std::int64_t quantity = order.quantity_lots + HiddenLots(named.slot);
  if (new_quantity <= 0) {
    reason = RejectReason::INVALID_QUANTITY;
  } else if (new_quantity >= quantity || new_quantity <= order.quantity_lots - order.leaves_lots ||
             (order.stage == Stage::kPending && lists_[ListOf(named.slot)].pays)) {
    reason = RejectReason::AMEND_NOT_A_REDUCTION;
  } else {
    reason = CheckAmendedQuantity(symbol, order.price_ticks, new_quantity);
  }
  if (reason == RejectReason::NONE && !client_id.empty()) {
    const std::uint32_t holder = FindOrderByClientId(pair_, client_id);
    if (holder != 0 && holder != named.slot) {
      reason = RejectReason::DUPLICATE_CLIENT_ORDER_ID;
    }
  }
  if (reason != RejectReason::NONE) {
    return Refuse(reason, client_id, named.slot);
  }

  const std::int64_t reduction = quantity - new_quantity;
  if (SharesLock(named.slot)) [[unlikely]] {
    AmendLegs(named.slot, reduction, client_id);
  } else {
    const std::int64_t old_lots = Shrink(named.slot, reduction);
    if (symbol.is_contract) {
      contracts_->CountOpen(named.slot, -reduction);
    }
    UnlockResting(symbol, order, reduction);
    ReportAmended(named.slot, old_lots, reduction, client_id);
  }
  RememberOrder(order, StatusOf(order));
  return RejectReason::NONE;
}

std::int64_t MatchingEngine::Impl::Shrink(std::uint32_t slot, std::int64_t reduction) {
  Order& order = book_.orders[slot];
  NotePurchase(slot, -reduction);
  digest_ -= OrderDigest(order);
  const std::int64_t old_lots = ShowAll(slot);
  const bool is_iceberg = order.leaves_lots != old_lots;
  if (order.stage == Stage::kBook) {
    book_.Reduce(symbols_[order.symbol], slot, reduction);
  } else {
    order.leaves_lots -= reduction;
  }
  order.quantity_lots -= reduction;
  HideRest(slot, is_iceberg ? old_lots : 0);
  digest_ += OrderDigest(order);
  return old_lots;
}

void MatchingEngine::Impl::ReportAmended(std::uint32_t slot, std::int64_t old_lots,
                                         std::int64_t reduction, std::string_view client_id) {
  Order& order = book_.orders[slot];
  Symbol& symbol = symbols_[order.symbol];
  char previous[limits::kMaxClientOrderIdBytes];
  std::copy(std::begin(order.client_id), std::end(order.client_id), previous);
  std::string_view previous_id(previous, order.client_id_length);
  if (!client_id.empty() && client_id != previous_id) {
    SetClientId(slot, client_id);
  } else {
    previous_id = {};
  }
  ReportOrder(symbol, order,
              {.type = ExecType::REPLACED,
               .status = StatusOf(order),
               .end_reason = EndReason::AMEND,
               .last_lots = rules_ >= kRulesOfReductions ? reduction : 0,
               .request_client_id = previous_id});
  if (order.stage == Stage::kBook && order.leaves_lots != old_lots) {
    ReportBook(symbol, sbe::BookAction::REDUCE, order, order.price_ticks, old_lots);
  }
}

RejectReason MatchingEngine::Impl::CheckReplacement(const Symbol& symbol, const Order& order,
                                                    Replacement& replacement) const {
  const std::int64_t new_price = replacement.price_ticks;
  const std::int64_t new_quantity = replacement.quantity_lots;
  if (new_price == order.price_ticks && new_quantity == replacement.old_quantity_lots) {
    return RejectReason::NOTHING_TO_CHANGE;
  }
  const std::int64_t gone = order.quantity_lots - order.leaves_lots;
  if (new_quantity <= gone || new_quantity > limits::kMaxAmount) {
    return RejectReason::INVALID_QUANTITY;
  }
  const RejectReason reason = CheckReplacementFilters(symbol, order, replacement);
  if (reason != RejectReason::NONE) {
    return reason;
  }
  replacement.crosses = symbol.Crosses(order.side, new_price);
  if (replacement.crosses) {
    if (order.type == kLimitMaker) {
      return RejectReason::WOULD_TAKE_LIQUIDITY;
    }
    if (symbol.record.status == kStatusPostOnly) {
      return RejectReason::POST_ONLY_MARKET;
    }
    replacement.crosses = !symbol.IsCollecting();
  }
  replacement.leaves_lots = new_quantity - gone;
  const std::int64_t more_lots = new_quantity - replacement.old_quantity_lots;
  if (symbol.has_limits && order.side == kBuy && more_lots > 0) [[unlikely]] {
    const RejectReason too_large =
        CheckPosition(account_, symbol, open_counts_[order.account_symbol].bought_lots + more_lots);
    if (too_large != RejectReason::NONE) {
      return too_large;
    }
  }
  replacement.more_locked =
      symbol.Lock(order.side, new_price, replacement.leaves_lots) -
      symbol.Lock(order.side, order.price_ticks, replacement.old_quantity_lots - gone);
  return replacement.more_locked <= ledger_.Of(account_, symbol.LockedAsset(order.side)).free
             ? RejectReason::NONE
             : RejectReason::INSUFFICIENT_BALANCE;
}

RejectReason MatchingEngine::Impl::ReplaceOrder(std::span<const std::byte> command) {
  auto codec = Decode<sbe::ReplaceOrder>(command);
  const std::uint64_t order_id = codec.orderId();
  const std::string_view original_id = codec.getOrigClientOrderIdAsStringView();
  RejectReason reason = FindParties(codec.symbol(), order_id, true);
  if (reason == RejectReason::NONE && !symbols_[symbol_].IsOpenForOrders()) {
    reason = RejectReason::MARKET_CLOSED;
  }
  if (reason != RejectReason::NONE) {
    return Refuse(reason, {});
  }
  const NamedOrder named = FindNamedOrder(order_id, original_id);
  if (named.reason != RejectReason::NONE) {
    return Refuse(named.reason, {});
  }
  Symbol& symbol = symbols_[symbol_];
  Order& order = book_.orders[named.slot];
  if (order.stage != Stage::kBook || ListOf(named.slot) != 0) {
    reason = RejectReason::INVALID_ORDER_TYPE;
  } else if (codec.newPrice() < 0) {
    reason = RejectReason::INVALID_PRICE;
  } else if (codec.newQuantity() < 0) {
    reason = RejectReason::INVALID_QUANTITY;
  }
  const std::int64_t hidden = HiddenLots(named.slot);
  const std::int64_t quantity = order.quantity_lots + hidden;
  Replacement replacement{
      .price_ticks = codec.newPrice() == 0 ? order.price_ticks : codec.newPrice(),
      .quantity_lots = codec.newQuantity() == 0 ? quantity : codec.newQuantity(),
      .old_quantity_lots = quantity,
      .leaves_lots = 0,
      .more_locked = 0,
      .crosses = false};
  if (reason == RejectReason::NONE) {
    reason = CheckReplacement(symbol, order, replacement);
  }
  if (reason == RejectReason::NONE && symbol.is_contract) {
    reason =
        contracts_->BeginReplacement(named.slot, replacement.price_ticks, replacement.leaves_lots);
  }
  if (reason != RejectReason::NONE) {
    return Refuse(reason, {}, named.slot);
  }

  const std::int64_t old_price = order.price_ticks;
  NotePurchase(named.slot, replacement.quantity_lots - quantity);
  digest_ -= OrderDigest(order);
  const std::int64_t old_leaves = ShowAll(named.slot);
  order.quantity_lots = replacement.quantity_lots;
  // An iceberg comes into the book again, so that it shows a part of the new quantity.
  const bool leaves_book = replacement.crosses || IsIceberg(named.slot) || symbol.is_contract;
  if (leaves_book) {
    book_.Remove(symbol, named.slot);
    order.price_ticks = replacement.price_ticks;
    order.leaves_lots = replacement.leaves_lots;
  } else {
    book_.Move(symbol, named.slot, replacement.price_ticks, replacement.leaves_lots);
  }
  if (replacement.more_locked != 0) {
    ledger_.Lock(account_, symbol.LockedAsset(order.side), replacement.more_locked);
  }
  const OrderStatus status = OpenStatus(order);
  ReportOrder(symbol, order, {.type = ExecType::REPLACED, .status = status});
  if (!leaves_book) {
    digest_ += OrderDigest(order);
    ReportBook(symbol, sbe::BookAction::MOVE, order, old_price, old_leaves);
    RememberOrder(order, status);
    return RejectReason::NONE;
  }
  ReportRemoval(symbol, order, old_price, old_leaves);
  if (symbol.IsCollecting()) {
    RestOrder(symbol, named.slot, true);
    return RejectReason::NONE;
  }
  Taker taker{.slot = named.slot,
              .order = &order,
              .symbol = &symbol,
              .account = account_,
              .budget = 0,
              .is_budget = false,
              .quote_quantity = 0,
              .unit_lock = symbol.Lock(order.side, order.price_ticks, 1),
              .attached = true};
  Match(taker);
  if (symbol.is_contract) [[unlikely]] {
    contracts_->EndMatches(pair_);
  }
  if (trigger_count_ != 0) [[unlikely]] {
    FollowTrades(taker);
  }
  return RejectReason::NONE;
}

RejectReason MatchingEngine::Impl::CancelReplace(std::span<const std::byte> command) {
  auto codec = Decode<sbe::CancelReplace>(command);
  OrderRequest request = RequestFrom(codec);
  const std::uint64_t cancel_id = codec.cancelOrderId();
  const bool allow_failure = codec.modeRaw() == sbe::CancelReplaceMode::ALLOW_FAILURE;
  const std::string_view cancel_client_id = codec.getCancelClientOrderIdAsStringView();
  request.client_id = codec.getClientOrderIdAsStringView();
  ReadTerms(AttributesOf(command, 2), request);
  RejectReason reason = FindParties(codec.symbol(), cancel_id, true);
  if (reason == RejectReason::NONE) {
    reason = CheckOrder(symbols_[symbol_], request, false);
  }
  if (reason != RejectReason::NONE) {
    return Refuse(reason, request.client_id);
  }
  const NamedOrder named = FindNamedOrder(cancel_id, cancel_client_id);
  if (named.slot != 0 && symbols_[symbol_].has_limits) [[unlikely]] {
    reason =
        CheckLimits(account_, symbols_[symbol_], CountsWithout(named.slot), std::span(&request, 1));
    if (reason != RejectReason::NONE) {
      return Refuse(reason, request.client_id);
    }
  }
  const std::uint32_t max_open = symbols_[symbol_].record.filters.max_open_orders;
  if (named.slot != 0 && request.MayRest() && max_open != 0 &&
      account_symbols_[pair_].open_count - 1 >= max_open) {
    return Refuse(RejectReason::TOO_MANY_OPEN_ORDERS, request.client_id);
  }
  if (named.slot != 0) {
    CancelResting(named.slot, EndReason::CANCEL_REPLACE, {});
  } else {
    Refuse(named.reason, request.client_id);
    outcome_.cancel_reason = named.reason;
    if (!allow_failure) {
      return named.reason;
    }
  }
  reason = CheckPlacement(account_, symbol_, pair_, request);
  if (reason != RejectReason::NONE) {
    const MatchOutcome cancelled = outcome_;
    Refuse(reason, request.client_id);
    outcome_ = cancelled;
    return reason;
  }
  if (HasTerms(request)) {
    PlaceExtended(request);
  } else {
    Place(account_, symbol_, request);
  }
  return RejectReason::NONE;
}

}  // namespace lockstep
