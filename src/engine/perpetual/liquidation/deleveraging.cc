#include "engine/perpetual/liquidation/deleveraging.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdlib>
#include <span>

#include "engine/perpetual/liquidation/deleveraging_queue.h"
#include "engine/perpetual/liquidation/takeover.h"
#include "engine/perpetual/risk/held_gains.h"
#include "engine/perpetual/risk/margin.h"
#include "engine/perpetual/risk/trade_settlement.h"

namespace lockstep {
namespace {

// Before rules 8, this many positions are reduced together, in proportion to their capacity.
constexpr std::size_t kBatchSize = 64;
// A takeover can leave a frozen position with no equity at all. Since rules 9, the fund gives up this
// many units of rounding, or that position would escape the second pass with its whole gain.
constexpr std::int64_t kMaxWaivedUnits = 200;
// For an entry's budget, this many scores count as one visited position.
constexpr std::uint32_t kScoresPerVisit = 16;

// Returns `max_lots` if they fit, and otherwise bisects.
template <class Fits>
std::int64_t MostLots(std::int64_t max_lots, Fits&& fits) {
  if (fits(max_lots)) {
    return max_lots;
  }
  std::int64_t low = 0;
  std::int64_t high = max_lots;
  while (high - low > 1) {
    const std::int64_t middle = (low + high) / 2;
    (fits(middle) ? low : high) = middle;
  }
  return low;
}

// The price of a deleveraging, for any number of lots.
struct DeleveragingPrice {
  std::int64_t notional;  // of the insurance fund's whole position
  std::int64_t lots;
  bool is_fund_long;
  bool rounds_up;

  [[nodiscard]] std::int64_t Of(std::int64_t some) const {
    const Int128 product = static_cast<Int128>(notional) * some;
    return ToAmount(rounds_up ? DivideUp(product, lots) : DivideDown(product, lots));
  }
  // The loss on some lots at this price, compared with their value at a mark.
  [[nodiscard]] Int128 LossOf(const ContractSpec& spec, std::int64_t some,
                              std::int64_t mark) const {
    const Int128 above = Int128{Of(some)} - spec.Value(some, mark);
    return is_fund_long ? above : -above;
  }
};

// One pass through the positions. All shares are allocated before the first is booked; no booking
// changes another account's share.
class DeleveragingPass {
 public:
  DeleveragingPass(FuturesState& state, std::uint32_t contract, const DeleveragingPrice& price,
                   AdlLimit limit)
      : state_(state),
        contract_(state.Contract(contract)),
        price_(price),
        limit_(limit),
        queue_(state, contract, price.is_fund_long) {}

  // Allocates the lots to positions, as far as they have capacity.
  void PlanFirst(std::int64_t lots) {
    const std::size_t batch_size = state_.Has(Safeguard::kAdlOrder) ? 1 : kBatchSize;
    while (lots > 0) {
      const std::span<Share> batch = NextBatch(batch_size);
      if (batch.empty()) {
        return;
      }
      lots -= Allocate(batch, lots);
    }
  }

  void PlanSecond(std::int64_t lots) {
    is_second_ = true;
    while (lots > 0) {
      const std::uint32_t next = queue_.Next();
      if (next == 0) {
        return;
      }
      const Int128 max_loss = MaxLossOf(next);
      const std::int64_t wanted =
          MostLots(std::min(lots, std::abs(state_.PositionAt(next).lots)), [&](std::int64_t some) {
            return price_.LossOf(contract_.spec, some, contract_.mark) <= max_loss;
          });
      const std::int64_t shortfall = ShortfallOf(next, wanted);
      const std::int64_t allocated =
          shortfall <= (state_.Has(Safeguard::kAdlScore) ? kMaxWaivedUnits : 0) ? wanted : 0;
      shares_[count_++] = {
          .position = next, .capacity = allocated, .lots = allocated, .waived = shortfall};
      lots -= allocated;
    }
  }

