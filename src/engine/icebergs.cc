// Orders of which the book shows only a part: §15 of docs/matching.md.
//
// While such an order is in the book, its Order has the quantity and the leaves of the part that is shown,
// as if the rest did not exist. So the book, the matching loop and the reports of the book need no rule of
// their own. The rest is in the table of triggers.
#include "engine/engine_core.h"
#include "lockstep_sbe/BookAction.h"

namespace lockstep {

RejectReason MatchingEngine::Impl::CheckDisplay(const Symbol& symbol,
                                                const OrderRequest& request) const {
  const std::int64_t display = request.display_lots;
  const bool has_limit =
      request.type != kMarket && request.type != kStopLoss && request.type != kTakeProfit;
  if (!has_limit || request.time_in_force != kGoodTillCancel) {
    return RejectReason::INVALID_TIME_IN_FORCE;
  }
  if (display < 0 || display > request.quantity_lots) {
    return RejectReason::INVALID_DISPLAY_QUANTITY;
  }
  const RejectReason reason = CheckQuantityFilters(symbol, display);
  if (reason != RejectReason::NONE) {
    return reason;
  }
  return (request.quantity_lots - 1) / display >= kMaxParts ? RejectReason::TOO_MANY_PARTS
                                                            : RejectReason::NONE;
}

void MatchingEngine::Impl::HideRest(std::uint32_t slot, std::int64_t most) {
  Order& order = book_.orders[slot];
  if (most == 0 || order.leaves_lots <= most) {
    return;
  }
  const std::int64_t hidden = order.leaves_lots - most;
  digest_ -= TriggerDigest(slot);
  triggers_[slot].hidden_lots = hidden;
  digest_ += TriggerDigest(slot);
  order.leaves_lots -= hidden;
  order.quantity_lots -= hidden;
}

std::int64_t MatchingEngine::Impl::ShowHidden(std::uint32_t slot) {
  Order& order = book_.orders[slot];
  const std::int64_t hidden = triggers_[slot].hidden_lots;
  digest_ -= TriggerDigest(slot);
  triggers_[slot].hidden_lots = 0;
  digest_ += TriggerDigest(slot);
  order.leaves_lots += hidden;
  order.quantity_lots += hidden;
  return order.leaves_lots - hidden;
}

bool MatchingEngine::Impl::IsValidIceberg(std::uint32_t slot, Stage stage,
                                          std::int64_t display_lots,
                                          std::int64_t hidden_lots) const {
  const Order& order = book_.orders[slot];
  return display_lots >= 0 && hidden_lots >= 0 &&
         hidden_lots <= limits::kMaxAmount - order.quantity_lots &&
         (hidden_lots == 0 ||
          (display_lots != 0 && stage == Stage::kBook && order.leaves_lots <= display_lots));
}

void MatchingEngine::Impl::AddHidden(std::uint32_t slot, std::int64_t lots) {
  if (lots != 0) {
    Order& order = book_.orders[slot];
    const std::int64_t shown = order.leaves_lots;
    book_.Reduce(symbols_[order.symbol], slot, -lots);
    order.quantity_lots += lots;
    HideRest(slot, shown);
  }
}

// The next part goes to the end of the queue.
void MatchingEngine::Impl::ShowNext(std::uint32_t slot) {
  Order& order = book_.orders[slot];
  Symbol& symbol = symbols_[order.symbol];
  digest_ -= OrderDigest(order);
  ShowAll(slot);
  HideRest(slot, triggers_[slot].display_lots);
  digest_ += OrderDigest(order);
  const std::uint32_t level = book_.FindLevel(symbol.Side(order.side), order.price_ticks);
  book_.PlaceBehind(symbol, slot, book_.Level(level).last);
  ReportBook(symbol, sbe::BookAction::ADD, order, 0, 0);
}

}  // namespace lockstep
