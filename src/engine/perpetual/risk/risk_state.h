// The state of perpetual futures: accounts, holdings, funds, and the indexes that make a scan of
// accounts unnecessary. The rules are in the other files of this folder.
//
// Each change of money or of a holding goes through one of the Add functions. They keep the running
// sums, the digest, the order of opening and the index of averages. They also mark the scope for the
// next look if its equity may have fallen.
//
// Accounts have numbers from 0 to sizes.accounts, contracts from 1 to sizes.contracts. A stake has a
// slot, which other replicas may not share; so no result depends on it. A holding's slot is twice
// that of its stake, plus 1 for the short one of hedge mode.
#pragma once

#include <cstddef>
#include <cstdint>

#include "base/int128.h"
#include "engine/memory/arena.h"
#include "engine/memory/hash_index.h"
#include "engine/memory/slot_pool.h"
#include "engine/perpetual/risk/margin_group_queue.h"
#include "engine/perpetual/risk/price_heaps.h"
#include "engine/perpetual/risk/risk_records.h"
#include "engine/config/safeguards.h"

namespace lockstep {

struct FuturesSizes {
  std::size_t accounts;
  std::size_t contracts;
  std::size_t contract_accounts;  // of all accounts together
};

// All amounts of the market. They balance: see FuturesState::Imbalance.
struct FuturesSums {
  Int128 wallets;  // cross and isolated, those of the funds too
  Int128 costs;    // of all holdings
  Int128 pots;     // of all contracts
  Int128 fees;     // the fee account
  Int128 paid_in;  // deposits less withdrawals
};

class FuturesState {
 public:
  // An account has at most so many holdings, which bounds the work of a command. A stake counts for
  // two in hedge mode.
  static constexpr std::uint32_t kMaxPositions = 128;
  static constexpr std::int32_t kFirstLeverage = 20;

  static std::size_t ArenaBytes(const FuturesSizes& sizes);
  FuturesState(Arena& arena, const FuturesSizes& sizes);

  // Each contract has a fund: an account that takes over the holdings of bankrupt ones.
  static std::uint32_t FundOf(std::uint32_t contract) { return kFundBit | contract; }
  static bool IsFund(std::uint32_t account) { return (account & kFundBit) != 0; }

  // ---- look-ups ----

  [[nodiscard]] const FuturesSizes& sizes() const { return sizes_; }
  [[nodiscard]] const FuturesAccount& Account(std::uint32_t account) const {
    return IsFund(account) ? funds_[account & ~kFundBit] : accounts_[account];
  }
  [[nodiscard]] FuturesAccount& Account(std::uint32_t account) {
    return IsFund(account) ? funds_[account & ~kFundBit] : accounts_[account];
  }
  [[nodiscard]] const FuturesContract& Contract(std::uint32_t contract) const {
    return contracts_[contract];
  }
  [[nodiscard]] FuturesContract& Contract(std::uint32_t contract) { return contracts_[contract]; }
  // The highest number of a contract that exists.
  [[nodiscard]] std::uint32_t last_contract() const { return last_contract_; }
  [[nodiscard]] const ContractAccount& ContractAccountAt(std::uint32_t contract_account) const {
    return contract_accounts_[contract_account];
  }
  [[nodiscard]] ContractAccount& ContractAccountAt(std::uint32_t contract_account) {
    return contract_accounts_[contract_account];
  }
  [[nodiscard]] const Position& PositionAt(std::uint32_t position) const {
    return contract_accounts_[position / 2].positions[position % 2];
  }
  [[nodiscard]] Position& PositionAt(std::uint32_t position) {
    return contract_accounts_[position / 2].positions[position % 2];
  }
  [[nodiscard]] const ContractAccount& ContractAccountOf(std::uint32_t position) const {
    return contract_accounts_[position / 2];
  }

  // The slot of a stake; 0: the account has none in this contract.
  [[nodiscard]] std::uint32_t FindContractAccount(std::uint32_t account,
                                                  std::uint32_t contract) const;
  // The slot of a holding, which may be empty; 0: the account has no stake.
  [[nodiscard]] std::uint32_t FindPosition(std::uint32_t account, std::uint32_t contract,
                                           HoldingSide side) const {
    const std::uint32_t contract_account = FindContractAccount(account, contract);
    return contract_account == 0 ? 0 : 2 * contract_account + (side == HoldingSide::kShort ? 1 : 0);
  }
  [[nodiscard]] std::uint32_t PositionOfFund(std::uint32_t contract) const {
    return FindPosition(FundOf(contract), contract, HoldingSide::kBoth);
  }
  [[nodiscard]] HoldingSide SideOf(std::uint32_t position) const;
  [[nodiscard]] MarginGroup MarginGroupOf(std::uint32_t position) const;
  // The highest leverage of a contract may be below the first one.
  [[nodiscard]] std::int32_t LeverageOf(std::uint32_t account, std::uint32_t contract) const;

  // ---- stakes ----

