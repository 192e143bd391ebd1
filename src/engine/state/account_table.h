// The accounts, with slots from 1 in order of creation. Accounts are never removed.
#pragma once

#include <cstddef>
#include <cstdint>

#include "engine/book/records.h"
#include "engine/book/slots.h"
#include "engine/memory/arena.h"
#include "engine/memory/hash.h"
#include "engine/memory/hash_index.h"
#include "engine/memory/slot_pool.h"
#include "lockstep_sbe/AccountStatus.h"

namespace lockstep {

class AccountTable {
 public:
  static std::size_t ArenaBytes(std::size_t max_accounts) {
    return SlotPool<Account>::ArenaBytes(max_accounts) + HashIndex::ArenaBytes(max_accounts);
  }
  AccountTable(Arena& arena, std::size_t max_accounts)
      : accounts_(arena, max_accounts), by_id_(arena, max_accounts) {}
  // Requires that the arena has been cleared.
  void Reset() {
    accounts_.Reset();
    by_id_.Reset();
    digest_ = 0;
  }

  [[nodiscard]] const Account& operator[](AccountSlot slot) const { return accounts_[slot]; }
  [[nodiscard]] std::uint32_t count() const { return accounts_.in_use(); }
  [[nodiscard]] SlotRange<AccountSlot> slots() const { return {count()}; }
  [[nodiscard]] AccountSlot Find(std::uint64_t id) const {
    return AccountSlot{by_id_.Find(DenseHash(0, id),
                                   [&](std::uint32_t slot) { return accounts_[slot].id == id; })};
  }
  // Prefetching an account by its id takes two steps. Call Guess once the index entry has arrived.
  void PrefetchIndex(std::uint64_t id) const { by_id_.Prefetch(DenseHash(0, id)); }
  // Nearly always the result of Find, without waiting for the account's record.
  [[nodiscard]] AccountSlot Guess(std::uint64_t id) const {
    return AccountSlot{by_id_.Find(DenseHash(0, id), [](std::uint32_t /*slot*/) { return true; })};
  }
  void Prefetch(AccountSlot slot) const { accounts_.Prefetch(slot); }

  // Requires a new id and a free slot.
  AccountSlot Add(std::uint64_t id, std::uint8_t status, std::uint64_t private_sequence = 0) {
    const AccountSlot slot = accounts_.Take();
    accounts_[slot] = {.id = id,
                       .private_sequence = private_sequence,
                       .sequence_key = Mix(slot, 0x70726976) | 1,
                       .status = status,
                       .may_be_copied = false,
                       .is_restricted = false,
                       .reserved = {}};
    by_id_.Insert(DenseHash(0, id), slot);
    digest_ += DigestOf(slot);
    return slot;
  }
  // Adds an account with its owner's freeze or restriction. Owner slot 0 counts as active.
  AccountSlot AddLike(std::uint64_t id, AccountSlot owner) {
    const AccountSlot slot = Add(id, sbe::AccountStatus::ACTIVE);
    if (owner != kNoAccount) {
      SetStatus(slot, accounts_[owner].status, accounts_[owner].is_restricted);
    }
    return slot;
  }
  // If `slot` is 0, adds a registered account's row, which requires room, and sets `slot`.
  void EnsureRow(std::uint64_t id, AccountSlot& slot) {
    if (slot == kNoAccount) [[unlikely]] {
      slot = Add(id, sbe::AccountStatus::ACTIVE);
    }
  }
  void SetStatus(AccountSlot slot, std::uint8_t status, bool is_restricted = false) {
    digest_ -= DigestOf(slot);
    accounts_[slot].status = status;
    accounts_[slot].is_restricted = is_restricted;
    digest_ += DigestOf(slot);
  }
  std::uint64_t NextPrivateSequence(AccountSlot slot) {
    Account& account = accounts_[slot];
    digest_ += account.sequence_key;
    return ++account.private_sequence;
  }
  // Sets a look-up cache, which is not replicated state.
  void SetMayBeCopied(AccountSlot slot, bool value) { accounts_[slot].may_be_copied = value; }

  [[nodiscard]] std::uint64_t digest() const { return digest_; }
  [[nodiscard]] std::uint64_t FullDigest() const {
    std::uint64_t digest = 0;
    for (const AccountSlot slot : slots()) {
      digest += DigestOf(slot);
    }
    return digest;
  }

 private:
  [[nodiscard]] std::uint64_t DigestOf(AccountSlot slot) const {
    const Account& account = (*this)[slot];
    return Mix(account.id, account.status + (account.is_restricted ? 256U : 0U), slot) +
           account.private_sequence * account.sequence_key;
  }

  SlotPool<Account, AccountSlot> accounts_;
  HashIndex by_id_;
  std::uint64_t digest_ = 0;
};

}  // namespace lockstep
