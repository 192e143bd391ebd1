#include "market_data/symbol_book.h"

#include "base/assert.h"
#include "lockstep_sbe/BookUpdate.h"
#include "lockstep_sbe/Trade.h"
#include "protocol/commands.h"
#include "protocol/entry.h"

namespace lockstep {

void SymbolBook::Next(std::uint64_t symbol_sequence) {
  // A gap would make the published book wrong, so abort instead.
  LOCKSTEP_ASSERT(symbol_sequence == symbol_sequence_ + 1);
  symbol_sequence_ = symbol_sequence;
}

void SymbolBook::AddDepth(BookSide side, std::int64_t price_ticks, std::int64_t quantity_delta_lots,
                          std::int32_t order_count_delta) {
  if (is_depth_frozen_) [[unlikely]] {
    Change& change = deferred_[{side, price_ticks}];
    change.quantity_lots += quantity_delta_lots;
    change.order_count += order_count_delta;
    return;
  }
  depth_.Add(side, price_ticks, quantity_delta_lots, order_count_delta);
}

void SymbolBook::SetStatus(sbe::TradingStatus::Value status) {
  if (status == sbe::TradingStatus::AUCTION) {
    is_depth_frozen_ = true;
    is_hidden_ = false;
  } else if (status == sbe::TradingStatus::TRADING || status == sbe::TradingStatus::POST_ONLY) {
    ApplyDeferred();
  } else if (is_hidden_) {
    // While a migration copies orders, old and new ones may cross for a moment.
    ApplyDeferred();
    HideIfCrossed();
  }
}

void SymbolBook::ApplyDeferred() {
  is_depth_frozen_ = false;
  is_hidden_ = false;
  for (const auto& [level, change] : std::exchange(deferred_, {})) {
    if (change.quantity_lots != 0 || change.order_count != 0) {
      depth_.Add(level.first, level.second, change.quantity_lots, change.order_count);
    }
  }
}

std::int64_t SymbolBook::BestPrice(BookSide side) const {
  std::int64_t best_ticks = 0;
  depth_.levels(side).VisitBestFirst([&](std::int64_t price_ticks, const DepthLevel& /*level*/) {
    best_ticks = price_ticks;
    return false;
  });
  return best_ticks;
}

bool SymbolBook::IsCrossed() const {
  const std::int64_t ask_ticks = BestPrice(BookSide::kSell);
  return ask_ticks != 0 && BestPrice(BookSide::kBuy) >= ask_ticks;
}

void SymbolBook::HideIfCrossed() {
  if (is_depth_frozen_ || !IsCrossed()) {
    return;
  }
  for (const BookSide side : {BookSide::kBuy, BookSide::kSell}) {
    depth_.levels(side).VisitBestFirst([&](std::int64_t price_ticks, const DepthLevel& level) {
      deferred_[{side, price_ticks}] = {
          .quantity_lots = level.quantity_lots,
          .order_count = static_cast<std::int32_t>(level.order_count)};
      return true;
    });
  }
  depth_.Clear();
  is_depth_frozen_ = true;
  is_hidden_ = true;
}

void SymbolBook::ApplyBookUpdate(std::span<const std::byte> message) {
  auto update = Decode<sbe::BookUpdate>(message);
  const bool image = (update.header().flags() & kEventImage) != 0;
  if (image) {
    symbol_sequence_ = update.header().symbolSequence();
  } else {
    Next(update.header().symbolSequence());
  }
  const std::uint64_t order_id = update.orderId();
  const std::int64_t price_ticks = update.price();
  const std::int64_t quantity_lots = update.quantity();
  const auto side = update.side() == sbe::Side::BUY ? BookSide::kBuy : BookSide::kSell;
  const sbe::BookAction::Value action = update.action();
  if (action == sbe::BookAction::REDUCE || action == sbe::BookAction::REMOVE) {
    orders_.Reduce(order_id, quantity_lots);
    AddDepth(side, price_ticks, quantity_lots - update.oldQuantity(), quantity_lots == 0 ? -1 : 0);
  } else {
    if (action == sbe::BookAction::MOVE) {
      AddDepth(side, update.oldPrice(), -update.oldQuantity(), -1);
    }
    orders_.Join({order_id, price_ticks, quantity_lots, side});
    AddDepth(side, price_ticks, quantity_lots, 1);
  }
  if (image) {
    HideIfCrossed();
    depth_.ForgetChanges();
  }
}

void SymbolBook::ApplyTrade(std::span<const std::byte> message) {
  auto trade = Decode<sbe::Trade>(message);
  Next(trade.header().symbolSequence());
  const std::int64_t leaves_lots = trade.makerLeavesQuantity();
  orders_.Reduce(trade.makerOrderId(), leaves_lots);
  if (is_depth_frozen_) [[unlikely]] {
    ApplyDeferred();
  }
  // An auction uncrosses the book at one price, and takes its makers from the best level.
  const auto side = trade.takerSide() == sbe::Side::BUY ? BookSide::kSell : BookSide::kBuy;
  AddDepth(side, IsCrossed() ? BestPrice(side) : trade.price(), -trade.quantity(),
           leaves_lots == 0 ? -1 : 0);
}

void SymbolBook::Clear() {
  symbol_sequence_ = 0;
  orders_ = {};
  depth_.Clear();
  deferred_.clear();
  is_depth_frozen_ = false;
  is_hidden_ = false;
}

}  // namespace lockstep
