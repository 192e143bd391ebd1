#include "gateway/binance/common/history_access.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <memory>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "gateway/binance/common/open_response.h"
#include "gateway/customer_address.h"
#include "history/api/change_position.h"
#include "protocol/commands.h"
#include "protocol/due_work.h"

namespace lockstep {
namespace {

// One command cannot fill an order against more makers than this.
constexpr std::size_t kMaxFills = std::size_t{1} << 21U;

bool IsOpen(sbe::OrderStatus::Value status) {
  return status == sbe::OrderStatus::NEW || status == sbe::OrderStatus::PARTIALLY_FILLED;
}

// Restores the terms from before the order's first amendment or modification.
void RestoreFirstTerms(const HistoryView& view, StoredOrder& order) {
  HistoryRange first;
  first.from_id = 0;
  first.limit = 1;
  for (const StoredAmendment& amendment :
       view.Amendments(order.account, order.symbol, order.order_id, first)) {
    order.client_order_id = amendment.old_client_order_id;
    order.quantity = amendment.old_quantity;
  }
  for (const StoredModification& modification :
       view.Modifications(order.account, order.symbol, order.order_id, first)) {
    order.price = modification.old_price;
    order.quantity = modification.old_quantity;
  }
}

// Restores the order's state at the end of its command. A resting order may have changed since.
void RebuildPlaced(const HistoryView& view, AccountId account, SymbolId symbol,
                   const ReplayedRequest& replayed, CommandOutcome& outcome) {
  outcome.placed = view.Order(account, symbol, replayed.order_id);
  if (!outcome.placed) {
    return;
  }
  StoredOrder& order = *outcome.placed;
  RestoreFirstTerms(view, order);
  order.status = replayed.status;
  order.updated_ns = order.created_ns;
  order.cumulative_quantity = replayed.cumulative_quantity;
  order.cumulative_quote = replayed.cumulative_quote;
  if (IsOpen(replayed.status) &&
      order.self_trade_prevention < sbe::SelfTradePrevention::DECREMENT) {
    order.prevented_quantity = 0;  // later takers have prevented this quantity
  }
  HistoryRange all;
  all.from_id = 0;
  all.end_ns = order.created_ns;  // a resting order may have any number of later fills
  all.limit = kMaxFills;
  for (const StoredFill& fill : view.Fills(account, symbol, replayed.order_id, all)) {
    if (fill.position == replayed.first_position &&
        fill.command_index == replayed.first_command_index) {
      outcome.fills.push_back(fill);
    }
  }
}

void RebuildCancelReplace(const HistoryView& view, AccountId account, SymbolId symbol,
                          const ReplayedRequest& replayed, CommandOutcome& outcome) {
  if (replayed.cancel_reason != sbe::RejectReason::NONE) {
    outcome.rejects.push_back(replayed.cancel_reason);
  }
  // With STOP_ON_FAILURE, the cancel's reject reason is also the whole command's.
  if (replayed.reason == sbe::RejectReason::NONE) {
    RebuildPlaced(view, account, symbol, replayed, outcome);
  } else if (replayed.reason != replayed.cancel_reason) {
    outcome.rejects.push_back(replayed.reason);
  }
}

// `replayed` refers to the first order of the list.
void RebuildList(const HistoryView& view, AccountId account, SymbolId symbol,
                 const ReplayedRequest& replayed, CommandOutcome& outcome) {
  const auto first = view.Order(account, symbol, replayed.order_id);
  outcome.list = first ? view.OrderList(account, first->attributes.list_id) : std::nullopt;
  const std::size_t orders = outcome.list ? outcome.list->order_client_ids.size() : 0;
  for (std::size_t index = 0; index < orders; ++index) {
    if (auto order = view.Order(account, symbol, OrderId(replayed.order_id.value() + index))) {
      outcome.listed.push_back(std::move(*order));
    }
  }
}

void RebuildFrom(const HistoryView& view, AccountId account, SymbolId symbol,
                 const ReplayedRequest& replayed, CommandOutcome& outcome) {
  switch (replayed.command_template_id) {
    case sbe::NewOrder::sbeTemplateId():
      return RebuildPlaced(view, account, symbol, replayed, outcome);
    case sbe::CancelOrder::sbeTemplateId():
      // An order never changes after it is cancelled.
      if (auto order = view.Order(account, symbol, replayed.order_id)) {
        outcome.cancelled.push_back(std::move(*order));
      }
      return;
    case sbe::PlaceOrderList::sbeTemplateId():
    case sbe::CancelOrderList::sbeTemplateId():
      return RebuildList(view, account, symbol, replayed, outcome);
    case sbe::CancelReplace::sbeTemplateId():
      RebuildCancelReplace(view, account, symbol, replayed, outcome);
      break;
    default:
      break;
  }
  auto changes =
      view.Changes(account, symbol, replayed.first_position, replayed.first_command_index);
  if (replayed.command_template_id == sbe::CancelAll::sbeTemplateId() &&
      std::cmp_less(changes.size(), replayed.cumulative_quantity)) {
    std::ranges::move(
        view.Changes(account, symbol, PositionOfLaterParts(replayed.id), kDueWorkIndex),
        std::back_inserter(changes));
  }
  for (StoredChange& change : changes) {
    const bool is_in_list = change.order.attributes.list_id != 0;
    if (IsOpen(change.order.status) && is_in_list && change.order.order_id != replayed.order_id) {
      continue;  // the other leg of an OCO, which was amended too
    }
    if (IsOpen(change.order.status)) {
      outcome.amended = std::move(change.order);
      outcome.execution_id = change.execution_id;
    } else {
      outcome.cancelled.push_back(std::move(change.order));
    }
  }
  std::set<std::uint64_t> lists;
  for (const StoredOrder& order : outcome.cancelled) {
    const bool is_new =
        order.attributes.list_id != 0 && lists.insert(order.attributes.list_id).second;
    if (auto list = is_new ? view.OrderList(account, order.attributes.list_id) : std::nullopt) {
      outcome.ended_lists.push_back(std::move(*list));
    }
  }
}

// Returns an empty outcome if history is incomplete, because a partial one would be wrong.
CommandOutcome OutcomeFrom(const HistoryView& view, AccountId account, SymbolId symbol,
                           const ReplayedRequest& replayed) {
  CommandOutcome outcome;
  RebuildFrom(view, account, symbol, replayed, outcome);
  if (!view.status().ok()) {
    outcome = CommandOutcome();
  }
  outcome.replayed = replayed;
  return outcome;
}

}  // namespace

std::string HistoryAccess::CustomerOf(AccountId account) const {
  return std::to_string((keys_ == nullptr ? account : keys_->MainAccountOf(account)).value()) + "#";
}

std::string HistoryAccess::CustomerOf(const ApiCall& call) const {
  return call.identity.account.IsNone() ? CustomerKey(call.peer)
                                        : CustomerOf(call.identity.account);
}

bool HistoryAccess::AskInTurn(const std::string& customer, std::int64_t log_position,
                              Reading read) {
  return turns_.Begin(customer, [this, customer, log_position, read = std::move(read)]() mutable {
    AskUntilComplete(customer, log_position, std::move(read));
  });
}

// The loop asks for the next step, so that queries for later log positions get their turn.
void HistoryAccess::AskUntilComplete(const std::string& customer, std::int64_t log_position,
                                     Reading read) {
  history_.Ask(log_position, [this, &trading = trading_, customer, log_position,
                              read = std::move(read)](const HistoryView& view) mutable {
    if (Completion complete = read(view)) {
      trading.Post([this, customer, complete = std::move(complete)] {
        turns_.End(customer);
        complete();
      });
    } else {
      trading.Post([this, customer, log_position, again = std::move(read)]() mutable {
        AskUntilComplete(customer, log_position, std::move(again));
      });
    }
  });
}

void HistoryAccess::ReadPayments(
    const ApiCall& call, const PaymentQuery& query,
    std::function<void(const ApiCall&, const std::vector<Payment>&)> then) {
  const auto scan = std::make_shared<PaymentScan>();
  Read(
      call, [scan](const HistoryView& /*view*/) { return std::move(scan->payments); },
      std::move(then),
      [query, scan](const HistoryView& view) { return view.books().ScanPayments(query, *scan); });
}

void HistoryAccess::RespondWithOpen(const ApiCall& call, const OpenQuery& query,
                                    std::function<void(JsonWriter&, const OpenPiece&)> write) {
  const std::string customer = CustomerOf(call);
  const auto response = std::make_shared<OpenResponse>(trading_, call, std::move(write),
                                                       [this, customer] { turns_.End(customer); });
  const auto on_piece = [&trading = trading_, response](OpenPiece piece) {
    trading.Post(
        [response, piece = std::move(piece)]() mutable { response->Add(std::move(piece)); });
  };
  if (!turns_.Begin(customer, [this, log_position = state_.PositionToRead(), query, on_piece] {
        history_.ReadOpen(log_position, query, on_piece);
      })) {
    call.Reject(MakeError(ErrorKind::kBusy));
  }
}

void HistoryAccess::RespondWithOpenOrders(
    const ApiCall& call, OpenSelection selection, const SymbolInfo* symbol,
    std::function<void(JsonWriter&, const StoredOrder&)> write) {
  const OpenQuery query{.account = call.identity.account,
                        .selection = selection,
                        .symbol = symbol == nullptr ? std::nullopt : std::optional(symbol->id)};
  RespondWithOpen(call, query,
                  [write = std::move(write)](JsonWriter& json, const OpenPiece& piece) {
                    for (const StoredOrder& order : piece.orders) {
                      write(json, order);
                    }
                  });
}

void HistoryAccess::Rebuild(AccountId account, SymbolId symbol, const ReplayedRequest& replayed,
                            std::function<void(CommandOutcome)> done) {
  const auto read = [account, symbol, replayed, done](const HistoryView& view) -> Completion {
    return [outcome = OutcomeFrom(view, account, symbol, replayed), done]() mutable {
      done(std::move(outcome));
    };
  };
  if (!AskInTurn(CustomerOf(account), state_.log_position, read)) {
    CommandOutcome unknown;
    unknown.replayed = replayed;
    trading_.Post([unknown, done = std::move(done)] { done(unknown); });
  }
}

}  // namespace lockstep
