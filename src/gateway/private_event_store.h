// The most recent private events of each account, for clients that reconnect and request a resend.
//
// Shape: each account has a queue of chunks, which hold whole framed events with consecutive
// sequence numbers. The total stays within `max_bytes`. When the store is full, the largest account
// loses its oldest chunk, so a busy account cannot evict a quiet one's events. Older events are in
// the history store.
//
// Threads: the gateway's I/O thread.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <set>
#include <span>
#include <unordered_map>
#include <utility>
#include <vector>

#include "base/strong_id.h"

namespace lockstep {

class PrivateEventStore {
 public:
  explicit PrivateEventStore(std::size_t max_bytes) : max_bytes_(max_bytes) {}

  // Stores one framed event. An account's sequence numbers increase by one, and an event with an
  // old number is ignored. If numbers are missing before this event (a snapshot covered them), the
  // account's stored events are dropped, so the store never has a gap.
  void Add(AccountId account, std::uint64_t sequence, std::span<const std::byte> framed_event);

  // Touches one more page of the memory for the next chunk, so that Add does not fault on it. Call
  // this when the responses have been sent.
  void PrefaultSpare();

  // Prefaults a few more spare chunks, until they hold `bytes` or all that the store can still
  // need. A burst of events then takes its chunks from this stock, without page faults.
  void GrowStock(std::size_t bytes);

  // Records that the account has reached `sequence`, even if the events were not seen here.
  void RecordLast(AccountId account, std::uint64_t sequence);

  // Sequence number of the newest known event; 0: none.
  [[nodiscard]] std::uint64_t Last(AccountId account) const;

  // Sequence number of the oldest stored event; Last + 1 if there is none.
  [[nodiscard]] std::uint64_t First(AccountId account) const;

  // Passes events `from` to `to` to `handler`, oldest first, and stops after `max_bytes` (but
  // passes at least one event). Returns the next sequence number. Requires from >= First.
  std::uint64_t Read(AccountId account, std::uint64_t from, std::uint64_t to, std::size_t max_bytes,
                     const std::function<void(std::span<const std::byte>)>& handler) const;

  [[nodiscard]] std::size_t bytes() const { return bytes_; }

 private:
  struct Chunk {
    std::uint64_t first_sequence = 0;
    std::uint64_t count = 0;
    std::vector<std::byte> bytes;  // each event is prefixed by its length (uint32)
  };
  struct Account {
    std::uint64_t last = 0;
    std::size_t bytes = 0;
    std::deque<Chunk> chunks;
  };

  // Large enough to amortize the cost of dropping a chunk; small enough that an account loses only
  // a few hundred events at a time.
  static constexpr std::size_t kChunkBytes = std::size_t{64} << 10U;

  void Resize(AccountId id, Account& account, std::size_t new_bytes);
  void DropOldestChunk(AccountId id, Account& account);
  void Drop(AccountId id, Account& account);

  std::vector<std::byte> spare_;  // memory for the next chunk: the last dropped one, or new
  std::vector<std::vector<std::byte>> stock_;
  std::size_t max_bytes_;
  std::size_t bytes_ = 0;
  std::unordered_map<std::uint64_t, Account> accounts_;
  // (allocated bytes, account); the largest account is last.
  std::set<std::pair<std::size_t, std::uint64_t>> by_size_;
};

}  // namespace lockstep
