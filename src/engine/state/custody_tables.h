// The replicated state of deposits and withdrawals: "Custody" in docs/reference/matching.md.
//
// Only open withdrawals and held deposits are stored whole. Every payment leaves a receipt, which
// recognises a repeat. Old receipts expire, but no deposit is ever credited a second time. The
// tables have their own memory, which an engine reserves when it gets its first custody command.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string_view>

#include "base/state_machine.h"
#include "base/status.h"
#include "engine/config/engine_limits.h"
#include "engine/memory/arena.h"
#include "engine/memory/keyed_table.h"
#include "lockstep_sbe/PaymentState.h"
#include "protocol/custody.h"
#include "protocol/timeline/timeline.h"

namespace lockstep {

struct AddressPool {
  std::uint64_t supplied;  // addresses are numbered from 1
  std::uint64_t assigned;
};

struct DepositAddress {
  PaymentAddress address;
  std::uint64_t account;  // 0: unused
};

struct ListedAddress {
  PaymentAddress address;
  std::int64_t listed_ns;
};

// What an account has requested in one asset on one day.
struct DailyUsage {
  std::uint32_t day;
  std::uint32_t count;
  std::int64_t amount;
};

struct Receipt {
  std::uint64_t result;   // a payment's id; under OutcomeKey, a withdrawal's final state
  std::uint64_t content;  // a hash of the fields that a repeat must share
};

// Set in the result of a reversed deposit's receipt.
inline constexpr std::uint64_t kReversedDeposit = std::uint64_t{1} << 63U;

// The receipts of a finished payment that may expire.
struct ExpiringPayment {
  TableKey id_key{};             // its PaymentIdKey, which may have no receipt
  std::uint64_t withdrawal = 0;  // 0: a deposit
  std::int64_t finished_s = 0;   // Unix time
};

// A key that holds `scope` and the network's name.
[[nodiscard]] TableKey NetworkKey(std::uint64_t scope, const NetworkName& network);
// Keys that hold a 128-bit hash of the text. The scope of a client's id is its account, so no
// customer can choose an id that collides with another's, or with a deposit's (scope 0).
[[nodiscard]] TableKey AddressKey(const PaymentAddress& address);
[[nodiscard]] TableKey PaymentIdKey(std::uint64_t scope, std::string_view id);
[[nodiscard]] constexpr TableKey OutcomeKey(std::uint64_t withdrawal) { return {0, 0, withdrawal}; }
// Key in `receipts`. The result is an imported account's cutoff: deposits that arrived up to that
// time belong to the previous system.
[[nodiscard]] constexpr TableKey DepositCutoffKey(std::uint64_t account) { return {0, 3, account}; }
// Key in `usage`: the amount that an operator has moved without a second operator's approval.
[[nodiscard]] constexpr TableKey OperatorUsageKey(std::uint64_t main_account, std::uint32_t asset) {
  return {main_account, asset, 1};
}
// Key in `receipts` of a proposal: an action that waits for a second operator. The result is the
// first operator, and the content is a hash of the action and the day. A new proposal replaces the
// one with the same key, which bounds the proposals that nobody approves.
[[nodiscard]] constexpr TableKey ProposalKey(std::uint64_t action) {
  constexpr std::uint64_t kPlaces = 4'096;
  return {0, 2, action % kPlaces};
}
// A second row for a proposal with a 128-bit hash: the result is the hash's upper half.
[[nodiscard]] constexpr TableKey ProposalHighKey(std::uint64_t action) {
  return {0, 4, ProposalKey(action)[2]};
}
// The spelling of an address that these rules compare.
[[nodiscard]] PaymentAddress ComparedAddress(const PaymentAddress& address, std::uint32_t rules);
// Hashes the account, asset, address, and the amount with its fee.
[[nodiscard]] std::uint64_t ContentOf(const Payment& payment, const PaymentAddress& spelling);

class CustodyTables {
  Arena arena_;

 public:
  explicit CustodyTables(const EngineLimits& engine_limits);

  // The place of an address on the account's allowlist; kMaxListedAddresses if it is not listed.
  [[nodiscard]] std::uint32_t PlaceOf(std::uint64_t account, const PaymentAddress& address,
                                      std::uint32_t rules) const;
  // Returns the defaults for what no operator has set.
  [[nodiscard]] NetworkRules RulesOf(std::uint32_t asset_id, const NetworkName& network) const;

  // ---- deposit addresses ----

  // Returns null for an address that the connector has never supplied.
  [[nodiscard]] const DepositAddress* FindAddress(const PaymentAddress& address,
                                                  std::uint32_t rules) const;
  // Whether two accounts got different spellings of the address before rules 9.
  [[nodiscard]] bool IsContested(const PaymentAddress& address, std::uint32_t rules) const;
  // The account that a deposit to the address belongs to; 0: none.
  [[nodiscard]] std::uint64_t OwnerOf(const PaymentAddress& address, std::uint32_t rules) const;
  // Adds an unknown address to its network's pool. Requires room.
  void SupplyAddress(const PaymentAddress& address, std::uint32_t rules);
  // Since rules 9. Both require a known address; GiveAddress requires one without an account.
  void GiveAddress(const PaymentAddress& address, std::uint64_t account);
  void RetireAddress(const PaymentAddress& address);
  // Takes all unused addresses out of the pools. With `held_ns`, they are held: ReturnHeldAddresses
  // can bring them back. Without it, they and all held addresses are retired.
  void WithdrawUnusedAddresses(std::optional<std::int64_t> held_ns);
  // Returns the addresses held since after `after_ns` to their pools, and retires the other held
  // addresses. Cost of this and the previous method: linear in the number of addresses.
  void ReturnHeldAddresses(std::int64_t after_ns);
  // Indexes the addresses by canonical spelling. Call once, when rules 9 begin. Cost: linear.
  void MergeSpellings();

