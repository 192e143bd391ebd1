#include "engine/state/transfer_table.h"

#include <algorithm>

#include "engine/state/snapshot_io.h"

namespace lockstep {
namespace {

// Snapshot records, whose layout must never change (engine/snapshot/snapshot_records.h).
struct SavedCluster {
  char name[kMaxClusterNameBytes];
  std::uint64_t last_sent;
  std::uint64_t last_received;
  std::uint64_t settled;
};
static_assert(sizeof(SavedCluster) == 56);

struct SavedTransfer {
  std::uint64_t number;
  std::uint64_t account;
  std::int64_t amount;
  std::int64_t sent_log_position;
  std::int64_t sent_ns;
  std::uint32_t asset;
  std::uint32_t pair;
  std::uint16_t reason;
  std::uint16_t timeline_tag;
  std::uint16_t reserved[2];
};
static_assert(sizeof(SavedTransfer) == 56);

}  // namespace

std::string_view Transfers::Pair::Name() const {
  return {name, static_cast<std::size_t>(std::find(name, name + sizeof(name), '\0') - name)};
}

std::size_t Transfers::ArenaBytes(const Sizes& sizes) {
  const std::size_t records = 2 * std::size_t{sizes.transfers};
  return SlotPool<Transfer>::ArenaBytes(records) + 2 * HashIndex::ArenaBytes(records) +
         Arena::BytesFor<RingLinks>(records + 1) +
         Arena::BytesFor<Pair>(sizes.pairs + std::size_t{1});
}

Transfers::Transfers(Arena& arena, const Sizes& sizes)
    : transfers_(arena, 2 * std::size_t{sizes.transfers}),
      index_(arena, 2 * std::size_t{sizes.transfers}),
      by_account_(arena, 2 * std::size_t{sizes.transfers}),
      rings_(arena.Array<RingLinks>(2 * std::size_t{sizes.transfers} + 1)),
      pairs_(arena.Array<Pair>(sizes.pairs + std::size_t{1})) {}

void Transfers::Reset() {
  transfers_.Reset();
  index_.Reset();
  by_account_.Reset();
  pair_count_ = 0;
  open_count_ = 0;
  digest_ = 0;
}

// There are few clusters, so they have no index.
std::uint32_t Transfers::FindPair(std::string_view cluster) const {
  for (std::uint32_t slot = 1; slot <= pair_count_; ++slot) {
    if (pairs_[slot].Name() == cluster) {
      return slot;
    }
  }
  return 0;
}

std::uint32_t Transfers::AddPair(std::string_view cluster) {
  Pair& pair = pairs_[++pair_count_];
  pair = Pair{};
  std::ranges::copy(cluster, pair.name);
  digest_ += DigestOf(pair);
  return pair_count_;
}

std::uint32_t Transfers::HashOf(std::uint32_t pair, std::uint64_t number, bool refused) {
  return DenseHash(std::uint64_t{pair} << 1U | (refused ? 1U : 0U), number);
}

std::uint32_t Transfers::Find(std::uint32_t pair, std::uint64_t number, bool refused) const {
  return index_.Find(HashOf(pair, number, refused), [&](std::uint32_t slot) {
    const Transfer& transfer = transfers_[slot];
    return transfer.number == number && transfer.pair == pair && (transfer.reason != 0) == refused;
  });
}

std::uint32_t Transfers::OldestOfAccount(const Selection& selection) const {
  const auto is_selected = [&](std::uint32_t slot) {
    const Transfer& transfer = transfers_[slot];
    return transfer.account == selection.account && transfer.pair == selection.pair &&
           (transfer.reason != 0) == selection.refused;
  };
  return by_account_.Find(HashOf(selection.pair, selection.account, selection.refused),
                          is_selected);
}

std::uint32_t Transfers::FirstAfter(const Selection& selection, std::uint64_t after) const {
  const List& list =
      selection.refused ? pairs_[selection.pair].refused : pairs_[selection.pair].open;
  const bool is_whole = selection.account == 0;
  std::uint32_t slot = is_whole ? list.oldest : OldestOfAccount(selection);
  if (slot == 0 || transfers_[is_whole ? list.newest : rings_[slot].older].number <= after) {
    return 0;
  }
  const std::uint32_t named = Find(selection.pair, after, selection.refused);
  slot = named != 0 && (is_whole || transfers_[named].account == selection.account) ? named : slot;
  while (slot != 0 && transfers_[slot].number <= after) {
    slot = Next(selection, slot);
  }
  return slot;
}

std::uint32_t Transfers::Next(const Selection& selection, std::uint32_t slot) const {
  const std::uint32_t next = selection.account == 0 ? transfers_[slot].newer : rings_[slot].newer;
  return next != 0 && transfers_[next].number > transfers_[slot].number ? next : 0;
}

std::uint64_t Transfers::DigestOf(const Transfer& transfer) {
  const std::uint64_t place = std::uint64_t{transfer.timeline_tag} << 48U |
                              std::uint64_t{transfer.pair} << 16U | transfer.reason;
  return Mix(Mix(transfer.number, place, transfer.account),
             Mix(static_cast<std::uint64_t>(transfer.amount), transfer.asset),
             Mix(static_cast<std::uint64_t>(transfer.sent_log_position),
                 static_cast<std::uint64_t>(transfer.sent_ns)));
}

std::uint64_t Transfers::DigestOf(const Pair& pair) {
  return MixWords<sizeof(pair.name)>(Mix(pair.last_sent, pair.last_received, pair.settled),
                                     pair.name);
}

template <class Change>
void Transfers::ChangePair(std::uint32_t slot, Change&& change) {
  digest_ -= DigestOf(pairs_[slot]);
  change(pairs_[slot]);
  digest_ += DigestOf(pairs_[slot]);
}

void Transfers::Add(const Transfer& transfer) {
  const std::uint32_t slot = transfers_.Take();
  const bool refused = transfer.reason != 0;
  Pair& pair = pairs_[transfer.pair];
  List& list = refused ? pair.refused : pair.open;
  transfers_[slot] = transfer;
  transfers_[slot].older = list.newest;
  transfers_[slot].newer = 0;
  (list.newest != 0 ? transfers_[list.newest].newer : list.oldest) = slot;
  list.newest = slot;
  ++list.count;
  open_count_ += refused ? 0 : 1;
  index_.Insert(HashOf(transfer.pair, transfer.number, refused), slot);
  if (const std::uint32_t oldest = OldestOfAccount({transfer.pair, transfer.account, refused});
      oldest != 0) {
    rings_[slot] = {.older = rings_[oldest].older, .newer = oldest};
    rings_[rings_[slot].older].newer = slot;
    rings_[oldest].older = slot;
  } else {
    rings_[slot] = {.older = slot, .newer = slot};
    by_account_.Insert(HashOf(transfer.pair, transfer.account, refused), slot);
  }
  digest_ += DigestOf(transfer);
}

void Transfers::Remove(std::uint32_t slot) {
  const Transfer& transfer = transfers_[slot];
  const bool refused = transfer.reason != 0;
  Pair& pair = pairs_[transfer.pair];
  List& list = refused ? pair.refused : pair.open;
  (transfer.older != 0 ? transfers_[transfer.older].newer : list.oldest) = transfer.newer;
  (transfer.newer != 0 ? transfers_[transfer.newer].older : list.newest) = transfer.older;
  --list.count;
  open_count_ -= refused ? 0 : 1;
  index_.Erase(HashOf(transfer.pair, transfer.number, refused), slot);
  const RingLinks links = rings_[slot];
  rings_[links.older].newer = links.newer;
  rings_[links.newer].older = links.older;
  if (OldestOfAccount({transfer.pair, transfer.account, refused}) == slot) {
    const std::uint32_t hash = HashOf(transfer.pair, transfer.account, refused);
    by_account_.Erase(hash, slot);
    if (links.newer != slot) {
      by_account_.Insert(hash, links.newer);
    }
  }
  digest_ -= DigestOf(transfer);
  transfers_.Free(slot);
}

std::int64_t Transfers::InTransit(std::uint32_t asset_id) const {
  std::int64_t sum = 0;
  for (std::uint32_t pair = 1; pair <= pair_count_; ++pair) {
    for (std::uint32_t at = pairs_[pair].open.oldest; at != 0; at = transfers_[at].newer) {
      sum += transfers_[at].asset == asset_id ? transfers_[at].amount : 0;
    }
  }
  return sum;
}

std::uint64_t Transfers::Send(Transfer transfer) {
  ChangePair(transfer.pair, [&](Pair& pair) { transfer.number = ++pair.last_sent; });
  Add(transfer);
  return transfer.number;
}

void Transfers::Finish(std::uint32_t slot) { Remove(slot); }

void Transfers::Receive(std::uint32_t pair) {
  ChangePair(pair, [](Pair& changed) { ++changed.last_received; });
}

void Transfers::Refuse(Transfer transfer) {
  ChangePair(transfer.pair, [&](Pair& pair) { transfer.number = ++pair.last_received; });
  Add(transfer);
}

void Transfers::Settle(std::uint32_t pair, std::uint64_t number) {
  if (number <= pairs_[pair].settled) {
    return;
  }
  ChangePair(pair, [&](Pair& changed) { changed.settled = number; });
  const List& refused = pairs_[pair].refused;
  while (refused.oldest != 0 && transfers_[refused.oldest].number <= number) {
    Remove(refused.oldest);
  }
}

void Transfers::SkipTo(std::uint32_t pair, std::uint64_t number, bool is_sent) {
  ChangePair(pair, [&](Pair& changed) {
    std::uint64_t& last = is_sent ? changed.last_sent : changed.last_received;
    last = std::max(last, number);
  });
  if (!is_sent) {
    Settle(pair, number);
  }
}

std::uint64_t Transfers::FullDigest() const {
  std::uint64_t digest = 0;
  for (std::uint32_t pair = 1; pair <= pair_count_; ++pair) {
    digest += DigestOf(pairs_[pair]);
    for (const std::uint32_t oldest : {pairs_[pair].open.oldest, pairs_[pair].refused.oldest}) {
      for (std::uint32_t slot = oldest; slot != 0; slot = transfers_[slot].newer) {
        digest += DigestOf(transfers_[slot]);
      }
    }
  }
  return digest;
}

bool Transfers::Write(SnapshotWriter& writer) const {
  for (std::uint32_t slot = 1; slot <= pair_count_; ++slot) {
    const Pair& pair = pairs_[slot];
    SavedCluster saved{.name = {},
                       .last_sent = pair.last_sent,
                       .last_received = pair.last_received,
                       .settled = pair.settled};
    std::ranges::copy(pair.name, saved.name);
    if (!WriteRecord(writer, saved)) {
      return false;
    }
  }
  for (std::uint32_t pair = 1; pair <= pair_count_; ++pair) {
    for (const std::uint32_t oldest : {pairs_[pair].open.oldest, pairs_[pair].refused.oldest}) {
      for (std::uint32_t slot = oldest; slot != 0; slot = transfers_[slot].newer) {
        const Transfer& transfer = transfers_[slot];
        if (!WriteRecord(writer, SavedTransfer{.number = transfer.number,
                                               .account = transfer.account,
                                               .amount = transfer.amount,
                                               .sent_log_position = transfer.sent_log_position,
                                               .sent_ns = transfer.sent_ns,
                                               .asset = transfer.asset,
                                               .pair = transfer.pair,
                                               .reason = transfer.reason,
                                               .timeline_tag = transfer.timeline_tag,
                                               .reserved = {}})) {
          return false;
        }
      }
    }
  }
  return true;
}

Status Transfers::Read(SnapshotReader& reader, std::uint32_t pairs, std::uint32_t transfers) {
  for (std::uint32_t i = 0; i < pairs; ++i) {
    SavedCluster saved{};
    LOCKSTEP_RETURN_IF_ERROR(ReadRecord(reader, saved));
    Pair pair{};
    std::ranges::copy(saved.name, pair.name);
    if (!IsClusterName(pair.Name()) || FindPair(pair.Name()) != 0) {
      return Corrupt("invalid cluster");
    }
    ChangePair(AddPair(pair.Name()), [&](Pair& added) {
      added.last_sent = saved.last_sent;
      added.last_received = saved.last_received;
      added.settled = saved.settled;
    });
  }
  for (std::uint32_t i = 0; i < transfers; ++i) {
    SavedTransfer saved{};
    LOCKSTEP_RETURN_IF_ERROR(ReadRecord(reader, saved));
    if (saved.pair == 0 || saved.pair > pair_count_ || saved.amount <= 0 ||
        Find(saved.pair, saved.number, saved.reason != 0) != 0) {
      return Corrupt("invalid transfer");
    }
    Add({.number = saved.number,
         .account = saved.account,
         .amount = saved.amount,
         .sent_log_position = saved.sent_log_position,
         .sent_ns = saved.sent_ns,
         .asset = saved.asset,
         .pair = saved.pair,
         .older = 0,
         .newer = 0,
         .reason = saved.reason,
         .timeline_tag = saved.timeline_tag,
         .reserved2 = 0});
  }
  return Status::Ok();
}

}  // namespace lockstep
