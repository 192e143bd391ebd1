// The quotes of one side. Each is a LIMIT_MAKER order, which is replaced when the price has moved
// away or half of the order is executed.
//
// Threads: one caller at a time.
// Errors: those of SpotApi, except for rejects, which are counted.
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

  // Updates the quote of one level around `fair_price`. `own_opposite_e8`: the price of the own
  // quotes on the other side, which it must not reach; 0: there are none.
  Status Refresh(std::size_t level, double fair_price, std::int64_t own_opposite_e8);
  // Processes a report about an order of the account.
  void OnReport(const SpotReport& report);

  // The own price that is closest to the other side; 0: there is no quote.
  [[nodiscard]] std::int64_t BestE8() const;
  [[nodiscard]] std::uint64_t commands() const { return commands_; }
  [[nodiscard]] std::uint64_t rejects() const { return rejects_; }

 private:
  struct Quote {
    std::uint64_t order_id = 0;  // 0: there is none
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
  bool Took(const Result<Value>& result, Status& status);

  SpotApi& api_;
  SpotSymbol symbol_;
  bool is_buy_;
  std::array<Quote, kLevels> quotes_;
  std::uint64_t commands_ = 0;
  std::uint64_t rejects_ = 0;
};

}  // namespace lockstep
