// Decides a market maker's quotes on one side of a book: dense and small near the fair price, sparse
// and large far from it, and uneven everywhere.
//
// Shape: the distance from the fair price is divided into bands of growing width, with up to two
// quotes each. A quote keeps its price, so a price move changes only a few quotes.
// Threads: one at a time.
#pragma once

#include <cstdint>
#include <map>
#include <vector>

#include "apps/demo/demo_markets.h"
#include "apps/demo/demo_random.h"

namespace lockstep {

class QuoteLadder {
 public:
  struct Quote {
    std::uint64_t id;
    std::int64_t price_ticks;
    std::int64_t quantity_lots;
  };
  struct Changes {
    std::vector<std::uint64_t> cancels;
    std::vector<Quote> quotes;
  };

  // `market` must outlive the ladder.
  QuoteLadder(const DemoMarket& market, bool is_buy) : market_(market), is_buy_(is_buy) {}

  // New quotes take their ids from `next_id`. A quote counts as open until Remove, so the next call
  // repeats a cancel that has failed.
  [[nodiscard]] Changes Update(double fair_price, DemoRandom& random, std::uint64_t& next_id);
  // Call when a quote was filled, cancelled or rejected. Ignores an unknown id.
  void Remove(std::uint64_t id) { price_ticks_.erase(id); }

 private:
  const DemoMarket& market_;
  bool is_buy_;
  std::map<std::uint64_t, std::int64_t> price_ticks_;  // of the open quotes, by id
};

}  // namespace lockstep
