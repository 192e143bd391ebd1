// Caches responses for duplicate requests, and evicts the oldest first.
//
// Shape: records are stored back to back in one ring buffer, and indexed by a table of 64-bit slots
// (open addressing, linear probing). An insert, a lookup and an eviction each touch one cache line
// of the table plus the record, even with millions of records. Bounds: `bytes` for the records.
// Each takes at least kMinRecordBytes, which also bounds the table. Memory is not touched until it
// is used.
//
// Threads: one.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string_view>
#include <vector>

#include "base/strong_id.h"
#include "gateway/api/api_call.h"

namespace lockstep {

struct RequestKey {
  std::uint64_t account;
  RequestId id;
  friend bool operator==(const RequestKey&, const RequestKey&) = default;
};

class ResponseCache {
 public:
  static constexpr std::size_t kMinRecordBytes = 512;

  explicit ResponseCache(std::size_t bytes);

  // Empty if the response was never stored or has been evicted.
  [[nodiscard]] std::optional<ApiResponse> Find(const RequestKey& key) const;

  // Loads the request's slot into the CPU cache ahead of a Find.
  void Prefetch(RequestId id) const;

  // Evicts the oldest responses to make room. The key must not be cached yet. A response larger
  // than the whole cache is dropped.
  void Store(const RequestKey& key, const ApiResponse& response, std::int64_t until_ns);

  // Evicts the responses that expire at or before `now_ns`.
  void EvictExpired(std::int64_t now_ns);
  // Touches a little more of the memory that the next long response will take.
  void Prefault();

  [[nodiscard]] std::size_t size() const { return size_; }

 private:
  struct Record;

  // 0: empty. Otherwise the low half is the record's offset in units of 8 bytes, plus 1. The high
  // half is 32 bits of the key's hash, which also give the first slot to probe.
  using Slot = std::uint64_t;

  [[nodiscard]] Record& At(std::size_t offset) const;
  [[nodiscard]] std::size_t IdealIndex(Slot slot) const { return (slot >> 32U) & slot_mask_; }
  void Insert(Slot slot);
  void Erase(Slot slot);
  void EvictOldest();
  // Returns the offset for a new record of this size, and evicts the records that it overwrites.
  [[nodiscard]] std::size_t MakeRoom(std::size_t bytes);

  std::size_t capacity_;
  std::unique_ptr<std::byte[]> bytes_;
  std::vector<Slot> slots_;
  std::size_t slot_mask_;
  std::size_t oldest_ = 0;  // offset of the oldest record
  std::size_t end_ = 0;     // offset of the end of the newest record
  std::size_t wrap_ = 0;    // if end_ <= oldest_ and size_ > 0: end of the records at the top
  std::size_t size_ = 0;
  std::size_t prefaulted_ = 0;  // offset of the end of the touched memory
};

}  // namespace lockstep
