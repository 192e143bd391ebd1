// Which accounts belong to one customer: a main account and its sub-accounts. The engine learns a
// sub-account's owner from the headers of commands, and the owner needs no row on this cluster.
//
// Shape: a list of sub-accounts for each owner, and a hash index of the lists' first members.
#pragma once

#include <cstddef>
#include <cstdint>

#include "engine/book/slots.h"
#include "engine/memory/arena.h"
#include "engine/memory/hash.h"
#include "engine/memory/hash_index.h"
#include "engine/state/account_table.h"

namespace lockstep {

// An account's open payments. The counts follow from other tables, so no snapshot has them.
struct OpenPayments {
  std::uint32_t withdrawals;
  std::uint32_t transfers;
};

class CustomerTable {
 public:
  static std::size_t ArenaBytes(std::size_t max_accounts) {
    return Arena::BytesFor<Member>(max_accounts + 1) + HashIndex::ArenaBytes(max_accounts);
  }
  // `accounts` must outlive the table.
  CustomerTable(Arena& arena, std::size_t max_accounts, AccountTable& accounts)
      : accounts_(accounts),
        members_(arena.Array<Member>(max_accounts + 1)),
        by_owner_(arena, max_accounts) {}
  // Requires that the arena has been cleared.
  void Reset() {
    by_owner_.Reset();
    count_ = 0;
    digest_ = 0;
  }

  // The id of a sub-account's main account; 0 for any other account.
  [[nodiscard]] std::uint32_t OwnerOf(AccountSlot account) const { return members_[account].owner; }
  // Does nothing for an account that has no row, has an owner, or is the owner itself.
  void SetOwner(AccountSlot account, std::uint32_t owner) {
    if (account == kNoAccount || owner == 0 || OwnerOf(account) != 0 ||
        accounts_[account].id == owner) {
      return;
    }
    if (const AccountSlot first = FirstOf(owner); first != kNoAccount) {
      members_[account].next = members_[first].next;
      members_[first].next = account;
    } else {
      by_owner_.Insert(DenseHash(0, owner), account);
    }
    members_[account].owner = owner;
    accounts_.SetMayBeCopied(account, true);
    ++count_;
    digest_ += Mix(account, owner, 0x6f776e72);
  }

  // Adds up `held(slot)` over the accounts of this account's customer. Cost: their number.
  template <class Held>
  [[nodiscard]] std::uint64_t Sum(AccountSlot account, const Held& held) const {
    if (account == kNoAccount) {
      return 0;
    }
    return SumOfCustomer(OwnerOf(account) != 0 ? OwnerOf(account) : accounts_[account].id, held);
  }
  // Calls `visit(slot)` for the same accounts, in an order that differs between replicas.
  template <class Visit>
  void ForEach(AccountSlot account, const Visit& visit) const {
    static_cast<void>(Sum(account, [&](AccountSlot slot) {
      visit(slot);
      return 0U;
    }));
  }
  // As Sum, by the id of the main account.
  template <class Held>
  [[nodiscard]] std::uint64_t SumOfCustomer(std::uint64_t id, const Held& held) const {
    const AccountSlot main = accounts_.Find(id);
    std::uint64_t sum = main == kNoAccount || OwnerOf(main) != 0 ? 0 : std::uint64_t{held(main)};
    for (AccountSlot sub = FirstOf(id); sub != kNoAccount; sub = members_[sub].next) {
      sum += held(sub);
    }
    return sum;
  }

  [[nodiscard]] const OpenPayments& Payments(AccountSlot account) const {
    return members_[account].payments;
  }
  [[nodiscard]] OpenPayments& Payments(AccountSlot account) { return members_[account].payments; }
  // The slot of an asset that the account has held. This cache is not replicated state.
  [[nodiscard]] std::uint32_t& RecentAsset(AccountSlot account) const {
    return members_[account].recent_asset;
  }

  // The accounts that have an owner.
  [[nodiscard]] std::uint32_t count() const { return count_; }
  [[nodiscard]] std::uint64_t digest() const { return digest_; }

 private:
  struct Member {
    std::uint32_t owner;
    AccountSlot next;  // with the same owner
    OpenPayments payments;
    std::uint32_t recent_asset;
  };

  [[nodiscard]] AccountSlot FirstOf(std::uint64_t owner) const {
    return AccountSlot{by_owner_.Find(
        DenseHash(0, owner), [&](std::uint32_t slot) { return members_[slot].owner == owner; })};
  }

  AccountTable& accounts_;
  Member* members_;
  HashIndex by_owner_;
  std::uint32_t count_ = 0;
  std::uint64_t digest_ = 0;
};

}  // namespace lockstep
