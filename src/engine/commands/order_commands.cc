#include "engine/commands/order_commands.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string_view>

#include "base/int128.h"
#include "base/limits.h"
#include "base/time_units.h"
#include "engine/book/records.h"
#include "engine/book/slots.h"
#include "engine/checks/account_checks.h"
#include "engine/checks/attribute_checks.h"
#include "engine/checks/list_checks.h"
#include "engine/checks/order_checks.h"
#include "engine/checks/placement_checks.h"
#include "engine/checks/share_checks.h"
#include "engine/commands/cancel_sweeps.h"
#include "engine/commands/command_decoder.h"
#include "engine/commands/held_countdowns.h"
#include "engine/events/event_writer.h"
#include "engine/events/reporter.h"
#include "engine/matching/waiting_orders.h"
#include "engine/perpetual/perpetual_orders.h"
#include "engine/state/current_command.h"
#include "engine/state/deadline_heap.h"
#include "engine/state/engine_state.h"
#include "engine/state/new_order.h"
#include "engine/state/order_locks.h"
#include "engine/state/pending_work.h"
#include "lockstep_sbe/CancelReplaceMode.h"
#include "protocol/contracts.h"
#include "protocol/entry.h"
#include "protocol/rules.h"
#include "protocol/text/client_order_id.h"
#include "protocol/trailing_record.h"
#include "protocol/transfers.h"

