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
std::size_t ContractAccountsOf(const FuturesSizes& sizes) {
  return sizes.contract_accounts + sizes.contracts;
}
std::size_t PositionsOf(const FuturesSizes& sizes) { return 2 * (ContractAccountsOf(sizes) + 1); }

// What an amount belongs to, for the digest.
std::uint64_t PlaceOf(std::uint32_t account, std::uint32_t contract, std::uint32_t position) {
  return std::uint64_t{account} << 32U | std::uint64_t{contract} << 1U | position % 2;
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
         SlotPool<ContractAccount>::ArenaBytes(ContractAccountsOf(sizes)) +
         HashIndex::ArenaBytes(ContractAccountsOf(sizes)) +
         2 * PriceHeaps::ArenaBytes(PositionsOf(sizes), sizes.contracts + 1) +
         PriceHeaps::ArenaBytes(PositionsOf(sizes), 2 * (sizes.contracts + 1)) +
         MarginGroupQueue::ArenaBytes(sizes.accounts + 1 + PositionsOf(sizes));
}

FuturesState::FuturesState(Arena& arena, const FuturesSizes& sizes)
    : lows(arena, PositionsOf(sizes), sizes.contracts + 1),
      highs(arena, PositionsOf(sizes), sizes.contracts + 1),
      averages(arena, PositionsOf(sizes), 2 * (sizes.contracts + 1)),
      looks(arena, sizes.accounts + 1 + PositionsOf(sizes)),
      sizes_(sizes),
      accounts_(arena.Array<FuturesAccount>(sizes.accounts + 1)),
      funds_(arena.Array<FuturesAccount>(sizes.contracts + 1)),
      contracts_(arena.Array<FuturesContract>(sizes.contracts + 1)),
      contract_accounts_(arena, ContractAccountsOf(sizes)),
      index_(arena, ContractAccountsOf(sizes)),
      first_isolated_(static_cast<std::uint32_t>(sizes.accounts + 1)),
      max_contract_accounts_(sizes.contract_accounts) {}

void FuturesState::Reset() {
  lows.Reset();
  highs.Reset();
  averages.Reset();
  looks.Reset();
  next_alarms = 0;
  is_settled = false;
  fee_floor = 0;
  contract_accounts_.Reset();
  index_.Reset();
  last_contract_ = 0;
  fund_contract_accounts_ = 0;
  opened_ = 0;
  sums_ = {};
  digest_ = 0;
}

std::uint32_t FuturesState::FindContractAccount(std::uint32_t account,
                                                std::uint32_t contract) const {
  return index_.Find(DenseHash(contract, account), [&](std::uint32_t slot) {
    return contract_accounts_[slot].account == account &&
           contract_accounts_[slot].contract == contract;
  });
}

HoldingSide FuturesState::SideOf(std::uint32_t position) const {
  if (position % 2 == 1) {
    return HoldingSide::kShort;
  }
  return Account(ContractAccountOf(position).account).is_hedged ? HoldingSide::kLong
                                                               : HoldingSide::kBoth;
}

MarginGroup FuturesState::MarginGroupOf(std::uint32_t position) const {
  const ContractAccount& contract_account = ContractAccountOf(position);
  if (!contract_account.is_isolated) {
    return {.account = contract_account.account, .contract = 0, .side = HoldingSide::kBoth};
  }
  return {.account = contract_account.account,
          .contract = contract_account.contract,
          .side = SideOf(position)};
}

MarginGroup FuturesState::MarginGroupOfNumber(std::uint32_t number) const {
  if (number < first_isolated_) {
    return {.account = number, .contract = 0, .side = HoldingSide::kBoth};
  }
  return MarginGroupOf(number - first_isolated_);
}

std::int32_t FuturesState::LeverageOf(std::uint32_t account, std::uint32_t contract) const {
  const std::uint32_t contract_account = FindContractAccount(account, contract);
  return contract_account != 0
             ? contract_accounts_[contract_account].leverage
             : std::min(kFirstLeverage, contracts_[contract].terms.HighestLeverage());
}