  void Book(FuturesHost& host, Deleveraged& done) {
    done.visited += static_cast<std::uint32_t>(count_) + queue_.valued() / kScoresPerVisit;
    for (const Share& share : std::span(shares_).first(count_)) {
      if (share.lots == 0) {
        continue;
      }
      done.lots += share.lots;
      CloseAgainstFund(state_, host, share.position,
                       {.change = PositionChangeReason::kDeleveraging,
                        .lots = share.lots,
                        .notional = price_.Of(share.lots) +
                                    (price_.is_fund_long ? -share.waived : share.waived)});
      if (is_second_) {
        state_.check_queue.MoveTo(
            MarginGroupQueue::List::kNow,
            MarginGroupNumber(state_, state_.MarginGroupOf(share.position), share.position));
        done.needs_checks = true;
      }
    }
  }

 private:
  struct Share {
    std::uint32_t position;
    std::int64_t capacity;  // the max lots that can be closed
    std::int64_t lots;
    std::int64_t waived;
  };

  std::span<Share> NextBatch(std::size_t size) {
    const std::size_t first = count_;
    while (count_ < first + size) {
      const std::uint32_t next = queue_.Next();
      if (next == 0) {
        break;
      }
      shares_[count_++] = {.position = next, .capacity = CapacityOf(next), .lots = 0, .waived = 0};
    }
    return std::span(shares_).subspan(first, count_ - first);
  }

  // Allocates in proportion to capacity. The first positions take the rounding remainder, one lot
  // each.
  static std::int64_t Allocate(std::span<Share> batch, std::int64_t lots) {
    Int128 capacity = 0;
    for (const Share& share : batch) {
      capacity += share.capacity;
    }
    const auto wanted = static_cast<std::int64_t>(std::min<Int128>(lots, capacity));
    std::int64_t allocated = 0;
    for (Share& share : batch) {
      share.lots =
          capacity == 0 ? 0 : ToAmount(static_cast<Int128>(wanted) * share.capacity / capacity);
      allocated += share.lots;
    }
    for (Share& share : batch) {
      if (allocated < wanted && share.lots < share.capacity) {
        ++share.lots;
        ++allocated;
      }
    }
    return allocated;
  }

  // The max lots that can be closed while the position's margin group stays healthy.
  [[nodiscard]] std::int64_t CapacityOf(std::uint32_t position) const {
    const MarginGroupHealth health = HealthOf(state_, state_.MarginGroupOf(position));
    const std::int64_t held = std::abs(state_.PositionAt(position).lots);
    const auto maintenance = [&](std::int64_t lots) {
      return contract_.spec.Maintenance(contract_.spec.Value(lots, contract_.mark));
    };
    const std::int64_t others = health.maintenance - maintenance(held);
    const Int128 max_loss = MaxLossOf(position);
    return MostLots(held, [&](std::int64_t lots) {
      const Int128 loss = price_.LossOf(contract_.spec, lots, contract_.mark);
      return loss <= max_loss && health.equity - loss > Int128{others} + maintenance(held - lots);
    });
  }

  [[nodiscard]] Int128 MaxLossOf(std::uint32_t position) const {
    if (limit_ == AdlLimit::kEquity) {
      return INT64_MAX;
    }
    const UnsettledGain gain = UnsettledGainOf(state_, IdOf(state_, position));
    if (limit_ == AdlLimit::kEarlyTrade) {
      const Int128 value =
          std::abs(contract_.spec.Value(state_.PositionAt(position).lots, contract_.mark));
      const bool is_early =
          Int128{-gain.carried} * limits::kPpm > value * contract_.spec.tiers[0].rate_ppm;
      return is_early ? INT64_MIN : INT64_MAX;
    }
    // A position without a gain gets no allowance for rounding, or each round would take that again.
    return gain.total() > 0 ? Int128{gain.total()} + kMaxWaivedUnits : INT64_MIN;
  }

