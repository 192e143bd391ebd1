#include "engine/perpetual/liquidation/deleveraging.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <span>

#include "base/int128.h"
#include "engine/perpetual/pricing/rounding.h"
#include "engine/perpetual/risk/margin.h"
#include "engine/perpetual/risk/margin_group_queue.h"
#include "engine/perpetual/risk/price_heaps.h"
#include "engine/perpetual/risk/risk_host.h"
#include "engine/perpetual/risk/risk_records.h"
#include "engine/perpetual/risk/risk_state.h"
#include "engine/perpetual/liquidation/takeover.h"
#include "engine/perpetual/risk/trade_settlement.h"
#include "engine/config/safeguards.h"

namespace lockstep {
namespace {

// Before rules 8, so many holdings give together, each in proportion to its room.
constexpr std::size_t kGroup = 64;

// The price of a deleveraging, for any number of lots.
struct DeleveragingPrice {
  std::int64_t worth;  // of all lots of the fund
  std::int64_t lots;
  bool is_fund_long;
  bool rounds_up;

  [[nodiscard]] std::int64_t Of(std::int64_t some) const {
    const Int128 product = static_cast<Int128>(worth) * some;
    return ToAmount(rounds_up ? DivideUp(product, lots) : DivideDown(product, lots));
  }
  // What so many lots lose at this price, against their value at a mark.
  [[nodiscard]] Int128 LossOf(const ContractSpec& terms, std::int64_t some,
                              std::int64_t mark) const {
    const Int128 above = Int128{Of(some)} - terms.Value(some, mark);
    return is_fund_long ? above : -above;
  }
};

// One pass through the holdings. All shares are decided before the first one is booked; no booking
// changes the share of another account.
class DeleveragingPass {
 public:
  DeleveragingPass(FuturesState& state, std::uint32_t contract, const DeleveragingPrice& price)
      : state_(state),
        contract_(state.Contract(contract)),
        price_(price),
        walk_(state.averages, FuturesState::AverageHeap(contract, price.is_fund_long)) {}

  // Decides who gives so many lots, as far as somebody has room.
  void PlanFirst(std::int64_t lots) {
    const std::size_t group_size = state_.Has(Safeguard::kAdlOrder) ? 1 : kGroup;
    while (lots > 0) {
      const std::span<Share> group = NextGroup(group_size);
      if (group.empty()) {
        return;
      }
      lots -= Divide(group, lots);
    }
  }

  void PlanSecond(std::int64_t lots) {
    is_second_ = true;
    while (lots > 0) {
      const PriceHeaps::Entry* const next = walk_.Next();
      if (next == nullptr) {
        return;
      }
      const std::int64_t wanted = std::min(lots, std::abs(state_.PositionAt(next->item).lots));
      const std::int64_t given = StaysSolvent(next->item, wanted) ? wanted : 0;
      shares_[count_++] = {.position = next->item, .room = given, .lots = given};
      lots -= given;
    }
  }

  void Book(FuturesHost& host, Deleveraged& done) {
    done.visited += static_cast<std::uint32_t>(count_);
    for (const Share& share : std::span(shares_).first(count_)) {
      if (share.lots == 0) {
        continue;
      }
      done.lots += share.lots;
      CloseAgainstFund(state_, host, share.position,
                       {.change = HoldingChange::kDeleveraging,
                        .lots = share.lots,
                        .notional = price_.Of(share.lots)});
      if (is_second_) {
        state_.looks.MoveTo(MarginGroupQueue::List::kNow,
                            state_.NumberOf(state_.MarginGroupOf(share.position), share.position));
        done.needs_looks = true;
      }
    }
  }

 private:
  struct Share {
    std::uint32_t position;
    std::int64_t room;  // the most lots that it can give
    std::int64_t lots;
  };

  std::span<Share> NextGroup(std::size_t size) {
    const std::size_t first = count_;
    while (count_ < first + size) {
      const PriceHeaps::Entry* const next = walk_.Next();
      if (next == nullptr) {
        break;
      }
      shares_[count_++] = {.position = next->item, .room = RoomOf(next->item), .lots = 0};
    }
    return std::span(shares_).subspan(first, count_ - first);
  }

