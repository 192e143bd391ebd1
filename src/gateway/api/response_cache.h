// Keeps given answers for requests that are sent again; the oldest answer is forgotten first.
//
// Shape: records one after the other in one block of memory that is used as a ring, and a table of
// 64-bit slots (open addressing, linear probing) that finds them. Adding an answer, finding one and
// forgetting the oldest each touch one line of the table and the record itself, even with millions
// of records. Bounds: `bytes` for records. Each counts as at least kMinRecordBytes, which also
// limits the table. Memory is touched only when it is used.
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

// A request: who sent it, and its id.
struct RequestKey {
  std::uint64_t account;
  RequestId id;
  friend bool operator==(const RequestKey&, const RequestKey&) = default;
};

class ResponseCache {
 public:
  static constexpr std::size_t kMinRecordBytes = 512;

  explicit ResponseCache(std::size_t bytes);

  // Nothing: there is no answer, or it has been forgotten.
  [[nodiscard]] std::optional<ApiResponse> Find(const RequestKey& key) const;

  // Announces a Find for this request, so that the memory is in the cache by then.
  void Prefetch(RequestId id) const;

  // Forgets the oldest answers until there is room. Requires that the key has no answer yet. An
  // answer larger than the whole memory is not kept.
  void Keep(const RequestKey& key, const ApiResponse& response, std::int64_t until_ns);

  // Forgets the answers whose time ends at `now_ns` or earlier.
  void ForgetUntil(std::int64_t now_ns);

  [[nodiscard]] std::size_t size() const { return size_; }

 private:
  struct Record;

  // 0: empty. Otherwise the low half is the record's offset in units of 8 bytes, counted from 1.
  // The high half has 32 bits of the key's hash, which also say where probing began.
  using Slot = std::uint64_t;

  [[nodiscard]] Record& At(std::size_t offset) const;
  [[nodiscard]] std::size_t HomeOf(Slot slot) const { return (slot >> 32U) & slot_mask_; }
  void Insert(Slot slot);
  void Erase(Slot slot);
  void ForgetOldest();
  // Returns where a record of this size begins, after the newest one; forgets the records there.
  [[nodiscard]] std::size_t MakeRoom(std::size_t bytes);

  std::size_t capacity_;
  std::unique_ptr<std::byte[]> bytes_;
  std::vector<Slot> slots_;
  std::size_t slot_mask_;
  std::size_t oldest_ = 0;  // offset of the oldest record
  std::size_t end_ = 0;     // offset of the end of the newest record
  std::size_t wrap_ = 0;    // if end_ <= oldest_ and size_ > 0: end of the records at the top
  std::size_t size_ = 0;
};

}  // namespace lockstep