  // ---- funds outside the balances; assets are ids ----

  void AddWithdrawing(const Payment& withdrawal, int sign);
  [[nodiscard]] std::int64_t WithdrawingOf(std::uint64_t account, std::uint32_t asset) const;
  [[nodiscard]] CustodyBalance UncreditedOf(std::uint32_t asset) const;
  [[nodiscard]] std::int64_t ShortfallOf(std::uint64_t account, std::uint32_t asset) const;
  [[nodiscard]] bool HasShortfall(std::uint64_t account) const {
    return debtors_.Find({account}) != nullptr;
  }
  // A new shortfall requires room.
  void SetShortfall(std::uint64_t account, std::uint32_t asset, std::int64_t amount);
  // The amounts and fees of the open withdrawals. Cost: linear in their number.
  [[nodiscard]] std::int64_t HeldIn(std::uint32_t asset_id) const;

  // ---- receipts ----

  // Returns NONE for an unknown external id.
  [[nodiscard]] sbe::PaymentState::Value StateOfDeposit(const TableKey& key) const;
  // Queues a payment's receipts for expiry. Requires a receipt, so the queue always has room.
  void LetExpire(ExpiringPayment payment, std::int64_t now_ns);
  // Call for each new deposit; a dated one has an arrival time. Once any deposit's receipt has
  // expired, undated deposits are refused. So none expires until all have been dated for a day.
  void NoteDeposit(bool is_dated, std::int64_t now_ns);
  // Erases a few old payments' receipts if the table is over half full. `accounts`: the pool size.
  void ExpireReceipts(std::uint32_t accounts, std::int64_t now_ns);
  // Whether a deposit may have been credited although it has no receipt. `arrived_s` 0: any time.
  [[nodiscard]] bool MayHaveExpired(std::uint32_t arrived_s) const {
    return expiry_.horizon_s != 0 && arrived_s <= expiry_.horizon_s;
  }
  [[nodiscard]] std::uint64_t last_expired_withdrawal() const { return expiry_.withdrawal; }

  [[nodiscard]] std::uint32_t NeededAccounts() const;
  [[nodiscard]] std::uint64_t Digest() const;
  [[nodiscard]] bool Write(SnapshotWriter& writer) const;
  [[nodiscard]] Status Read(SnapshotReader& reader, std::uint32_t max_accounts);

  std::uint64_t last_payment_id = 0;
  AddressLease address_lease;         // snapshots and digests omit it while it has no claimant
  KeyedTable<NetworkTerms, 1> terms;  // NetworkKey(asset)
  KeyedTable<AddressPool, 1> pools;   // NetworkKey(0)
  KeyedTable<DepositAddress, 4> deposit_addresses;  // NetworkKey(number)
  KeyedTable<std::uint64_t, 8> address_numbers;     // AddressKey, and NetworkKey(account)
  KeyedTable<ListedAddress, 4> allowlists;          // account, place
  KeyedTable<DailyUsage, 8> usage;                  // account, asset; and OperatorUsageKey
  KeyedTable<Payment, 1> withdrawals;               // id
  KeyedTable<Receipt, 64> receipts;                 // PaymentIdKey, OutcomeKey and others
  // Since rules 9. Snapshots and digests omit these tables while all of them are empty.
  KeyedTable<NetworkRules::OfAsset, 1> asset_rules;        // NetworkKey(asset)
  KeyedTable<NetworkRules::OfAddresses, 1> address_rules;  // NetworkKey(0)
  KeyedTable<Payment, 1> held_deposits;                    // PaymentIdKey
  KeyedTable<CustodyBalance, 1> uncredited;                // asset; no more rows than `terms`
  KeyedTable<std::int64_t, 1> shortfalls;                  // account, asset

 private:
  enum QueueKind : std::uint8_t { kDeposits, kWithdrawals };
  struct Queue {
    std::uint64_t first = 0;
    std::uint64_t end = 0;
  };
  struct Expiry {
    std::array<Queue, 2> queues{};  // by QueueKind
    std::int64_t undated_ns = 0;    // the last undated deposit; 0: deposits are dated
    std::uint64_t horizon_s = 0;    // a day after the credit of the last expired deposit
    std::uint64_t withdrawal = 0;   // the highest id whose outcome has expired
  };

  // Snapshots and digests omit the queues until a payment has joined one.
  [[nodiscard]] bool HasQueues() const {
    return expiry_.queues[kDeposits].end != 0 || expiry_.queues[kWithdrawals].end != 0;
  }
  void ExpireOldest(QueueKind kind, std::uint32_t accounts, std::int64_t now_ns);
  [[nodiscard]] bool HasNetworkTables() const {
    return !asset_rules.rows().empty() || !uncredited.rows().empty();
  }
  // Takes an address out of the pool, if it is still there. Returns the address's new number, which
  // the caller must store under its AddressKey.
  std::uint64_t TakeFromPool(std::uint64_t number, const NetworkName& network);
  void EndHold(const TableKey& row);
  void MergeSpelling(std::uint64_t number, const NetworkName& network);

  Expiry expiry_;
  KeyedTable<ExpiringPayment, 64> expiring_;  // place in the queue, QueueKind
  // These two follow from other tables, so no snapshot or digest has them.
  KeyedTable<std::int64_t, 1> withdrawing_;  // account, asset
  KeyedTable<std::int64_t, 1> debtors_;      // account: the number of its shortfalls
};

}  // namespace lockstep
