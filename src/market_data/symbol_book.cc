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

bool SymbolBook::IsCrossed() const {
  const auto best_of = [this](BookSide side) {
    std::int64_t best_ticks = 0;
    depth_.levels(side).VisitBestFirst([&](std::int64_t price_ticks, const DepthLevel& /*level*/) {
      best_ticks = price_ticks;
      return false;
    });
    return best_ticks;
  };
  const std::int64_t ask_ticks = best_of(BookSide::kSell);
  return ask_ticks != 0 && best_of(BookSide::kBuy) >= ask_ticks;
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
  switch (update.action()) {
    case sbe::BookAction::ADD: {
      const auto side = update.side() == sbe::Side::BUY ? BookSide::kBuy : BookSide::kSell;
      orders_.Add({.order_id = order_id,
                   .price_ticks = price_ticks,
                   .quantity_lots = quantity_lots,
                   .side = side});
      AddDepth(side, price_ticks, quantity_lots, 1);
      break;
    }
    case sbe::BookAction::REDUCE: {
      const FoldedOrder before = orders_.Reduce(order_id, quantity_lots);
      AddDepth(before.side, before.price_ticks, quantity_lots - before.quantity_lots, 0);
      break;
    }
    case sbe::BookAction::REMOVE: {
      const FoldedOrder before = orders_.Remove(order_id);
      AddDepth(before.side, before.price_ticks, -before.quantity_lots, -1);
      break;
    }
    case sbe::BookAction::MOVE: {
      const FoldedOrder before = orders_.Move(order_id, price_ticks, quantity_lots);
      AddDepth(before.side, before.price_ticks, -before.quantity_lots, -1);
      AddDepth(before.side, price_ticks, quantity_lots, 1);
      break;
    }
    default:
      LOCKSTEP_ASSERT(false && "a BookUpdate without a known action");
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
  const FoldedOrder before = orders_.Fill(trade.makerOrderId(), leaves_lots);
  LOCKSTEP_ASSERT(before.quantity_lots - leaves_lots == trade.quantity());
  AddDepth(before.side, before.price_ticks, -trade.quantity(), leaves_lots == 0 ? -1 : 0);
}

void SymbolBook::Clear() {
  symbol_sequence_ = 0;
  orders_.Clear();
  depth_.Clear();
  deferred_.clear();
  is_depth_frozen_ = false;
  is_hidden_ = false;
}

}  // namespace lockstep
