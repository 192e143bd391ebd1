// A simple market of one symbol, in maps and lists. It writes Trade, BookUpdate and
// SymbolDefinition events as the engine does. It has no accounts: orders are added, removed,
// reduced, repriced and executed at random.
#pragma once

#include <cstddef>
#include <cstdint>
#include <list>
#include <map>
#include <random>
#include <string>
#include <utility>
#include <vector>

#include "base/strong_id.h"
#include "base/threads/event_ring.h"
#include "market_data/resting_orders.h"

namespace lockstep {

class NaiveMarket {
 public:
  NaiveMarket(SymbolId symbol, EventRing& ring, std::uint64_t seed, std::int64_t price_range)
      : symbol_(symbol), ring_(ring), random_(seed), price_range_(price_range) {}

  // The default is "BTCUSDT" with two decimals for prices and five for quantities. Call this before
  // the first event.
  void SetName(std::string name) { name_ = std::move(name); }
  // Sets the engine time of all later entries. By default, the time is derived from the log
  // position.
  void SetTimeNs(std::int64_t time_ns) { time_ns_ = time_ns; }

  void WriteDefinition();
  // Writes the same definition as a query response.
  void WriteDefinitionResponse();
  // Writes the market to any ring as the image of a loaded snapshot.
  void WriteImage(EventRing& ring) const;

  // Applies one random change to the book, which causes one or more events.
  void Step();
  void AddOrder(BookSide side, std::int64_t price_ticks, std::int64_t quantity_lots);
  // Simulates a taker that trades up to `quantity_lots` with the best orders of `maker_side`.
  void Sweep(BookSide maker_side, std::int64_t quantity_lots);
  void EndBatch(std::int64_t position, bool replaying = false);

  // In the order in which OrderBookFold visits them: bids, then asks, each in price-time priority.
  [[nodiscard]] std::vector<FoldedOrder> Orders() const;
  [[nodiscard]] std::uint64_t symbol_sequence() const { return symbol_sequence_; }
  [[nodiscard]] std::uint64_t trade_count() const { return trade_id_; }

 private:
  using Queue = std::list<FoldedOrder>;
  using Levels = std::map<std::int64_t, Queue>;

  Levels& Side(BookSide side) { return side == BookSide::kBuy ? bids_ : asks_; }
  Queue& BestQueue(BookSide side);
  FoldedOrder* RandomOrder();
  void RemoveFromBook(const FoldedOrder& order);
  void WriteDefinitionTo(EventRing& ring, std::uint16_t flags) const;
  void WriteChange(std::uint8_t action, const FoldedOrder& before, const FoldedOrder& after);
  std::int64_t RandomPrice(BookSide side);
  std::uint64_t Roll(std::uint64_t below) { return random_() % below; }

  SymbolId symbol_;
  EventRing& ring_;
  std::mt19937_64 random_;
  std::int64_t price_range_;
  std::string name_ = "BTCUSDT";
  std::int64_t time_ns_ = 0;
  std::int64_t position_ = 0;  // of the last entry
  Levels bids_;
  Levels asks_;
  std::vector<std::uint64_t> ids_;  // ids of all open orders, not sorted
  std::map<std::uint64_t, std::pair<BookSide, std::int64_t>> locations_;
  std::uint64_t order_id_ = 0;
  std::uint64_t trade_id_ = 0;
  std::uint64_t aggregate_trade_id_ = 0;
  std::uint64_t symbol_sequence_ = 0;
};

}  // namespace lockstep
