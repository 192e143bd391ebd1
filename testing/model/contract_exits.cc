// docs/reference/futures-rules.md §3, attached exits.
#include <algorithm>
#include <string>

#include "base/limits.h"
#include "testing/model/contracts.h"

namespace lockstep::model {
namespace {

bool ExitWaitsFor(const Symbol& symbol, const Order& exit, const Order& order) {
  const std::string& id = order.client_order_id;
  return exit.is_exit && (exit.exit_lots == 0 || exit.opening_id == 0) &&
         !symbol.orders.contains(exit.opening_id) && exit.account == order.account && !id.empty() &&
         (exit.client_order_id == "tied-sl-" + id || exit.client_order_id == "tied-tp-" + id);
}

}  // namespace

std::string Contracts::OpeningNamedBy(const Order& order) const {
  const std::string& id = order.client_order_id;
  const bool has_prefix = id.starts_with("tied-tp-") || id.starts_with("tied-sl-");
  return futures_.is_fair && order.ends_with_position && has_prefix ? id.substr(8) : "";
}

Reason Contracts::CheckTie(const Symbol& symbol, const Order& order) const {
  const std::string opening = OpeningNamedBy(order);
  bool is_open = false;
  bool has_opposite = false;
  for (const auto& [id, other] : symbol.orders) {
    is_open = is_open || (other.account == order.account && other.client_order_id == opening);
    has_opposite =
        has_opposite || (other.account == order.account && other.side != order.side &&
                         other.position_side == order.position_side && !other.IsReducing());
  }
  if (!opening.empty()) {
    if (order.HasTriggeredLimit() || order.delta != 0 || order.expires_s != 0) {
      return sbe::RejectReason::INVALID_ORDER_TYPE;
    }
    return is_open ? sbe::RejectReason::INVALID_CLIENT_ORDER_ID : sbe::RejectReason::NONE;
  }
  const bool may_wait = futures_.is_fair && (order.quantity != limits::kMaxAmount || has_opposite);
  return order.ends_with_position && ledger_.Closable(KeyOf(order), order.IsBuy()) == 0 && !may_wait
             ? sbe::RejectReason::NO_HOLDING
             : sbe::RejectReason::NONE;
}

void Contracts::TieStop(Symbol& symbol, Order& stop) {
  stop.is_exit = !OpeningNamedBy(stop).empty();
  stop.has_seen_position = ledger_.Closable(KeyOf(stop), stop.IsBuy()) != 0;
  if (stop.is_exit) {
    SetExitLots(symbol, stop, ledger_.Closable(KeyOf(stop), stop.IsBuy()));
  }
}

Reason Contracts::CheckWaitingExits(const Symbol& symbol, const Order& order) {
  for (const auto& [id, exit] : symbol.orders) {
    if (ExitWaitsFor(symbol, exit, order) &&
        (order.HasTrigger() || order.IsReducing() || exit.side == order.side ||
         exit.position_side != order.position_side)) {
      return sbe::RejectReason::INVALID_CLIENT_ORDER_ID;
    }
  }
  return sbe::RejectReason::NONE;
}

void Contracts::ClaimExits(Symbol& symbol, const Order& opening) {
  for (auto& [id, exit] : symbol.orders) {
    if (ExitWaitsFor(symbol, exit, opening)) {
      exit.opening_id = symbol.last_order_id + 1;
      SetExitLots(symbol, exit, 0);
    }
  }
}

void Contracts::AddExitLots(Symbol& symbol, std::uint64_t opening_id, std::int64_t lots) {
  for (auto& [id, exit] : symbol.orders) {
    if (exit.opening_id != 0 && exit.opening_id == opening_id) {
      const std::int64_t max = lots > 0 ? ledger_.Closable(KeyOf(exit), exit.IsBuy()) : INT64_MAX;
      SetExitLots(symbol, exit, std::clamp<std::int64_t>(exit.exit_lots + lots, 0, max));
    }
  }
}

void Contracts::SetExitLots(Symbol& symbol, Order& exit, std::int64_t lots) {
  exit.exit_lots = lots;
  if ((lots == 0) != (exit.stage == Stage::kPending)) {
    symbol.next.remove(exit.id);
    symbol.idle_exits.remove(exit.id);
    exit.stage = lots == 0 ? Stage::kPending : Stage::kReleased;
    (lots == 0 ? symbol.idle_exits : symbol.next).push_back(exit.id);
  }
}

std::int64_t Contracts::ExpiryOf(const Symbol& symbol, const Order& order) {
  if (order.opening_id == 0) {
    return order.exit_lots == 0 ? order.expires_s : 0;
  }
  return order.exit_lots == 0 && !symbol.orders.contains(order.opening_id) ? 1 : 0;
}

}  // namespace lockstep::model
