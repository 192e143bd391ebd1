#include "engine/perpetual/liquidation/haircuts.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <span>
#include <tuple>

#include "engine/perpetual/risk/held_gains.h"
#include "engine/perpetual/risk/margin.h"

namespace lockstep {
namespace {

struct Winner {
  PositionId id;
  std::int64_t gain;

  // Ties go to the older account, then to the long position.
  [[nodiscard]] auto Rank() const { return std::tuple(-gain, id.account, id.is_short); }
};

class LargestGains {
 public:
  LargestGains(const FuturesState& state, std::uint32_t contract, Carried carried) {
    const auto offer = [&](const PositionId& id) {
      const UnsettledGain gain = UnsettledGainOf(state, id);
      Offer({.id = id, .gain = carried == Carried::kCounts ? gain.total() : gain.recent});
    };
    for (std::uint32_t position = state.Contract(contract).first; position != 0;
         position = state.PositionAt(position).next) {
      offer(IdOf(state, position));
    }
    for (const UnsettledTrades::Row& row : state.unsettled.rows()) {
      if (row.contract == contract && state.PositionAt(SlotOf(state, row.id())).lots == 0) {
        offer(row.id());
      }
    }
    std::ranges::sort_heap(all(), {}, &Winner::Rank);
  }

  [[nodiscard]] std::span<Winner> all() { return std::span(winners_).first(count_); }

 private:
  // Until the end, winners_ is a heap with the smallest gain on top.
  void Offer(const Winner& winner) {
    if (winner.gain <= 0 || FuturesState::IsFund(winner.id.account) ||
        (count_ == kMaxHaircuts && winner.Rank() > winners_.front().Rank())) {
      return;
    }
    if (count_ == kMaxHaircuts) {
      std::ranges::pop_heap(all(), {}, &Winner::Rank);
      --count_;
    }
    winners_[count_++] = winner;
    std::ranges::push_heap(all(), {}, &Winner::Rank);
  }

  std::array<Winner, kMaxHaircuts> winners_;
  std::size_t count_ = 0;
};

struct Haircut {
  std::int64_t from_wallet = 0;
  std::int64_t from_isolated = 0;

  [[nodiscard]] std::int64_t amount() const { return from_wallet + from_isolated; }
};

// As much of `wanted` as the account can pay.
Haircut HaircutOf(const FuturesState& state, const PositionId& id, std::int64_t wanted) {
  const MarginGroupHealth cross =
      HealthOf(state, {.account = id.account, .contract = 0, .side = PositionSide::kBoth});
  const std::int64_t recent = UnsettledGainOf(state, id).recent;
  const std::int64_t room =
      std::max({std::int64_t{0}, cross.equity, std::min(recent, cross.equity + cross.mark_losses)});
  const std::uint32_t position = SlotOf(state, id);
  if (state.PositionAt(position).lots == 0 || !state.ContractAccountOf(position).is_isolated) {
    return {.from_wallet = std::min(wanted, room)};
  }
  const std::int64_t in_wallet = HeldForRow(state, state.unsettled[state.unsettled.Find(id)]);
  const std::int64_t from_wallet = std::min({wanted, in_wallet, room});
  const std::int64_t equity = HealthOf(state, state.MarginGroupOf(position)).equity;
  return {.from_wallet = from_wallet,
          .from_isolated = std::clamp<std::int64_t>(equity, 0, wanted - from_wallet)};
}

void Book(FuturesState& state, FuturesHost& host, const PositionId& id, const Haircut& haircut) {
  const std::uint32_t position = SlotOf(state, id);
  const std::uint32_t fund = FuturesState::FundOf(id.contract);
  state.AddWallet(id.account, -haircut.from_wallet);
  if (haircut.from_isolated != 0) {
    state.AddIsolated(position, -haircut.from_isolated);
  }
  state.AddWallet(fund, haircut.amount());
  state.unsettled.Add(id, state.ContractAccountOf(position).is_isolated, -haircut.amount());
  state.unsettled.Add({.account = fund, .contract = id.contract, .is_short = false}, false,
                      haircut.amount());
  host.Report({.change = PositionChangeReason::kHaircut,
               .account = id.account,
               .contract = id.contract,
               .side = id.is_short                           ? PositionSide::kShort
                       : state.Account(id.account).is_hedged ? PositionSide::kLong
                                                             : PositionSide::kBoth,
               .lots = 0,
               .amount = -haircut.amount(),
               .profit = 0});
}

}  // namespace

bool TakeHaircuts(FuturesState& state, FuturesHost& host, std::uint32_t contract, std::int64_t due,
                  Carried carried) {
  const std::int64_t all = due;
  LargestGains largest(state, contract, carried);
  for (const Winner& winner : largest.all()) {
    const Haircut haircut = HaircutOf(state, winner.id, std::min(due, winner.gain));
    if (haircut.amount() == 0) {
      continue;
    }
    due -= haircut.amount();
    Book(state, host, winner.id, haircut);
    if (haircut.from_wallet != 0) {
      state.check_queue.MoveTo(MarginGroupQueue::List::kNow, winner.id.account);
    }
    if (haircut.from_isolated != 0) {
      state.check_queue.MoveTo(MarginGroupQueue::List::kNow,
                               FirstIsolatedNumber(state) + SlotOf(state, winner.id));
    }
  }
  return due != all;
}

std::int64_t SurrenderGains(FuturesState& state, FuturesHost& host, std::uint32_t account,
                            std::int64_t max_amount) {
  std::int64_t left = max_amount;
  state.unsettled.ForEachOf(account, [&](const UnsettledTrades::Row& row) {
    const bool is_in_group =
        !row.is_isolated && state.PositionAt(SlotOf(state, row.id())).lots != 0;
    if (const std::int64_t amount = is_in_group ? 0 : std::min(left, HeldForRow(state, row));
        amount > 0) {
      left -= amount;
      Book(state, host, row.id(), {.from_wallet = amount});
    }
  });
  return max_amount - left;
}

}  // namespace lockstep
