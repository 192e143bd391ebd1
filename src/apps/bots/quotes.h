// A market maker's quotes on one side. Each is a LIMIT_MAKER order, which is replaced when the
// price moves away or the order is half filled.
//
// Threads: one caller at a time.
// Errors: see SpotApi. Rejects are counted, not returned.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>

#include "base/status.h"
#include "client/rest/spot_api.h"
#include "client/rest/spot_responses.h"

namespace lockstep {

class Quotes {
 public:
  static constexpr std::size_t kLevels = 8;

  Quotes(SpotApi& api, const SpotSymbol& symbol, bool is_buy)
      : api_(api), symbol_(symbol), is_buy_(is_buy) {}

  // Updates one level's quote around `fair_price`. `own_opposite_e8` is the maker's best price on
  // the other side, which the quote must not cross or lock; 0 if there is none.
  Status Refresh(std::size_t level, double fair_price, std::int64_t own_opposite_e8);
  void OnReport(const SpotReport& report);

  // The best quoted price; 0 if there is no quote.
  [[nodiscard]] std::int64_t BestE8() const;
  [[nodiscard]] std::uint64_t commands() const { return commands_; }
  [[nodiscard]] std::uint64_t rejects() const { return rejects_; }

 private:
  struct Quote {
    std::uint64_t order_id = 0;  // 0: no live order
    std::int64_t price_e8 = 0;
    std::int64_t quantity_e8 = 0;
    std::int64_t executed_e8 = 0;
  };

  [[nodiscard]] std::int64_t PriceE8(std::size_t level, double fair_price) const;
  Status Cancel(Quote& quote);
  Status Place(Quote& quote, std::int64_t price_e8);
  // Returns true if `result` has a value. Otherwise counts a reject, or stores another error in
  // `status`.
  template <class Value>
  bool CheckResult(const Result<Value>& result, Status& status);

  SpotApi& api_;
  SpotSymbol symbol_;
  bool is_buy_;
  std::array<Quote, kLevels> quotes_;
  std::uint64_t commands_ = 0;
  std::uint64_t rejects_ = 0;
};

}  // namespace lockstep