  // Each gives in proportion to its room. What rounding leaves is given by the first ones, a lot
  // each.
  static std::int64_t Divide(std::span<Share> group, std::int64_t lots) {
    Int128 room = 0;
    for (const Share& share : group) {
      room += share.room;
    }
    const auto wanted = static_cast<std::int64_t>(std::min<Int128>(lots, room));
    std::int64_t given = 0;
    for (Share& share : group) {
      share.lots = room == 0 ? 0 : ToAmount(static_cast<Int128>(wanted) * share.room / room);
      given += share.lots;
    }
    for (Share& share : group) {
      if (given < wanted && share.lots < share.room) {
        ++share.lots;
        ++given;
      }
    }
    return given;
  }

  // The most lots that the holding can give with its scope still healthy.
  [[nodiscard]] std::int64_t RoomOf(std::uint32_t position) const {
    const MarginGroupHealth health = HealthOf(state_, state_.MarginGroupOf(position));
    const std::int64_t held = std::abs(state_.PositionAt(position).lots);
    const auto maintenance = [&](std::int64_t lots) {
      return contract_.terms.Maintenance(contract_.terms.Value(lots, contract_.mark));
    };
    const std::int64_t others = health.maintenance - maintenance(held);
    const auto is_safe = [&](std::int64_t lots) {
      return health.equity - price_.LossOf(contract_.terms, lots, contract_.mark) >
             Int128{others} + maintenance(held - lots);
    };
    if (is_safe(held)) {
      return held;
    }
    std::int64_t low = 0;
    std::int64_t high = held;
    while (high - low > 1) {
      const std::int64_t middle = (low + high) / 2;
      (is_safe(middle) ? low : high) = middle;
    }
    return low;
  }

  // Whether the holding's scope keeps an equity of 0 or more without these lots, at the marks or at the
  // settled marks. Then ADL can also recover what a takeover of the scope costs another fund.
  [[nodiscard]] bool StaysSolvent(std::uint32_t position, std::int64_t lots) const {
    const MarginGroup scope = state_.MarginGroupOf(position);
    const Int128 equity = HealthOf(state_, scope).equity;
    Int128 settled = equity;
    ForEachPosition(state_, scope, [&](std::uint32_t one) {
      settled -=
          GainOf(state_.Contract(state_.ContractAccountOf(one).contract), state_.PositionAt(one));
    });
    return equity >= price_.LossOf(contract_.terms, lots, contract_.mark) ||
           settled >= price_.LossOf(contract_.terms, lots, contract_.settled_mark);
  }

  FuturesState& state_;
  const FuturesContract& contract_;
  DeleveragingPrice price_;
  PriceHeaps::Walk walk_;
  std::array<Share, PriceHeaps::Walk::kMaxItems> shares_;
  std::size_t count_ = 0;
  bool is_second_ = false;
};

}  // namespace

Deleveraged Deleverage(FuturesState& state, FuturesHost& host, std::uint32_t contract,
                       std::int64_t lots, std::int64_t deficit) {
  const std::int64_t held = state.PositionAt(state.PositionOfFund(contract)).lots;
  const DeleveragingPrice price{.worth = WorthOf(state.Contract(contract), held, -deficit),
                                .lots = std::abs(held),
                                .is_fund_long = held > 0,
                                .rounds_up = held > 0 && state.Has(Safeguard::kAdlPrice)};
  Deleveraged done;
  DeleveragingPass first(state, contract, price);
  first.PlanFirst(lots);
  first.Book(host, done);
  if (deficit != 0 && done.lots < lots && state.Has(Safeguard::kAdlSecondPass)) {
    DeleveragingPass second(state, contract, price);
    second.PlanSecond(lots - done.lots);
    second.Book(host, done);
  }
  return done;
}

std::uint8_t DeleveragingRank(const FuturesState& state, std::uint32_t position) {
  constexpr int kRanks = 5;
  const std::uint32_t contract = state.ContractAccountOf(position).contract;
  const std::int64_t lots = state.PositionAt(position).lots;
  const std::uint32_t heap = FuturesState::AverageHeap(contract, lots < 0);
  const PriceHeaps::Entry* const own = lots == 0 ? nullptr : state.averages.Find(heap, position);
  // The keys of short holdings have the opposite sign.
  const Int128 mark = lots < 0 ? -state.Contract(contract).mark : state.Contract(contract).mark;
  if (own == nullptr || own->key >= mark) {
    return 0;
  }
  const Int128 rank = kRanks * (mark - own->key) / (mark - state.averages.Top(heap)->key);
  return static_cast<std::uint8_t>(std::min<Int128>(rank, kRanks - 1));
}

}  // namespace lockstep