  // Whether the account has a stake in the contract, or may have another one.
  [[nodiscard]] bool HasRoomFor(std::uint32_t account, std::uint32_t contract) const;
  // Allows fewer stakes than there is room for, so that replicas with different room agree.
  void LimitContractAccounts(std::size_t most) { max_contract_accounts_ = most; }
  // Finds the stake or makes it. Requires HasRoomFor.
  std::uint32_t OpenContractAccount(std::uint32_t account, std::uint32_t contract);
  // Whether the stake has the first settings, no lots and no open orders.
  [[nodiscard]] bool IsEmpty(std::uint32_t contract_account) const;
  // Requires IsEmpty.
  void FreeContractAccount(std::uint32_t contract_account);
  // Removes the alarms of the stake, and its isolated scopes from `looks`. These are healthy again.
  void ForgetMarginGroups(std::uint32_t contract_account);
  // The next look visits the scope of this holding.
  void LookAgain(std::uint32_t position);

  // ---- changes ----

  void AddWallet(std::uint32_t account, std::int64_t amount);
  void AddIsolated(std::uint32_t position, std::int64_t amount);
  void AddPot(std::uint32_t contract, std::int64_t amount);
  void AddFees(Int128 amount);
  void AddPaidIn(Int128 amount);
  // An empty holding that gets lots is the newest one of the market.
  void AddLots(std::uint32_t position, std::int64_t lots, std::int64_t cost);
  // For a snapshot, which has the holdings in their order. Requires that the holding has lots.
  void AppendOpened(std::uint32_t position);

  // From now on, holdings add up what they realise.
  void CountRealised() { counts_realised_ = true; }
  [[nodiscard]] bool counts_realised() const { return counts_realised_; }

  void set_safeguards(Safeguards safeguards) { safeguards_ = safeguards; }
  [[nodiscard]] Safeguards safeguards() const { return safeguards_; }
  [[nodiscard]] bool Has(Safeguard safeguard) const { return safeguards_.Has(safeguard); }

  // ---- sums ----

  [[nodiscard]] const FuturesSums& sums() const { return sums_; }
  // The law of the market: always 0 between two commands.
  [[nodiscard]] Int128 Imbalance() const {
    return sums_.wallets + sums_.fees + sums_.pots - sums_.costs - sums_.paid_in;
  }
  // The sum of all amounts and lots, each multiplied by an odd key of its place.
  [[nodiscard]] std::uint64_t digest() const { return digest_; }
  [[nodiscard]] std::uint64_t opened() const { return opened_; }
  void set_opened(std::uint64_t opened) { opened_ = opened; }

  // ---- indexes ----

  // The number of a scope in `looks`. Requires a holding's slot if the scope is isolated.
  [[nodiscard]] std::uint32_t NumberOf(const MarginGroup& scope, std::uint32_t position) const {
    return scope.contract == 0 ? scope.account : first_isolated_ + position;
  }
  [[nodiscard]] MarginGroup MarginGroupOfNumber(std::uint32_t number) const;
  // Ties in the heaps of alarms: the same on all replicas.
  [[nodiscard]] std::uint64_t TieOf(std::uint32_t position) const {
    return 2 * std::uint64_t{ContractAccountOf(position).account} + position % 2;
  }
  [[nodiscard]] static std::uint32_t AverageHeap(std::uint32_t contract, bool is_short) {
    return 2 * contract + (is_short ? 1 : 0);
  }

  // By contract, alarms of a falling and of a rising mark. The item is the slot of an isolated
  // holding, or that of the first holding of a cross stake. The keys of `lows` have the opposite
  // sign.
  PriceHeaps lows;
  PriceHeaps highs;
  // By AverageHeap: the holdings with the best averages first, without those of the funds.
  PriceHeaps averages;
  MarginGroupQueue looks;
  std::uint32_t next_alarms = 0;  // the contract whose alarms the look of this second has reached
  bool is_settled = false;        // the marks of this second have become the settled marks
  Int128 fee_floor = 0;           // 0, or what the fee account owed when rules 8 began

  // Makes everything empty. Requires that the arena has been cleared.
  void Reset();

 private:
  static constexpr std::uint32_t kFundBit = 1U << 31U;

  void Count(Int128& sum, Int128 amount, std::uint64_t place, std::uint64_t field);
  void RemoveOpened(std::uint32_t position);
  void IndexAverage(std::uint32_t position);

  FuturesSizes sizes_;
  FuturesAccount* accounts_;
  FuturesAccount* funds_;  // by contract
  FuturesContract* contracts_;
  SlotPool<ContractAccount> contract_accounts_;
  HashIndex index_;  // of stakes, by account and contract
  std::uint32_t first_isolated_;
  std::uint32_t last_contract_ = 0;
  std::size_t fund_contract_accounts_ = 0;
  std::size_t max_contract_accounts_;
  std::uint64_t opened_ = 0;  // how many holdings there were
  FuturesSums sums_{};
  std::uint64_t digest_ = 0;
  bool counts_realised_ = false;
  Safeguards safeguards_;
};

// The average price of a holding, half rounded up; 0: it is empty.
[[nodiscard]] std::int64_t AverageOf(const ContractSpec& terms, const Position& position);

}  // namespace lockstep
