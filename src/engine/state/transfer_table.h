// Money on its way between this cluster and others, as far as this log knows it. The rules are in
// docs/matching.md, "Transfers between clusters".
//
// For each other cluster there is a pair of counters: the transfers that were sent to it, and those
// that came from it. A sent transfer is open until the target has credited or refused it. A refused
// one is remembered until its source has settled it.
//
// Shape: one pool of records. The records of a pair are in two lists, in the order of their numbers;
// an index finds them by number. Pairs have slots from 1 in the order of their first use.
// Cost: of a command, constant, plus one step for each refused transfer that it settles.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>

#include "base/state_machine.h"
#include "base/status.h"
#include "engine/memory/arena.h"
#include "engine/memory/hash_index.h"
#include "engine/memory/slot_pool.h"
#include "protocol/transfers.h"

namespace lockstep {

struct Transfer {
  std::uint64_t number;
  std::uint64_t account;  // id
  std::int64_t amount;
  std::int64_t sent_position;  // of its TransferOut; 0 for refused ones
  std::int64_t sent_ns;
  std::uint32_t asset;  // id
  std::uint32_t pair;   // slot
  std::uint32_t older;  // neighbours in the list
  std::uint32_t newer;
  std::uint16_t reason;  // why it was refused here; 0: it was sent from here, and is open
  std::uint16_t reserved;
  std::uint32_t reserved2;
};
static_assert(sizeof(Transfer) == 64);

class Transfers {
 public:
  struct List {
    std::uint32_t oldest;  // slots; 0: none
    std::uint32_t newest;
    std::uint32_t count;
  };
  // The transfers between this cluster and another one.
  struct Pair {
    char name[kMaxClusterNameBytes];  // of the other cluster, then zeros
    std::uint64_t last_sent;
    std::uint64_t last_received;
    std::uint64_t settled;  // the source has finished all received ones up to this number
    List open;
    List refused;

    [[nodiscard]] std::string_view Name() const;
    // The sent ones up to this number are finished.
    [[nodiscard]] std::uint64_t SettledSent(const SlotPool<Transfer>& transfers) const {
      return open.oldest == 0 ? last_sent : transfers[open.oldest].number - 1;
    }
  };

  // How many of each kind may exist: open ones, refused ones, pairs.
  struct Sizes {
    std::uint32_t transfers;
    std::uint32_t pairs;
  };
  static std::size_t ArenaBytes(const Sizes& sizes);
  Transfers(Arena& arena, const Sizes& sizes);
  // Forgets everything. Requires that the arena has been cleared.
  void Reset();

  [[nodiscard]] std::uint32_t FindPair(std::string_view cluster) const;  // 0: none
  // Requires that the pair does not exist and that there is room for it.
  std::uint32_t AddPair(std::string_view cluster);
  [[nodiscard]] const Pair& PairAt(std::uint32_t slot) const { return pairs_[slot]; }
  [[nodiscard]] std::uint32_t pair_count() const { return pair_count_; }

  [[nodiscard]] const Transfer& operator[](std::uint32_t slot) const { return transfers_[slot]; }
  [[nodiscard]] const SlotPool<Transfer>& all() const { return transfers_; }
  [[nodiscard]] std::uint32_t open_count() const { return open_count_; }
  [[nodiscard]] std::uint32_t refused_count() const { return transfers_.in_use() - open_count_; }

  // Slots; 0: there is no such transfer.
  [[nodiscard]] std::uint32_t FindOpen(std::uint32_t pair, std::uint64_t number) const {
    return Find(pair, number, false);
  }
  [[nodiscard]] std::uint32_t FindRefused(std::uint32_t pair, std::uint64_t number) const {
    return Find(pair, number, true);
  }

  // Gives the transfer the next number of its pair. Requires room.
  std::uint64_t Send(Transfer transfer);
  // Forgets an open transfer.
  void Finish(std::uint32_t slot);
  // Uses up the next number of a source.
  void Receive(std::uint32_t pair);
  // The same for a transfer with a reason; requires room.
  void Refuse(Transfer transfer);
  // The source has finished all transfers up to `number`.
  void Settle(std::uint32_t pair, std::uint64_t number);

  [[nodiscard]] std::uint64_t digest() const { return digest_; }
  [[nodiscard]] std::uint64_t FullDigest() const;

  // Of the snapshot: the pairs, then the transfers of each pair, open ones first.
  [[nodiscard]] bool Write(SnapshotWriter& writer) const;
  // Requires that nothing is stored yet, and room for `pairs` pairs and `transfers` transfers.
  [[nodiscard]] Status Read(SnapshotReader& reader, std::uint32_t pairs, std::uint32_t transfers);

 private:
  [[nodiscard]] std::uint32_t Find(std::uint32_t pair, std::uint64_t number, bool refused) const;
  static std::uint32_t HashOf(std::uint32_t pair, std::uint64_t number, bool refused);
  static std::uint64_t DigestOf(const Transfer& transfer);
  static std::uint64_t DigestOf(const Pair& pair);
  void Add(const Transfer& transfer);
  void Remove(std::uint32_t slot);
  template <class Change>
  void ChangePair(std::uint32_t slot, Change&& change);

  SlotPool<Transfer> transfers_;
  HashIndex index_;
  Pair* pairs_;
  std::uint32_t pair_count_ = 0;
  std::uint32_t open_count_ = 0;
  std::uint64_t digest_ = 0;
};

}  // namespace lockstep