bool FuturesState::HasRoomFor(std::uint32_t account, std::uint32_t contract) const {
  if (FindContractAccount(account, contract) != 0) {
    return true;
  }
  const FuturesAccount& owner = Account(account);
  return (owner.contract_accounts + 1U) * (owner.is_hedged ? 2 : 1) <= kMaxPositions &&
         contract_accounts_.in_use() - fund_contract_accounts_ < max_contract_accounts_;
}

std::uint32_t FuturesState::OpenContractAccount(std::uint32_t account, std::uint32_t contract) {
  const std::uint32_t known = FindContractAccount(account, contract);
  if (known != 0) {
    return known;
  }
  const std::uint32_t slot = contract_accounts_.Take();
  FuturesAccount& owner = Account(account);
  ContractAccount& contract_account = contract_accounts_[slot];
  contract_account = {};
  contract_account.account = account;
  contract_account.contract = contract;
  contract_account.leverage =
      std::min(kFirstLeverage, contracts_[contract].terms.HighestLeverage());
  contract_account.next = owner.first_contract_account;
  if (owner.first_contract_account != 0) {
    contract_accounts_[owner.first_contract_account].previous = slot;
  }
  owner.first_contract_account = slot;
  ++owner.contract_accounts;
  fund_contract_accounts_ += IsFund(account) ? 1U : 0U;
  last_contract_ = std::max(last_contract_, contract);  // each one has the stake of its fund
  index_.Insert(DenseHash(contract, account), slot);
  return slot;
}

bool FuturesState::IsEmpty(std::uint32_t contract_account) const {
  const ContractAccount& one = contract_accounts_[contract_account];
  const auto is_unused = [](const Position& position) {
    return position.lots == 0 && position.open_buys == 0 && position.open_sells == 0;
  };
  return !one.is_isolated && is_unused(one.positions[0]) && is_unused(one.positions[1]) &&
         one.leverage == std::min(kFirstLeverage, contracts_[one.contract].terms.HighestLeverage());
}

void FuturesState::ForgetMarginGroups(std::uint32_t contract_account) {
  for (std::uint32_t position = 2 * contract_account; position < 2 * contract_account + 2;
       ++position) {
    lows.Remove(contract_accounts_[contract_account].contract, position);
    highs.Remove(contract_accounts_[contract_account].contract, position);
    looks.Remove(first_isolated_ + position);
  }
  contract_accounts_[contract_account].standings = {};
}

void FuturesState::FreeContractAccount(std::uint32_t contract_account) {
  const ContractAccount& one = contract_accounts_[contract_account];
  FuturesAccount& owner = Account(one.account);
  ForgetMarginGroups(contract_account);
  if (one.previous != 0) {
    contract_accounts_[one.previous].next = one.next;
  } else {
    owner.first_contract_account = one.next;
  }
  if (one.next != 0) {
    contract_accounts_[one.next].previous = one.previous;
  }
  --owner.contract_accounts;
  fund_contract_accounts_ -= IsFund(one.account) ? 1U : 0U;
  index_.Erase(DenseHash(one.contract, one.account), contract_account);
  contract_accounts_.Free(contract_account);
}

void FuturesState::Count(Int128& sum, Int128 amount, std::uint64_t place, std::uint64_t field) {
  sum += amount;
  digest_ += static_cast<std::uint64_t>(amount) * (Mix(place, field) | 1);
}

void FuturesState::LookAgain(std::uint32_t position) {
  const ContractAccount& contract_account = ContractAccountOf(position);
  if (!IsFund(contract_account.account)) {
    looks.Add(contract_account.is_isolated ? first_isolated_ + position : contract_account.account);
  }
}

