#include "engine/perpetual/risk/risk_state.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <cstdlib>

#include "base/int128.h"
#include "engine/memory/arena.h"
#include "engine/memory/hash.h"
#include "engine/memory/hash_index.h"
#include "engine/memory/slot_pool.h"
#include "engine/perpetual/pricing/rounding.h"
#include "engine/perpetual/risk/contract_spec.h"
#include "engine/perpetual/risk/margin_group_queue.h"
#include "engine/perpetual/risk/price_heaps.h"
#include "engine/perpetual/risk/risk_records.h"

namespace lockstep {
namespace {

// Each fund has a stake as well.
std::size_t StakesOf(const FuturesSizes& sizes) { return sizes.stakes + sizes.contracts; }
std::size_t HoldingsOf(const FuturesSizes& sizes) { return 2 * (StakesOf(sizes) + 1); }

// What an amount belongs to, for the digest.
std::uint64_t PlaceOf(std::uint32_t account, std::uint32_t contract, std::uint32_t holding) {
  return std::uint64_t{account} << 32U | std::uint64_t{contract} << 1U | holding % 2;
}
constexpr std::uint64_t kWallet = 1;
constexpr std::uint64_t kIsolated = 2;
constexpr std::uint64_t kLots = 3;
constexpr std::uint64_t kCost = 4;
constexpr std::uint64_t kPot = 5;
constexpr std::uint64_t kFees = 6;
constexpr std::uint64_t kPaidIn = 7;

}  // namespace

std::size_t FuturesState::ArenaBytes(const FuturesSizes& sizes) {
  return Arena::BytesFor<FuturesAccount>(sizes.accounts + 1) +
         Arena::BytesFor<FuturesAccount>(sizes.contracts + 1) +
         Arena::BytesFor<FuturesContract>(sizes.contracts + 1) +
         SlotPool<Stake>::ArenaBytes(StakesOf(sizes)) + HashIndex::ArenaBytes(StakesOf(sizes)) +
         2 * PriceHeaps::ArenaBytes(HoldingsOf(sizes), sizes.contracts + 1) +
         PriceHeaps::ArenaBytes(HoldingsOf(sizes), 2 * (sizes.contracts + 1)) +
         ScopeQueue::ArenaBytes(sizes.accounts + 1 + HoldingsOf(sizes));
}

FuturesState::FuturesState(Arena& arena, const FuturesSizes& sizes)
    : lows(arena, HoldingsOf(sizes), sizes.contracts + 1),
      highs(arena, HoldingsOf(sizes), sizes.contracts + 1),
      averages(arena, HoldingsOf(sizes), 2 * (sizes.contracts + 1)),
      looks(arena, sizes.accounts + 1 + HoldingsOf(sizes)),
      sizes_(sizes),
      accounts_(arena.Array<FuturesAccount>(sizes.accounts + 1)),
      funds_(arena.Array<FuturesAccount>(sizes.contracts + 1)),
      contracts_(arena.Array<FuturesContract>(sizes.contracts + 1)),
      stakes_(arena, StakesOf(sizes)),
      index_(arena, StakesOf(sizes)),
      first_isolated_(static_cast<std::uint32_t>(sizes.accounts + 1)),
      most_stakes_(sizes.stakes) {}

void FuturesState::Reset() {
  lows.Reset();
  highs.Reset();
  averages.Reset();
  looks.Reset();
  next_alarms = 0;
  is_settled = false;
  fee_floor = 0;
  stakes_.Reset();
  index_.Reset();
  last_contract_ = 0;
  fund_stakes_ = 0;
  opened_ = 0;
  sums_ = {};
  digest_ = 0;
}

std::uint32_t FuturesState::FindStake(std::uint32_t account, std::uint32_t contract) const {
  return index_.Find(DenseHash(contract, account), [&](std::uint32_t slot) {
    return stakes_[slot].account == account && stakes_[slot].contract == contract;
  });
}

HoldingSide FuturesState::SideOf(std::uint32_t holding) const {
  if (holding % 2 == 1) {
    return HoldingSide::kShort;
  }
  return Account(StakeOf(holding).account).is_hedged ? HoldingSide::kLong : HoldingSide::kBoth;
}

Scope FuturesState::ScopeOf(std::uint32_t holding) const {
  const Stake& stake = StakeOf(holding);
  if (!stake.is_isolated) {
    return {.account = stake.account, .contract = 0, .side = HoldingSide::kBoth};
  }
  return {.account = stake.account, .contract = stake.contract, .side = SideOf(holding)};
}

Scope FuturesState::ScopeOfNumber(std::uint32_t number) const {
  if (number < first_isolated_) {
    return {.account = number, .contract = 0, .side = HoldingSide::kBoth};
  }
  return ScopeOf(number - first_isolated_);
}

std::int32_t FuturesState::LeverageOf(std::uint32_t account, std::uint32_t contract) const {
  const std::uint32_t stake = FindStake(account, contract);
  return stake != 0 ? stakes_[stake].leverage
                    : std::min(kFirstLeverage, contracts_[contract].terms.HighestLeverage());
}

bool FuturesState::HasRoomFor(std::uint32_t account, std::uint32_t contract) const {
  if (FindStake(account, contract) != 0) {
    return true;
  }
  const FuturesAccount& owner = Account(account);
  return (owner.stakes + 1U) * (owner.is_hedged ? 2 : 1) <= kMaxHoldings &&
         stakes_.in_use() - fund_stakes_ < most_stakes_;
}

std::uint32_t FuturesState::OpenStake(std::uint32_t account, std::uint32_t contract) {
  const std::uint32_t known = FindStake(account, contract);
  if (known != 0) {
    return known;
  }
  const std::uint32_t slot = stakes_.Take();
  FuturesAccount& owner = Account(account);
  Stake& stake = stakes_[slot];
  stake = {};
  stake.account = account;
  stake.contract = contract;
  stake.leverage = std::min(kFirstLeverage, contracts_[contract].terms.HighestLeverage());
  stake.next = owner.first_stake;
  if (owner.first_stake != 0) {
    stakes_[owner.first_stake].previous = slot;
  }
  owner.first_stake = slot;
  ++owner.stakes;
  fund_stakes_ += IsFund(account) ? 1U : 0U;
  last_contract_ = std::max(last_contract_, contract);  // each one has the stake of its fund
  index_.Insert(DenseHash(contract, account), slot);
  return slot;
}

bool FuturesState::IsEmpty(std::uint32_t stake) const {
  const Stake& one = stakes_[stake];
  const auto is_unused = [](const Holding& holding) {
    return holding.lots == 0 && holding.open_buys == 0 && holding.open_sells == 0;
  };
  return !one.is_isolated && is_unused(one.holdings[0]) && is_unused(one.holdings[1]) &&
         one.leverage == std::min(kFirstLeverage, contracts_[one.contract].terms.HighestLeverage());
}

void FuturesState::ForgetScopes(std::uint32_t stake) {
  for (std::uint32_t holding = 2 * stake; holding < 2 * stake + 2; ++holding) {
    lows.Remove(stakes_[stake].contract, holding);
    highs.Remove(stakes_[stake].contract, holding);
    looks.Remove(first_isolated_ + holding);
  }
  stakes_[stake].standings = {};
}

void FuturesState::FreeStake(std::uint32_t stake) {
  const Stake& one = stakes_[stake];
  FuturesAccount& owner = Account(one.account);
  ForgetScopes(stake);
  if (one.previous != 0) {
    stakes_[one.previous].next = one.next;
  } else {
    owner.first_stake = one.next;
  }
  if (one.next != 0) {
    stakes_[one.next].previous = one.previous;
  }
  --owner.stakes;
  fund_stakes_ -= IsFund(one.account) ? 1U : 0U;
  index_.Erase(DenseHash(one.contract, one.account), stake);
  stakes_.Free(stake);
}

void FuturesState::Count(Int128& sum, Int128 amount, std::uint64_t place, std::uint64_t field) {
  sum += amount;
  digest_ += static_cast<std::uint64_t>(amount) * (Mix(place, field) | 1);
}

void FuturesState::LookAgain(std::uint32_t holding) {
  const Stake& stake = StakeOf(holding);
  if (!IsFund(stake.account)) {
    looks.Add(stake.is_isolated ? first_isolated_ + holding : stake.account);
  }
}

void FuturesState::AddWallet(std::uint32_t account, std::int64_t amount) {
  Account(account).wallet += amount;
  Count(sums_.wallets, amount, PlaceOf(account, 0, 0), kWallet);
  if (amount < 0 && !IsFund(account)) {
    looks.Add(account);
  }
}

void FuturesState::AddIsolated(std::uint32_t holding, std::int64_t amount) {
  const Stake& stake = StakeOf(holding);
  HoldingAt(holding).isolated += amount;
  Count(sums_.wallets, amount, PlaceOf(stake.account, stake.contract, holding), kIsolated);
  if (amount < 0) {
    LookAgain(holding);
  }
}

void FuturesState::AddPot(std::uint32_t contract, std::int64_t amount) {
  contracts_[contract].pot += amount;
  Count(sums_.pots, amount, PlaceOf(0, contract, 0), kPot);
}

void FuturesState::AddFees(Int128 amount) { Count(sums_.fees, amount, 0, kFees); }

void FuturesState::AddPaidIn(Int128 amount) { Count(sums_.paid_in, amount, 0, kPaidIn); }

void FuturesState::AddLots(std::uint32_t holding, std::int64_t lots, std::int64_t cost) {
  const Stake& stake = StakeOf(holding);
  Holding& one = HoldingAt(holding);
  const bool was_short = one.lots < 0;
  if (one.lots == 0 && lots != 0) {
    one.number = ++opened_;
    AppendOpened(holding);
  }
  contracts_[stake.contract].long_lots +=
      std::max<std::int64_t>(0, one.lots + lots) - std::max<std::int64_t>(0, one.lots);
  one.lots += lots;
  one.cost += cost;
  contracts_[stake.contract].net_lots += lots;
  const std::uint64_t place = PlaceOf(stake.account, stake.contract, holding);
  Count(sums_.costs, cost, place, kCost);
  digest_ += static_cast<std::uint64_t>(lots) * (Mix(place, kLots) | 1);
  if (one.lots == 0) {
    RemoveOpened(holding);
    averages.Remove(AverageHeap(stake.contract, was_short), holding);
  } else {
    IndexAverage(holding);
  }
  LookAgain(holding);
}

void FuturesState::AppendOpened(std::uint32_t holding) {
  FuturesContract& contract = contracts_[StakeOf(holding).contract];
  Holding& one = HoldingAt(holding);
  one.previous = contract.last;
  one.next = 0;
  if (contract.last != 0) {
    HoldingAt(contract.last).next = holding;
  } else {
    contract.first = holding;
  }
  contract.last = holding;
}

void FuturesState::RemoveOpened(std::uint32_t holding) {
  FuturesContract& contract = contracts_[StakeOf(holding).contract];
  const Holding& one = HoldingAt(holding);
  (one.previous != 0 ? HoldingAt(one.previous).next : contract.first) = one.next;
  (one.next != 0 ? HoldingAt(one.next).previous : contract.last) = one.previous;
  if (contract.next_visit == holding) {
    contract.next_visit = one.next;
  }
}

// A long one has the better average the lower it is, a short one the higher it is.
void FuturesState::IndexAverage(std::uint32_t holding) {
  const Stake& stake = StakeOf(holding);
  const Holding& one = HoldingAt(holding);
  if (IsFund(stake.account)) {
    return;
  }
  const bool is_short = one.lots < 0;
  const std::int64_t average = AverageOf(contracts_[stake.contract].terms, one);
  averages.Set(AverageHeap(stake.contract, is_short), holding, is_short ? -average : average,
               one.number);
}

std::int64_t AverageOf(const FuturesTerms& terms, const Holding& holding) {
  if (holding.lots == 0) {
    return 0;
  }
  const Int128 lots = std::abs(holding.lots);
  const Int128 cost = std::abs(holding.cost);
  return ToAmount((2 * cost * terms.LotsPerUnit() + lots) / (2 * lots));
}

}  // namespace lockstep
