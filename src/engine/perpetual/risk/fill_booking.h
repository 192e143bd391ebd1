// The arithmetic of one side of a trade, by the rules in trade_settlement.h. The real state and its
// trial copy (fill_trial.h) share this code.
//
// `Books` represents one position. It provides lots(), cost(), isolated(), wallet(), is_isolated()
// and leverage(), and is changed by AddLots(lots, cost), AddIsolated(amount) and AddWallet(amount).
#pragma once

#include <algorithm>
#include <cstdint>
#include <cstdlib>

#include "base/int128.h"
#include "base/limits.h"
#include "engine/perpetual/pricing/rounding.h"

namespace lockstep {

// Truncated toward zero. A negative fee is a rebate.
constexpr std::int64_t ContractFee(std::int64_t notional, std::int32_t fee_ppm) {
  return ShareOf(notional, fee_ppm, limits::kPpm);
}

struct FillAmounts {
  std::int64_t lots;      // below 0: sold
  std::int64_t notional;  // for all lots; may be below 0 in a takeover
  std::int64_t fee;
  bool keeps_margin;  // an isolated position keeps its margin and the profit until it is closed
  bool isolates_fee;  // closed isolated lots pay their fee out of their proceeds
};

struct BookedAmounts {
  std::int64_t profit = 0;  // realised
  bool overdraws = false;   // closing an isolated position has cost more than its margin
};

// `fee` is paid out of the margin and PnL of the closed lots.
template <class Books>
BookedAmounts BookClosing(Books& books, std::int64_t lots, std::int64_t notional, std::int64_t fee,
                          bool keeps_margin) {
  const std::int64_t held = std::abs(books.lots());
  const std::int64_t sign = books.lots() > 0 ? 1 : -1;
  const std::int64_t cost = ShareOf(books.cost(), lots, held);
  const std::int64_t released = books.isolated() == 0 || (keeps_margin && lots < held)
                                    ? 0
                                    : static_cast<std::int64_t>(DivideDown(
                                          static_cast<Int128>(books.isolated()) * lots, held));
  const std::int64_t profit = sign * notional - cost;
  books.AddLots(-sign * lots, -cost);
  const std::int64_t returned = released + profit - fee;
  if (books.is_isolated() && books.lots() != 0 && (returned < 0 || keeps_margin)) {
    books.AddIsolated(profit - fee);
    return {.profit = profit};
  }
  if (released != 0) {
    books.AddIsolated(-released);
  }
  books.AddWallet(returned);
  return {.profit = profit, .overdraws = books.is_isolated() && returned < 0};
}

template <class Books>
void BookOpening(Books& books, std::int64_t lots, std::int64_t notional) {
  books.AddLots(lots, lots > 0 ? notional : -notional);
  if (books.is_isolated()) {
    const auto margin = static_cast<std::int64_t>(DivideUp(notional, books.leverage()));
    const std::int64_t moved = std::min(margin, std::max<std::int64_t>(0, books.wallet()));
    books.AddWallet(-moved);
    books.AddIsolated(moved);
  }
}

// Debits the fee. The caller credits it to its recipient.
template <class Books>
BookedAmounts BookAmounts(Books& books, const FillAmounts& fill) {
  const std::int64_t lots = std::abs(fill.lots);
  const bool is_closing = (fill.lots > 0) == (books.lots() < 0) && books.lots() != 0;
  const std::int64_t closed = is_closing ? std::min(lots, std::abs(books.lots())) : 0;
  // Most fills only open or only close.
  const std::int64_t closed_notional =
      closed == 0      ? 0
      : closed == lots ? fill.notional
                       : static_cast<std::int64_t>(
                             DivideDown(static_cast<Int128>(fill.notional) * closed, lots));
  const std::int64_t closed_fee =
      closed != 0 && fill.isolates_fee && books.is_isolated() ? ShareOf(fill.fee, closed, lots) : 0;
  const BookedAmounts booked =
      closed == 0 ? BookedAmounts{}
                  : BookClosing(books, closed, closed_notional, closed_fee, fill.keeps_margin);
  if (closed != lots) {
    const std::int64_t opened = lots - closed;
    BookOpening(books, fill.lots > 0 ? opened : -opened, fill.notional - closed_notional);
  }
  if (books.is_isolated() && books.lots() != 0) {
    books.AddIsolated(closed_fee - fill.fee);
  } else {
    books.AddWallet(closed_fee - fill.fee);
  }
  return booked;
}

}  // namespace lockstep