  // What the margin group lacks for an equity of 0 without these lots, at the current or the
  // settled marks. ADL can then also recover what a takeover of the group costs another insurance
  // fund.
  [[nodiscard]] std::int64_t ShortfallOf(std::uint32_t position, std::int64_t lots) const {
    const MarginGroup group = state_.MarginGroupOf(position);
    const Int128 equity = HealthOf(state_, group).equity;
    Int128 settled = equity;
    ForEachPosition(state_, group, [&](std::uint32_t slot) {
      settled -=
          GainOf(state_.Contract(state_.ContractAccountOf(slot).contract), state_.PositionAt(slot));
    });
    return ToAmount(std::max<Int128>(
        0, std::min(price_.LossOf(contract_.spec, lots, contract_.mark) - equity,
                    price_.LossOf(contract_.spec, lots, contract_.settled_mark) - settled)));
  }

  FuturesState& state_;
  const FuturesContract& contract_;
  DeleveragingPrice price_;
  AdlLimit limit_;
  DeleveragingQueue queue_;
  std::array<Share, DeleveragingQueue::kMaxPositions> shares_;
  std::size_t count_ = 0;
  bool is_second_ = false;
};

// A query cannot value a whole side, so the positions with the best entry prices stand for it.
std::int64_t HighScoreOf(const FuturesState& state, std::uint32_t heap) {
  constexpr std::uint32_t kSample = 16;
  PriceHeaps::Walk walk(state.averages, heap);
  std::int64_t highest = 1;
  for (std::uint32_t left = std::min(kSample, state.averages.Size(heap)); left != 0; --left) {
    highest = std::max(highest, DeleveragingScore(state, walk.Next()->item));
  }
  return highest;
}

}  // namespace

Deleveraged Deleverage(FuturesState& state, FuturesHost& host, std::uint32_t contract,
                       std::int64_t lots, std::int64_t deficit, AdlLimit limit) {
  const std::int64_t held = state.PositionAt(state.PositionOfFund(contract)).lots;
  const DeleveragingPrice price{.notional = WorthOf(state.Contract(contract), held, -deficit),
                                .lots = std::abs(held),
                                .is_fund_long = held > 0,
                                .rounds_up = held > 0 && state.Has(Safeguard::kAdlPrice)};
  Deleveraged done;
  DeleveragingPass first(state, contract, price, limit);
  first.PlanFirst(lots);
  first.Book(host, done);
  if (deficit != 0 && done.lots < lots && state.Has(Safeguard::kAdlSecondPass)) {
    DeleveragingPass second(state, contract, price, limit);
    second.PlanSecond(lots - done.lots);
    second.Book(host, done);
  }
  return done;
}

std::uint8_t DeleveragingRank(const FuturesState& state, std::uint32_t position) {
  constexpr int kRanks = 5;
  const std::uint32_t contract = state.ContractAccountOf(position).contract;
  const std::int64_t lots = state.PositionAt(position).lots;
  const std::uint32_t heap = AverageHeap(contract, lots < 0);
  if (state.Has(Safeguard::kAdlScore)) {
    const Int128 score = DeleveragingScore(state, position);
    return static_cast<std::uint8_t>(
        score <= 0 ? 0 : std::min<Int128>(kRanks * score / HighScoreOf(state, heap), kRanks - 1));
  }
  const PriceHeaps::Entry* const own = lots == 0 ? nullptr : state.averages.Find(heap, position);
  // The keys of short positions are negated.
  const Int128 mark = lots < 0 ? -state.Contract(contract).mark : state.Contract(contract).mark;
  if (own == nullptr || own->key >= mark) {
    return 0;
  }
  const Int128 rank = kRanks * (mark - own->key) / (mark - state.averages.Top(heap)->key);
  return static_cast<std::uint8_t>(std::min<Int128>(rank, kRanks - 1));
}

}  // namespace lockstep
