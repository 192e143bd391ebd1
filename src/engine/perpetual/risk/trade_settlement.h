// Books trades: what they change in holdings and wallets.
//
// A trade first closes what the account holds on the other side, then opens. Closing takes the same
// part of the cost out of the holding (the last lot takes all), and realises the difference to the
// notional. So no average is stored, and none is rounded.
//
// Isolated holdings: opening moves notional / leverage from the wallet; closing returns the closed
// part of the isolated margin and the profit. A loss beyond that is taken from the margin that is
// left.
//
// Funding that the holding owes is booked first.
// Cost: constant, and O(log n) to index the average.
#pragma once

#include <cstdint>
#include <optional>

#include "engine/state/account_profiles.h"
#include "engine/perpetual/risk/risk_host.h"
#include "engine/perpetual/risk/risk_state.h"

namespace lockstep {

struct PositionFill {
  std::uint32_t account;
  std::uint32_t contract;
  HoldingSide side;
  std::int64_t lots;      // below 0: sold
  std::int64_t notional;  // for all lots; may be below 0 in a takeover
  std::int64_t fee;
  bool keeps_margin;  // an isolated holding keeps its margin and the profit until it is closed
};

struct FillResult {
  std::int64_t profit;  // realised
  std::int64_t fee;
  std::int64_t funding;  // what was owed before the trade, and paid now; below 0: received
};

// Requires FuturesState::HasRoomFor, and lots that fit the side: in hedge mode, no more are closed
// than are held.
FillResult BookFill(FuturesState& state, const PositionFill& fill);

// Lots that go from a holding to the fund of its contract, without a trade and without a fee.
struct Handover {
  HoldingChange change;
  std::int64_t lots;  // above 0
  std::int64_t notional;
};
// Books both sides, and reports the change.
void CloseAgainstFund(FuturesState& state, FuturesHost& host, std::uint32_t position,
                      const Handover& handover);

struct FuturesParty {
  std::uint32_t account;
  HoldingSide side;
};

// Below 0: a rebate. Since rules 8 it is at most what the other side pays.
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
  std::optional<FeeRates> rates{};  // those of the two accounts; none: the contract's
};

struct TradeResult {
  FillResult maker;
  FillResult taker;
};

// Books the maker first. Call ChangeOpenOrders for the maker's order afterwards.
TradeResult BookTrade(FuturesState& state, const FuturesTrade& trade);

// The matches of one forced order. Its account pays no fee here.
class ForcedTrades {
 public:
  ForcedTrades(FuturesState& state, const ForcedOrder& order, bool keeps_margin)
      : state_(state), order_(order), keeps_margin_(keeps_margin) {}

  // Requires a price within the order's limit, and no more lots than are left of it.
  // `maker_ppm`: the maker's own rate; none: the contract's.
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
