#include "engine/commands/connection_guards.h"

#include <algorithm>

#include "engine/book/symbol.h"
#include "engine/commands/held_countdowns.h"
#include "engine/matching/mass_cancels.h"
#include "engine/memory/keyed_table.h"
#include "engine/state/order_table.h"
#include "engine/state/order_visits.h"
#include "engine/state/pair_table.h"
#include "engine/state/pending_work.h"
#include "protocol/commands.h"
#include "protocol/entry.h"
#include "protocol/rules.h"
#include "protocol/sessions.h"

namespace lockstep {
namespace {

bool PlacesOrders(std::span<const std::byte> command) {
  const std::uint16_t id = ReadMessageHeader(command).template_id;
  return id == sbe::NewOrder::sbeTemplateId() || id == sbe::CancelReplace::sbeTemplateId() ||
         id == sbe::PlaceOrderList::sbeTemplateId();
}

}  // namespace

OrderBinder::OrderBinder(const EngineState& state, std::span<const std::byte> command,
                         const ConnectionName& connection)
    : symbol_(PlacesOrders(command) ? state.symbols.Find(SymbolNamedBy(command)) : kNoSymbol),
      first_id_(state.symbols[symbol_].record.last_order_id + 1),
      connection_(connection) {}

void OrderBinder::Bind(EngineState& state) const {
  if (symbol_ == kNoSymbol) {
    return;
  }
  const Symbol& symbol = state.symbols[symbol_];
  // In a contract, any further ids belong to the stops that the order has triggered.
  const std::uint64_t last_id =
      std::min(symbol.record.last_order_id, symbol.is_contract ? first_id_ : UINT64_MAX);
  for (std::uint64_t id = first_id_; id <= last_id; ++id) {
    OpenGuards(state).Bind(state.orders.Find(symbol_, id), {id, symbol_, connection_});
  }
}

bool BindsOrders(const EngineState& state, std::uint16_t options) {
  return (options & kSessionCancelsOwnOrders) != 0 && CancelsOnDisconnect(options) &&
         state.rules() >= kRulesOfOrderGuards;
}

std::uint64_t CancelAfterDisconnect(EngineState& state, Matcher& matcher, std::uint64_t account_id,
                                    bool only_own, std::uint64_t& budget) {
  const AccountSlot account = state.accounts.Find(account_id);
  if (!only_own) {
    HeldCountdowns(state).OnDisconnect(account);
    matcher.mass_cancels().CancelWaiting(account_id, {});
  }
  const CancelFilter filter = {.group = only_own ? CancelFilter::kOrphans : std::uint8_t{0}};
  return matcher.mass_cancels().CancelWithin(budget, account, filter, EndReason::DISCONNECT).count;
}

// From the last row to the first, because the last row fills the place of an erased one.
void ConnectionGuards::EndDeadConnections(std::uint64_t writer) {
  if (!HasConnections() || !HasOtherWriter(writer)) {
    return;
  }
  GuardTable& table = *state_.guards;
  table.writer = NonZero(writer);
  std::uint64_t budget = matcher_.mass_cancels().Budget();
  for (std::size_t i = table.connections.rows().size(); i-- != 0;) {
    const auto row = table.connections.rows()[i];
    if (row.key[2] != table.writer) {
      table.connections.Erase(row.key);
      reporter_.Unsolicited([&] {
        CancelAfterDisconnect(state_, matcher_, row.key[0], row.value == kCommandGuardsOwnOrders,
                              budget);
      });
    }
  }
}

bool ConnectionGuards::BeginCommand(std::span<const std::byte> command, std::uint64_t writer) {
  binder_ = {};
  if (state_.rules() < kRulesOfOrderGuards) {
    return true;
  }
  const CommandContext& context = current_.context;
  const bool only_own = (context.flags & kCommandGuardsAccount) == 0;
  GuardTable& table = OpenGuards(state_);
  const TableKey key = {context.account, context.origin_session, NonZero(writer)};
  const bool is_known = table.connections.Find(key) != nullptr;

  if ((context.flags & kCommandEndsConnection) != 0) {
    if (is_known) {
      table.connections.Erase(key);
    }
    std::uint64_t budget = matcher_.mass_cancels().Budget();
    reporter_.events().WriteCancelAllReport(
        0, CancelAfterDisconnect(state_, matcher_, context.account, only_own, budget));
    return false;
  }
  if (!is_known && table.connections.HasRoom(GuardTable::kMaxConnections)) {
    // Dead connections remain while timed work is suspended.
    table.writer = HasConnections() && HasOtherWriter(writer) ? 0 : key[2];
    table.connections.Put(key, only_own ? kCommandGuardsOwnOrders : kCommandGuardsAccount);
  } else if (!is_known && PlacesOrders(command)) {
    reporter_.events().WriteReject(0, RejectReason::EXCHANGE_FULL, 0, {});
    return false;
  }
  if (only_own) {
    binder_ = OrderBinder(state_, command, {.id = key[1], .writer = key[2]});
  }
  return true;
}

bool ConnectionGuards::CancelForMigration(SymbolSlot symbol, std::uint64_t& budget) {
  const PairTable& pairs = state_.orders.pairs;
  MassCancels& cancels = matcher_.mass_cancels();
  bool is_done = true;
  bool may_have_bound_orders = false;
  const auto cancel = [&](std::uint64_t account_id, bool only_own) {
    const AccountSlot account = state_.accounts.Find(account_id);
    if (only_own) {
      may_have_bound_orders |= pairs[pairs.Find(account, symbol)].open_count != 0;
    } else {
      is_done &=
          cancels.CancelWithin(budget, account, {.symbol = symbol}, EndReason::MIGRATION).is_done;
    }
  };
  if (state_.sessions != nullptr && state_.rules() >= kRulesOfOrderGuards) {
    for (const auto& [key, session] : state_.sessions->sessions.rows()) {
      if (session.connection != 0 && CancelsOnDisconnect(session.options)) {
        cancel(key[0], BindsOrders(state_, session.options));
      }
    }
  }
  if (HasConnections()) {
    for (const auto& [key, flag] : state_.guards->connections.rows()) {
      cancel(key[0], flag == kCommandGuardsOwnOrders);
    }
  }
  // By pair, so that an account's many connections do not multiply the visits to its orders.
  if (may_have_bound_orders) {
    for (const std::uint32_t pair : pairs.slots()) {
      is_done &= pairs[pair].symbol != symbol || CancelBoundOrders(pair, budget);
    }
  }
  return is_done;
}

bool ConnectionGuards::CancelBoundOrders(std::uint32_t pair, std::uint64_t& budget) {
  const OrderTable& orders = state_.orders;
  const auto cancel = [&](OrderSlot slot) {
    if (BindingOf(state_, slot) != nullptr) {
      matcher_.Cancel(slot, EndReason::MIGRATION);
    } else {
      ++budget;  // or the account's other orders could put the freeze off forever
    }
  };
  return VisitToCancel(orders, PairCursor::AtStart(orders.pairs[pair]), budget, cancel).IsAtEnd();
}

}  // namespace lockstep
