// Books trades to positions and wallets.
//
// A trade first closes any opposite position, then opens. Closing removes a proportional part of
// the position's cost (the last lot takes the remainder), and realises the difference from the
// notional. So no average price is stored or rounded.
//
// Opening an isolated position transfers notional / leverage from the wallet. Closing returns the
// closed share of the isolated margin, plus the PnL. The remaining margin pays any larger loss.
//
// Funding that the position owes is booked first.
// Cost: constant, plus O(log n) to index the entry price.
#pragma once

#include <cstdint>
#include <optional>

#include "engine/perpetual/risk/risk_host.h"
#include "engine/perpetual/risk/risk_state.h"
#include "engine/state/account_profiles.h"

namespace lockstep {

struct PositionFill {
  std::uint32_t account;
  std::uint32_t contract;
  PositionSide side;
  std::int64_t lots;      // below 0: sold
  std::int64_t notional;  // for all lots; may be below 0 in a takeover
  std::int64_t fee;
  bool keeps_margin;  // an isolated position keeps its margin and the profit until it is closed
  std::int64_t fee_credit = 0;  // for all lots; the lots that open keep their part
};

struct FillResult {
  std::int64_t profit;  // realised
  std::int64_t fee;
  std::int64_t funding;             // owed before the trade and paid now; below 0: received
  std::int64_t fee_credit = 0;      // of the closed lots
  std::uint32_t unsettled_row = 0;  // since rules 10
};

// Requires FuturesState::HasRoomFor. In hedge mode, the fill must not close more than the position.
FillResult BookFill(FuturesState& state, const PositionFill& fill);

// Lots that pass from a position to the contract's insurance fund, without a trade or a fee.
struct Handover {
  PositionChangeReason change;
  std::int64_t lots;  // above 0
  std::int64_t notional;
};
// Books both sides, and reports the change.
void CloseAgainstFund(FuturesState& state, FuturesHost& host, std::uint32_t position,
                      const Handover& handover);

struct FuturesParty {
  std::uint32_t account;
  PositionSide side;
};

// A negative fee is a rebate. Since rules 8, a rebate never exceeds the other side's fee.
struct TradeFees {
  std::int64_t maker;
  std::int64_t taker;
};
[[nodiscard]] TradeFees FeesOfTrade(const FuturesState& state, std::int64_t notional,
                                    const FeeRates& rates);

struct FuturesTrade {
  std::uint32_t contract;
  FuturesParty maker;
  FuturesParty taker;
  bool is_taker_buying;
  std::int64_t lots;
  std::int64_t price_ticks;
  std::optional<FeeRates> rates{};  // the two accounts' rates; if empty, the contract's
};

struct TradeResult {
  FillResult maker;
  FillResult taker;
};

// Books the maker first. Call ChangeOpenOrders for the maker's order afterwards.
TradeResult BookTrade(FuturesState& state, const FuturesTrade& trade);

// Books the matches of one forced order. Its account pays no trading fee.
class ForcedTrades {
 public:
  ForcedTrades(FuturesState& state, const ForcedOrder& order, bool keeps_margin)
      : state_(state), order_(order), keeps_margin_(keeps_margin) {}

  // Requires a price within the order's limit, and no more lots than the order has left.
  // `maker_ppm` is the maker's own fee rate; if it is empty, the contract's rate applies.
  TradeResult Book(const FuturesParty& maker, std::int64_t lots, std::int64_t price_ticks,
                   std::optional<std::int32_t> maker_ppm = {});

  [[nodiscard]] std::int64_t lots() const { return lots_; }
  [[nodiscard]] std::int64_t notional() const { return notional_; }

 private:
  FuturesState& state_;
  const ForcedOrder& order_;
  bool keeps_margin_;
  std::int64_t lots_ = 0;
  std::int64_t notional_ = 0;
};

}  // namespace lockstep