namespace lockstep {
namespace {

// Fails the lookup unless the order has the status that the cancel asks for. The field was once
// unused, so any other value is ignored: an older client may not have cleared it.
OrderLookup ApplyRestriction(const EngineState& state, OrderLookup named, std::uint32_t status) {
  const bool is_restricted = status == OrderStatus::NEW || status == OrderStatus::PARTIALLY_FILLED;
  if (is_restricted && named.slot != kNoOrder && state.rules() >= kRulesOfCancelRestrictions &&
      CurrentStatus(state, state.orders[named.slot]) != status) [[unlikely]] {
    return {kNoOrder, RejectReason::CANCEL_RESTRICTED};
  }
  return named;
}

}  // namespace

RejectReason OrderCommands::FindParties(std::uint32_t symbol_id, std::uint64_t order_id,
                                        bool needs_active) {
  EngineState& state = state_;
  CurrentCommand& current = current_;
  const OrderTable& orders = state.orders;
  current.context.symbol_id = symbol_id;
  const SymbolSlot symbol = state.symbols.Find(symbol_id);
  state.symbols.set_recent(symbol);
  // The look-ahead has nearly always found the order already.
  OrderSlot named = kNoOrder;
  if (order_id != 0) {
    named = orders[current.expected_order].Is(symbol, order_id) ? current.expected_order
                                                                : orders.Find(symbol, order_id);
  }
  // An order knows its owner. The account is looked up only if there is no such order, or if the
  // order belongs to another account.
  AccountSlot account = orders[named].account;
  std::uint32_t pair = orders[named].account_symbol;
  if (named == 0 || state.accounts[account].id != current.context.account) {
    named = kNoOrder;
    account = state.accounts.Find(current.context.account);
    pair = state.accounts[account].recent_pair;
    if (orders.pairs[pair].account != account || orders.pairs[pair].symbol != symbol) {
      pair = orders.pairs.Find(account, symbol);
      state.accounts.SetRecentPair(account, pair);
    }
  }
  current.parties = {.account = account, .symbol = symbol, .pair = pair};
  current.named_order = named;

  if (account == 0) [[unlikely]] {
    const RejectReason reason =
        CheckAccountWithoutRow(state, IsSenderRegistered(state, current.context), needs_active);
    if (reason != RejectReason::NONE) {
      return reason;
    }
  } else if (needs_active && !state.accounts[account].IsActive()) {
    return RejectReason::ACCOUNT_DISABLED;
  }
  return symbol == 0 ? RejectReason::UNKNOWN_SYMBOL : RejectReason::NONE;
}

OrderLookup OrderCommands::FindNamedOrder(std::uint64_t order_id,
                                          std::string_view client_id) const {
  return current_.named_order != 0 && client_id.empty()
             ? OrderLookup{current_.named_order, RejectReason::NONE}
             : FindOwnOrder(state_.orders, current_.parties, order_id, client_id);
}

OrderLookup OrderCommands::FindOrderToChange(RejectReason earlier, std::uint64_t order_id,
                                             std::string_view original_id,
                                             std::string_view client_id) const {
  if (earlier != RejectReason::NONE) {
    return {kNoOrder, earlier};
  }
  if (!IsWellFormedClientId(client_id)) {
    return {kNoOrder, RejectReason::INVALID_CLIENT_ORDER_ID};
  }
  return FindNamedOrder(order_id, original_id);
}

// ---- new orders ----

[[gnu::always_inline]] inline RejectReason OrderCommands::CheckPlacement(
    const OrderRequest& request) {
  return IsCancelledInWait(request.side) ? RejectReason::INSUFFICIENT_BALANCE
                                         : CheckSpotPlacement(state_, current_.parties, request);
}

[[gnu::always_inline]] inline bool OrderCommands::IsCancelledInWait(std::uint8_t side) {
  CommandContext& context = current_.context;
  if ((context.flags & kCommandHasWaited) == 0 ||
      !WaitingOrders(state_).IsCancelledSince(current_.shortfall_place, context.account,
                                              current_.parties.symbol, side)) [[likely]] {
    return false;
  }
  context.flags &= static_cast<std::uint16_t>(~kCommandMayTransfer);
  return true;
}

RejectReason OrderCommands::NewOrder(std::span<const std::byte> command) {
  auto codec = Decode<sbe::NewOrder>(command);
  OrderRequest request = DecodeOrder(codec);
  request.client_id = codec.getClientOrderIdAsStringView();
  if (request.HasTrigger() || codec.sbePosition() < command.size()) [[unlikely]] {
    DecodeAttributes(state_.rules(), command, 1, request);
    if (request.IsExtended() || request.attributes.NeedsContract()) {
      return NewExtendedOrder(codec.symbol(), request);
    }
  }
  RejectReason reason = FindParties(codec.symbol(), 0, true);
  OrderParties& parties = current_.parties;
  if (reason == RejectReason::NONE) {
    if (CurrentSymbol().is_contract) [[unlikely]] {
      return perpetuals_.orders().NewOrder(request);
    }
    reason = CheckPlainOrder(state_, parties.account, CurrentSymbol(), request);
  }
  if (reason == RejectReason::NONE) {
    reason = CheckPlacement(request);
  }
  if (reason != RejectReason::NONE) {
    return RejectNewOrder(reason, request);
  }
  state_.accounts.EnsureRow(current_.context.account, parties.account);
  matcher_.Place(parties, request);
  return RejectReason::NONE;
}

RejectReason OrderCommands::NewExtendedOrder(std::uint32_t symbol_id, OrderRequest request) {
  RejectReason reason = FindParties(symbol_id, 0, true);
  OrderParties& parties = current_.parties;
  if (reason == RejectReason::NONE) {
    if (CurrentSymbol().is_contract) {
      return perpetuals_.orders().NewOrder(request);
    }
    reason = CheckSpotOrder(state_, parties.account, CurrentSymbol(), request, false);
  }
  if (reason == RejectReason::NONE) {
    reason = CheckPlacement(request);
  }
  if (reason != RejectReason::NONE) {
    return RejectNewOrder(reason, request);
  }
  state_.accounts.EnsureRow(current_.context.account, parties.account);
  matcher_.PlaceExtended(parties, request);
  return RejectReason::NONE;
}

RejectReason OrderCommands::RejectNewOrder(RejectReason reason, const OrderRequest& request) {
  if (reason == RejectReason::INSUFFICIENT_BALANCE &&
      current_.context.MayTransfer(state_.rules()) &&
      ReportShortfall(request.side,
                      RequiredFunds(state_, current_.parties.account, CurrentSymbol(), request))) {
    reason = RejectReason::FUNDS_MISSING;
  }
  return reporter_.RejectOrder(reason, request.client_id);
}

bool OrderCommands::MayFundList() const {
  return current_.context.MayTransfer(state_.rules()) && state_.rules() >= kRulesOfFundedLists;
}

bool OrderCommands::ReportShortfall(std::uint8_t side, Int128 needed) {
  const std::uint32_t asset = CurrentSymbol().LockedAsset(side);
  const Int128 missing = needed - state_.ledger.Of(current_.parties.account, asset).free;
  if (missing <= 0 || missing > limits::kMaxAmount) {
    return false;
  }
  WaitingOrders(state_).OnShortfall();
  reporter_.events().WriteFundsMissing(state_.assets[asset].id, static_cast<std::int64_t>(missing));
  return true;
}

// ---- changes to one order ----

RejectReason OrderCommands::CancelOrder(std::span<const std::byte> command) {
  auto codec = Decode<sbe::CancelOrder>(command);
  const std::uint64_t order_id = codec.orderId();
  const std::string_view original_id = codec.getOrigClientOrderIdAsStringView();
  const std::string_view client_id = codec.getClientOrderIdAsStringView();
  RejectReason reason = FindParties(codec.symbol(), order_id, false);
  if (reason == RejectReason::NONE && !AcceptsCancels(state_, CurrentSymbol())) {
    reason = RejectReason::MARKET_CLOSED;
  }
  const OrderLookup named = ApplyRestriction(
      state_, FindOrderToChange(reason, order_id, original_id, client_id), codec.reserved());
  if (named.reason != RejectReason::NONE) {
    return reporter_.RejectOrder(named.reason, client_id);
  }
  matcher_.Cancel(named.slot, EndReason::CANCEL, client_id);
  return RejectReason::NONE;
}

RejectReason OrderCommands::AmendOrder(std::span<const std::byte> command) {
  auto codec = Decode<sbe::AmendOrder>(command);
  const std::uint64_t order_id = codec.orderId();
  const std::int64_t new_quantity = codec.newQuantity();
  const std::string_view original_id = codec.getOrigClientOrderIdAsStringView();
  const std::string_view client_id = codec.getClientOrderIdAsStringView();
  RejectReason reason = FindParties(codec.symbol(), order_id, true);
  if (reason == RejectReason::NONE && !CurrentSymbol().IsOpenForOrders()) {
    reason = RejectReason::MARKET_CLOSED;
  }
  const OrderLookup named = FindOrderToChange(reason, order_id, original_id, client_id);
  if (named.reason != RejectReason::NONE) {
    return reporter_.RejectOrder(named.reason, client_id);
  }
  return Reduce(named.slot, new_quantity, client_id);
}

RejectReason OrderCommands::Reduce(OrderSlot slot, std::int64_t new_quantity,
                                   std::string_view client_id) {
  const RejectReason reason = CheckAmendment(state_, slot, new_quantity, client_id);
  if (reason != RejectReason::NONE) {
    return reporter_.RejectOrder(reason, client_id, slot);
  }
  const OrderTable& orders = state_.orders;
  const std::int64_t quantity = orders[slot].quantity_lots + orders.attributes.HiddenLots(slot);
  matcher_.Amend(slot, quantity - new_quantity, client_id);
  return RejectReason::NONE;
}

RejectReason OrderCommands::CheckRenaming(OrderSlot slot, std::span<const std::byte> command,
                                          std::string_view client_id) const {
  const auto codec = Decode<sbe::ReplaceOrder>(command);
  const Order& order = state_.orders[slot];
  if (codec.sideRaw() != 0 && codec.sideRaw() != order.side) {
    return RejectReason::INVALID_SIDE;
  }
  if (codec.reduceOnly() != 0 &&
      !(CurrentSymbol().is_contract && perpetuals_.state().OrderAt(slot).is_reducing)) {
    return RejectReason::WRONG_HOLDING_SIDE;
  }
  const OrderSlot holder = state_.orders.FindByClientId(order.account_symbol, client_id);
  return holder != 0 && holder != slot ? RejectReason::DUPLICATE_CLIENT_ORDER_ID
                                       : RejectReason::NONE;
}

RejectReason OrderCommands::ReplaceOrder(std::span<const std::byte> command) {
  auto codec = Decode<sbe::ReplaceOrder>(command);
  const std::uint64_t order_id = codec.orderId();
  const std::string_view original_id = codec.getOrigClientOrderIdAsStringView();
  const bool may_rename =
      codec.sbePosition() < command.size() && state_.rules() >= kRulesOfSessions;
  const std::string_view client_id = may_rename ? TrailingField(command, 1) : std::string_view();
  RejectReason reason = FindParties(codec.symbol(), order_id, true);
  Symbol& symbol = CurrentSymbol();
  if (reason == RejectReason::NONE && !symbol.IsOpenForOrders()) {
    reason = RejectReason::MARKET_CLOSED;
  }
  const OrderLookup named = FindOrderToChange(reason, order_id, original_id, client_id);
  if (named.reason != RejectReason::NONE) {
    return reporter_.RejectOrder(named.reason, client_id);
  }

  if (state_.IsMarked(named.slot)) [[unlikely]] {
    return reporter_.RejectOrder(RejectReason::UNKNOWN_ORDER, client_id);
  }

  const OrderSlot slot = named.slot;
  const Order& order = state_.orders[slot];
  const bool has_new_rules = state_.rules() >= kRulesOfContractOrders;
  const std::uint8_t peg = has_new_rules && codec.newPrice() == 0 ? codec.peg() : 0;
  const AttributeTable& attributes = state_.orders.attributes;
  const std::int64_t quantity = order.quantity_lots + attributes.HiddenLots(slot);
  Replacement replacement{
      .price_ticks = codec.newPrice() == 0 ? order.price_ticks : codec.newPrice(),
      .quantity_lots = codec.newQuantity() == 0 ? quantity : codec.newQuantity(),
      .old_quantity_lots = quantity,
      .client_id = client_id};
  if (!client_id.empty()) [[unlikely]] {
    reason = CheckRenaming(slot, command, client_id);
    if (reason != RejectReason::NONE) {
      return reporter_.RejectOrder(reason, client_id, slot);
    }
    if (peg == 0 && replacement.price_ticks == order.price_ticks &&
        replacement.quantity_lots < quantity) {
      return Reduce(slot, replacement.quantity_lots, client_id);
    }
  }
  if (order.stage != Stage::kBook || attributes.ListOf(slot) != 0) {
    reason = RejectReason::INVALID_ORDER_TYPE;
  } else if (codec.newPrice() < 0) {
    reason = RejectReason::INVALID_PRICE;
  } else if (codec.newQuantity() < 0) {
    reason = RejectReason::INVALID_QUANTITY;
  } else if (symbol.is_contract) [[unlikely]] {
    return perpetuals_.orders().Replace(slot, replacement,
                                        has_new_rules
                                            ? ReplaceOptions{.peg = peg,
                                                             .side = codec.sideRaw(),
                                                             .must_reduce = codec.reduceOnly() != 0}
                                            : ReplaceOptions());
  } else {
    reason =
        peg != 0 ? RejectReason::INVALID_PEG : CheckReplacement(state_, symbol, slot, replacement);
  }
  if (reason == RejectReason::NONE && attributes.IsIceberg(slot)) [[unlikely]] {
    reason = CheckIcebergReplacement(state_, slot, replacement);
  }
  if (reason != RejectReason::NONE) {
    if (reason == RejectReason::INSUFFICIENT_BALANCE && state_.rules() >= kRulesOfFundedSessions &&
        current_.context.MayTransfer(state_.rules()) &&
        ReportShortfall(order.side, replacement.extra_lock)) {
      reason = RejectReason::FUNDS_MISSING;
    }
    return reporter_.RejectOrder(reason, client_id, slot);
  }

  // An iceberg always enters the book again, so that it shows a slice of its new quantity.
  if (!replacement.crosses && !attributes.IsIceberg(slot)) {
    matcher_.Requeue(symbol, slot, replacement);
  } else {
    matcher_.stops().AfterTaker(matcher_.Resubmit(symbol, slot, replacement));
  }
  return RejectReason::NONE;
}

namespace {

// The amount that cancelling an order, and with it its list, frees for an order of `side`.
std::int64_t FreedByCancel(const OrderTable& orders, const Symbol& symbol, OrderSlot cancelled,
                           std::uint8_t side) {
  const auto lock_of = [&](OrderSlot slot) {
    return slot != 0 && orders[slot].side == side ? AttributedLock(orders, symbol, slot) : 0;
  };
  const std::uint32_t list = cancelled == 0 ? 0 : orders.attributes.ListOf(cancelled);
  if (list == 0) {
    return lock_of(cancelled);
  }
  std::int64_t freed = 0;
  for (const OrderSlot slot : orders.lists[list].orders) {
    freed += lock_of(slot);
  }
  return freed;
}

}  // namespace

RejectReason OrderCommands::CancelReplace(std::span<const std::byte> command) {
  auto codec = Decode<sbe::CancelReplace>(command);
  OrderRequest request = DecodeOrder(codec);
  const std::uint64_t cancel_id = codec.cancelOrderId();
  const bool allow_failure = codec.modeRaw() == sbe::CancelReplaceMode::ALLOW_FAILURE;
  const std::string_view cancel_client_id = codec.getCancelClientOrderIdAsStringView();
  request.client_id = codec.getClientOrderIdAsStringView();
  DecodeAttributes(state_.rules(), command, 2, request);
  RejectReason reason = FindParties(codec.symbol(), cancel_id, true);
  OrderParties& parties = current_.parties;
  if (reason == RejectReason::NONE) {
    reason = CheckSpotOrder(state_, parties.account, CurrentSymbol(), request, false);
  }
  if (reason != RejectReason::NONE) {
    return reporter_.RejectOrder(reason, request.client_id);
  }

  const OrderLookup named =
      ApplyRestriction(state_, FindNamedOrder(cancel_id, cancel_client_id), codec.reserved8());
  if (named.slot != 0) {
    reason = CheckLimitsAfterCancel(state_, named.slot, request);
    if (reason != RejectReason::NONE) {
      return reporter_.RejectOrder(reason, request.client_id);
    }
  }
  // The edge resends the whole command, so the shortfall must be known before the cancel.
  if (!IsCancelledInWait(request.side) && MayFundList() && (named.slot != 0 || allow_failure) &&
      ReportShortfall(
          request.side,
          RequiredFunds(state_, parties.account, CurrentSymbol(), request) -
              FreedByCancel(state_.orders, CurrentSymbol(), named.slot, request.side))) {
    return reporter_.RejectOrder(RejectReason::FUNDS_MISSING, request.client_id);
  }
  if (named.slot != 0) {
    matcher_.Cancel(named.slot, EndReason::CANCEL_REPLACE);
  } else {
    reporter_.RejectOrder(named.reason, request.client_id);
    current_.outcome.cancel_reason = named.reason;
    if (!allow_failure) {
      return named.reason;
    }
  }

  reason = CheckPlacement(request);
  if (reason != RejectReason::NONE) {
    // The outcome still describes the cancel.
    const ExecutionOutcome cancelled = current_.outcome;
    reporter_.RejectOrder(reason, request.client_id);
    current_.outcome = cancelled;
    return reason;
  }
  state_.accounts.EnsureRow(current_.context.account, parties.account);
  if (request.IsExtended()) {
    matcher_.PlaceExtended(parties, request);
  } else {
    matcher_.Place(parties, request);
  }
  return RejectReason::NONE;
}

// ---- order lists ----

RejectReason OrderCommands::PlaceOrderList(std::span<const std::byte> command) {
  auto codec = Decode<sbe::PlaceOrderList>(command);
  OrderListRequest list = DecodeOrderList(state_.rules(), codec);
  RejectReason reason = FindParties(codec.symbol(), 0, true);
  if (reason == RejectReason::NONE) {
    reason = IsCancelledInWait(list.orders[0].side)
                 ? RejectReason::INSUFFICIENT_BALANCE
                 : CheckOrderList(state_, current_.parties, list);
  }
  if (reason == RejectReason::INSUFFICIENT_BALANCE && MayFundList()) {
    Int128 needed = 0;
    for (const OrderRequest& order : list.Immediate()) {
      needed =
          std::max(needed, RequiredFunds(state_, current_.parties.account, CurrentSymbol(), order));
    }
    reason = ReportShortfall(list.orders[0].side, needed) ? RejectReason::FUNDS_MISSING : reason;
  }
  if (reason != RejectReason::NONE) {
    return reporter_.RejectOrder(reason, list.client_id);
  }
  state_.accounts.EnsureRow(current_.context.account, current_.parties.account);
  matcher_.lists().Place(current_.parties, list);
  return RejectReason::NONE;
}

RejectReason OrderCommands::CancelOrderList(std::span<const std::byte> command) {
  auto codec = Decode<sbe::CancelOrderList>(command);
  const std::uint64_t id = codec.orderListId();
  const std::string_view original_id = codec.getOrigListClientOrderIdAsStringView();
  const std::string_view client_id = codec.getClientOrderIdAsStringView();
  RejectReason reason = FindParties(codec.symbol(), 0, false);
  if (reason == RejectReason::NONE && !AcceptsCancels(state_, CurrentSymbol())) {
    reason = RejectReason::MARKET_CLOSED;
  }
  if (reason == RejectReason::NONE && !IsWellFormedClientId(client_id)) {
    reason = RejectReason::INVALID_CLIENT_ORDER_ID;
  }
  if (reason != RejectReason::NONE) {
    return reporter_.RejectOrder(reason, client_id);
  }
  const ListTable& lists = state_.orders.lists;
  const std::uint32_t pair = current_.parties.pair;
  const std::uint32_t by_id = pair == 0 || id == 0 ? 0 : lists.Find(pair, id);
  const std::uint32_t by_client_id = pair == 0 ? 0 : lists.Find(pair, original_id);
  const std::uint32_t list = by_id != 0 ? by_id : by_client_id;
  if (list == 0) {
    return reporter_.RejectOrder(RejectReason::UNKNOWN_ORDER, client_id);
  }
  if (id != 0 && !original_id.empty() && by_id != by_client_id) {
    return reporter_.RejectOrder(RejectReason::ORDER_ID_MISMATCH, client_id);
  }
  current_.outcome.order_id = lists[list].first_order;
  current_.outcome.order_status = OrderStatus::CANCELED;
  matcher_.lists().End(list, OrderReport::Canceled(EndReason::CANCEL, client_id));
  return RejectReason::NONE;
}

// ---- all orders of an account ----

RejectReason OrderCommands::CancelAll(std::span<const std::byte> command) {
  PendingCancel request;
  bool is_deferred = false;
  return CancelAll(command, request, is_deferred);
}

RejectReason OrderCommands::CancelAll(std::span<const std::byte> command, PendingCancel& request,
                                      bool& is_deferred) {
  const auto codec = Decode<sbe::CancelAll>(command);
  const bool is_all_symbols = codec.symbol() == 0;
  RejectReason reason = FindParties(codec.symbol(), 0, false);
  if (is_all_symbols && reason == RejectReason::UNKNOWN_SYMBOL) {
    reason = RejectReason::NONE;
  } else if (reason == RejectReason::NONE && !AcceptsCancels(state_, CurrentSymbol())) {
    reason = RejectReason::MARKET_CLOSED;
  }
  const std::uint8_t side = DecodeCancelSide(state_.rules(), codec);
  if (reason == RejectReason::NONE && side > kSell) {
    reason = RejectReason::INVALID_SIDE;
  }
  // Only a perpetual contract has groups of orders.
  const std::uint16_t group =
      !is_all_symbols && CurrentSymbol().is_contract ? codec.reserved16() : 0;
  if (reason == RejectReason::NONE &&
      group > static_cast<std::uint16_t>(OrderGroup::kWithTrigger)) {
    reason = RejectReason::INVALID_ORDER_TYPE;
  }
  if (reason != RejectReason::NONE) {
    return reporter_.RejectOrder(reason, {});
  }
  const EndReason end_reason =
      codec.reasonRaw() == EndReason::DISCONNECT ? EndReason::DISCONNECT : EndReason::CANCEL_ALL;
  request.header = static_cast<const CommandHeaderView&>(current_.context);
  request.filter = {
      .symbol = current_.parties.symbol, .side = side, .group = static_cast<std::uint8_t>(group)};
  request.reason = static_cast<std::uint8_t>(end_reason);
  matcher_.mass_cancels().CancelWaiting(current_.context.account, request.filter);
  const auto [count, is_done] =
      matcher_.mass_cancels().CancelAll(current_.parties.account, request.filter, end_reason);
  request.count = count;
  current_.outcome = {.cumulative_lots = static_cast<std::int64_t>(count)};
  is_deferred = !is_done && DeferResponse(*state_.pending, request);
  if (!is_deferred) {
    reporter_.events().WriteCancelAllReport(reporter_.SymbolSequence(), count);
  }
  return RejectReason::NONE;
}

RejectReason OrderCommands::CancelAllAfter(std::span<const std::byte> command) {
  const auto codec = Decode<sbe::CancelAllAfter>(command);
  const std::uint32_t countdown_ms = codec.countdownMs();
  AccountSlot& account = current_.parties.account;
  account = state_.accounts.Find(current_.context.account);
  if (account == 0) {
    const RejectReason reason =
        CheckAccountWithoutRow(state_, IsSenderRegistered(state_, current_.context), false);
    if (reason != RejectReason::NONE) {
      return reporter_.RejectOrder(reason, {});
    }
    if (countdown_ms != 0 && !MayAddAccount(state_, false)) {
      return reporter_.RejectOrder(RejectReason::EXCHANGE_FULL, {});
    }
  }
  const std::int64_t ends_ns =
      countdown_ms == 0 ? 0 : state_.clock.now_ns + countdown_ms * kNsPerMs;
  SymbolSlot symbol = kNoSymbol;
  std::uint32_t pair = 0;
  if (codec.symbol() != 0 && state_.rules() >= kRulesOfContractOrders) {
    symbol = state_.symbols.Find(codec.symbol());
    if (symbol == kNoSymbol || !state_.symbols[symbol].is_contract) {
      return reporter_.RejectOrder(RejectReason::UNKNOWN_SYMBOL, {});
    }
    if (state_.HasLegacyCountdown(account)) {
      state_.SetLegacyCountdown(account, ends_ns);
      HeldCountdowns(state_).OnRenewal(current_.context.account, ends_ns);
      reporter_.events().WriteCancelAllReport(0, 0);
      return RejectReason::NONE;
    }
    pair = state_.orders.pairs.Find(account, symbol);
    if (pair == 0 && !HasShareOfPairs(state_, account)) {
      return reporter_.RejectOrder(RejectReason::EXCHANGE_FULL, {});
    }
  }
  // An account without a row has no countdown to stop.
  if (account != 0 || countdown_ms != 0) {
    state_.accounts.EnsureRow(current_.context.account, account);
    pair = pair != 0 || symbol == kNoSymbol ? pair : state_.orders.pairs.Add(account, symbol);
    state_.SetCountdown(account, pair, ends_ns);
  }
  if (symbol == kNoSymbol) {
    HeldCountdowns(state_).OnRenewal(current_.context.account, ends_ns);
  }
  reporter_.events().WriteCancelAllReport(0, 0);
  return RejectReason::NONE;
}

void OrderCommands::EndCountdowns() {
  DeadlineHeap& countdowns = state_.countdowns;
  reporter_.Unsolicited([&] {
    std::uint64_t cancels = 0;
    while (countdowns.NextDeadlineNs() <= state_.clock.now_ns &&
           cancels < limits::kMaxCancelsPerEntry) {
      const DeadlineHeap::Deadline ended = countdowns.First();
      countdowns.Remove(ended.slot);
      const AccountSlot account = state_.accounts.Find(ended.id);
      const SymbolSlot symbol = ended.slot == state_.CountdownSlot(account, 0)
                                    ? kNoSymbol
                                    : state_.symbols.Find(ended.symbol_id);
      if (symbol == kNoSymbol) {
        HeldCountdowns(state_).OnExpiry(account);
      }
      matcher_.mass_cancels().CancelWaiting(ended.id, {.symbol = symbol});
      const MassCancels::Result result =
          matcher_.mass_cancels().CancelAll(account, {.symbol = symbol}, EndReason::DISCONNECT);
      cancels += 1 + result.count;
    }
  });
}

}  // namespace lockstep