void FuturesState::AddWallet(std::uint32_t account, std::int64_t amount) {
  Account(account).wallet += amount;
  Count(sums_.wallets, amount, PlaceOf(account, 0, 0), kWallet);
  if (amount < 0 && !IsFund(account)) {
    looks.Add(account);
  }
}

void FuturesState::AddIsolated(std::uint32_t position, std::int64_t amount) {
  const ContractAccount& contract_account = ContractAccountOf(position);
  PositionAt(position).isolated += amount;
  Count(sums_.wallets, amount,
        PlaceOf(contract_account.account, contract_account.contract, position), kIsolated);
  if (amount < 0) {
    LookAgain(position);
  }
}

void FuturesState::AddPot(std::uint32_t contract, std::int64_t amount) {
  contracts_[contract].pot += amount;
  Count(sums_.pots, amount, PlaceOf(0, contract, 0), kPot);
}

void FuturesState::AddFees(Int128 amount) { Count(sums_.fees, amount, 0, kFees); }

void FuturesState::AddPaidIn(Int128 amount) { Count(sums_.paid_in, amount, 0, kPaidIn); }

void FuturesState::AddLots(std::uint32_t position, std::int64_t lots, std::int64_t cost) {
  const ContractAccount& contract_account = ContractAccountOf(position);
  Position& one = PositionAt(position);
  const bool was_short = one.lots < 0;
  if (one.lots == 0 && lots != 0) {
    one.number = ++opened_;
    AppendOpened(position);
  }
  contracts_[contract_account.contract].long_lots +=
      std::max<std::int64_t>(0, one.lots + lots) - std::max<std::int64_t>(0, one.lots);
  one.lots += lots;
  one.cost += cost;
  contracts_[contract_account.contract].net_lots += lots;
  const std::uint64_t place = PlaceOf(contract_account.account, contract_account.contract, position);
  Count(sums_.costs, cost, place, kCost);
  digest_ += static_cast<std::uint64_t>(lots) * (Mix(place, kLots) | 1);
  if (one.lots == 0) {
    RemoveOpened(position);
    averages.Remove(AverageHeap(contract_account.contract, was_short), position);
  } else {
    IndexAverage(position);
  }
  LookAgain(position);
}

void FuturesState::AppendOpened(std::uint32_t position) {
  FuturesContract& contract = contracts_[ContractAccountOf(position).contract];
  Position& one = PositionAt(position);
  one.previous = contract.last;
  one.next = 0;
  if (contract.last != 0) {
    PositionAt(contract.last).next = position;
  } else {
    contract.first = position;
  }
  contract.last = position;
}

void FuturesState::RemoveOpened(std::uint32_t position) {
  FuturesContract& contract = contracts_[ContractAccountOf(position).contract];
  const Position& one = PositionAt(position);
  (one.previous != 0 ? PositionAt(one.previous).next : contract.first) = one.next;
  (one.next != 0 ? PositionAt(one.next).previous : contract.last) = one.previous;
  if (contract.next_visit == position) {
    contract.next_visit = one.next;
  }
}

// A long one has the better average the lower it is, a short one the higher it is.
void FuturesState::IndexAverage(std::uint32_t position) {
  const ContractAccount& contract_account = ContractAccountOf(position);
  const Position& one = PositionAt(position);
  if (IsFund(contract_account.account)) {
    return;
  }
  const bool is_short = one.lots < 0;
  const std::int64_t average = AverageOf(contracts_[contract_account.contract].terms, one);
  averages.Set(AverageHeap(contract_account.contract, is_short), position,
               is_short ? -average : average, one.number);
}

std::int64_t AverageOf(const ContractSpec& terms, const Position& position) {
  if (position.lots == 0) {
    return 0;
  }
  const Int128 lots = std::abs(position.lots);
  const Int128 cost = std::abs(position.cost);
  return ToAmount((2 * cost * terms.LotsPerUnit() + lots) / (2 * lots));
}

}  // namespace lockstep
