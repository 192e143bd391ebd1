// This cluster's view of the funds in transit to and from other clusters. §11 of
// docs/reference/matching.md has the rules.
//
// Each peer cluster has a pair of counters, for outgoing and for incoming transfers. An outgoing
// transfer is open until its target credits or refuses it. A transfer that this cluster has refused
// is kept until its source settles it.
//
// Shape: one pool of records. Each pair has two lists, sorted by transfer number, and an index
// finds a record by number. One account's records in a list also form a ring, whose oldest member
// is in a second index. Pairs have slots from 1 in order of first use.
// Cost: O(1) per command, plus one step for each refused transfer that the command settles.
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
  std::int64_t sent_log_position;  // of its TransferOut; 0 for a refused transfer
  std::int64_t sent_ns;
  std::uint32_t asset;  // id
  std::uint32_t pair;   // slot
  std::uint32_t older;  // neighbours in the list
  std::uint32_t newer;
  std::uint16_t reason;        // why this cluster refused it; 0: an open outgoing transfer
  std::uint16_t timeline_tag;  // tells an outgoing transfer from a lost one with its number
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
    char name[kMaxClusterNameBytes];  // the peer's name, zero-padded
    std::uint64_t last_sent;
    std::uint64_t last_received;
    std::uint64_t settled;  // the peer has finished all its transfers up to this number
    List open;
    List refused;

    [[nodiscard]] std::string_view Name() const;
    // All outgoing transfers up to the returned number are finished.
    [[nodiscard]] std::uint64_t SettledSent(const SlotPool<Transfer>& transfers) const {
      return open.oldest == 0 ? last_sent : transfers[open.oldest].number - 1;
    }
  };

  // Capacities. `transfers` applies separately to open and to refused transfers.
  struct Sizes {
    std::uint32_t transfers;
    std::uint32_t pairs;
  };
  static std::size_t ArenaBytes(const Sizes& sizes);
  Transfers(Arena& arena, const Sizes& sizes);
  // Empties the table. Requires that the arena has been cleared.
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

  // The sum of the open transfers in an asset. Cost: linear in their number.
  [[nodiscard]] std::int64_t InTransit(std::uint32_t asset_id) const;

  // Both return a slot, or 0 if there is no such transfer.
  [[nodiscard]] std::uint32_t FindOpen(std::uint32_t pair, std::uint64_t number) const {
    return Find(pair, number, false);
  }
  [[nodiscard]] std::uint32_t FindRefused(std::uint32_t pair, std::uint64_t number) const {
    return Find(pair, number, true);
  }

  // One of a pair's lists, or one account's part of it.
  struct Selection {
    std::uint32_t pair;
    std::uint64_t account;  // id; 0: all
    bool refused;
  };
  // Both return a slot, or 0 at the end. Cost: constant, unless the selection has numbers on both
  // sides of `after` but not `after` itself.
  [[nodiscard]] std::uint32_t FirstAfter(const Selection& selection, std::uint64_t after) const;
  [[nodiscard]] std::uint32_t Next(const Selection& selection, std::uint32_t slot) const;

  // Stores an outgoing transfer under its pair's next number, and returns that. Requires room.
  std::uint64_t Send(Transfer transfer);
  // Removes an open transfer.
  void Finish(std::uint32_t slot);
  // Consumes the pair's next incoming number.
  void Receive(std::uint32_t pair);
  // Like Receive, and stores the transfer with its refusal reason. Requires room.
  void Refuse(Transfer transfer);
  // Drops the refused transfers up to `number`, which their source has finished.
  void Settle(std::uint32_t pair, std::uint64_t number);
  // Raises the pair's last outgoing number to `number` if `is_sent`. Otherwise raises its last
  // incoming number, and settles the transfers up to it.
  void SkipTo(std::uint32_t pair, std::uint64_t number, bool is_sent);

  [[nodiscard]] std::uint64_t digest() const { return digest_; }
  [[nodiscard]] std::uint64_t FullDigest() const;

  // The snapshot section has the pairs, then each pair's transfers, open ones first.
  [[nodiscard]] bool Write(SnapshotWriter& writer) const;
  // Requires that nothing is stored yet, and room for `pairs` pairs and `transfers` transfers.
  [[nodiscard]] Status Read(SnapshotReader& reader, std::uint32_t pairs, std::uint32_t transfers);

 private:
  struct RingLinks {
    std::uint32_t older;
    std::uint32_t newer;
  };

  [[nodiscard]] std::uint32_t OldestOfAccount(const Selection& selection) const;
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
  HashIndex by_account_;
  RingLinks* rings_;
  Pair* pairs_;
  std::uint32_t pair_count_ = 0;
  std::uint32_t open_count_ = 0;
  std::uint64_t digest_ = 0;
};

}  // namespace lockstep
