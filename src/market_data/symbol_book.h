// One symbol's book by price and its resting orders, built from Trade and BookUpdate events, and the symbol
// sequence of the last such event.
//
// Orders may cross while the symbol has the status AUCTION, so the book by price stays frozen until
// trading resumes. An image does not contain the frozen state: after an image, the book by price is
// empty during an auction, and while the orders of a halted auction cross.
//
// Messages include their message header and must have passed the shape check. Their symbolSequence
// must be gapless, as the engine writes it. Images (flag kEventImage) carry the current sequence.
// Threads: one.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <span>
#include <utility>
#include <vector>

#include "lockstep_sbe/TradingStatus.h"
#include "market_data/depth_fold.h"
#include "market_data/resting_orders.h"

namespace lockstep {

class SymbolBook {
 public:
  void ApplyBookUpdate(std::span<const std::byte> message);
  void ApplyTrade(std::span<const std::byte> message);
  void SetStatus(sbe::TradingStatus::Value status);

  // Sets the sequence after an event of the symbol that changes no order.
  void AdvanceTo(std::uint64_t symbol_sequence) { symbol_sequence_ = symbol_sequence; }

  void Clear();

  [[nodiscard]] std::uint64_t symbol_sequence() const { return symbol_sequence_; }
  // Bids, then asks, each in price-time priority. Sorts them first.
  [[nodiscard]] std::vector<FoldedOrder> SortedOrders() const { return orders_.Sorted(); }
  [[nodiscard]] const DepthFold& depth() const { return depth_; }
  [[nodiscard]] DepthFold& depth() { return depth_; }

 private:
  // The change of one level that is held back from the book by price.
  struct Change {
    std::int64_t quantity_lots = 0;
    std::int32_t order_count = 0;
  };

  void Next(std::uint64_t symbol_sequence);
  void AddDepth(BookSide side, std::int64_t price_ticks, std::int64_t quantity_delta_lots,
                std::int32_t order_count_delta);

  [[nodiscard]] std::int64_t BestPrice(BookSide side) const;  // 0: the side is empty
  [[nodiscard]] bool IsCrossed() const;
  void ApplyDeferred();
  void HideIfCrossed();

  std::uint64_t symbol_sequence_ = 0;
  DepthFold depth_;
  bool is_depth_frozen_ = false;
  bool is_hidden_ = false;  // by HideIfCrossed
  std::map<std::pair<BookSide, std::int64_t>, Change> deferred_;
  mutable RestingOrders orders_;
};

}  // namespace lockstep
