#include "gateway/api/response_cache.h"

#include <algorithm>
#include <bit>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <memory>
#include <new>
#include <optional>
#include <string>
#include <type_traits>

#include "base/assert.h"
#include "base/os/fork_memory.h"
#include "base/os/large_buffer.h"
#include "base/strong_id.h"
#include "gateway/api/api_call.h"

namespace lockstep {

// The response body follows the record.
struct ResponseCache::Record {
  RequestKey key;
  std::int64_t until_ns;
  OrderCounts order_counts;
  std::uint32_t bytes;  // record plus body, a multiple of 8
  std::uint32_t text_bytes;
  std::uint32_t retry_after_s;
  std::uint16_t status;
  bool has_order_counts;
  bool is_decided;
};

namespace {

constexpr std::size_t kAlignment = 8;

// Request ids come from a MAC, so they need no further hashing.
std::uint32_t SlotHashOf(RequestId id) { return static_cast<std::uint32_t>(id.high); }

std::uint64_t SlotOf(const RequestKey& key, std::size_t offset) {
  return std::uint64_t{SlotHashOf(key.id)} << 32U | (offset / kAlignment + 1);
}

std::size_t OffsetOf(std::uint64_t slot) { return ((slot & UINT32_MAX) - 1) * kAlignment; }

}  // namespace

ResponseCache::ResponseCache(std::size_t bytes)
    : capacity_(bytes & ~(kAlignment - 1)),
      bytes_(std::make_unique_for_overwrite<std::byte[]>(capacity_)),
      slots_(2 * std::bit_ceil(capacity_ / kMinRecordBytes + 1)),
      slot_mask_(slots_.size() - 1) {
  static_assert(std::is_trivially_copyable_v<Record> && alignof(Record) == kAlignment &&
                sizeof(Record) <= kMinRecordBytes);
  LOCKSTEP_ASSERT(capacity_ / kAlignment < UINT32_MAX);
  KeepOutOfForks({bytes_.get(), capacity_});
}

ResponseCache::Record& ResponseCache::At(std::size_t offset) const {
  return *std::launder(reinterpret_cast<Record*>(&bytes_[offset]));
}

std::optional<ApiResponse> ResponseCache::Find(const RequestKey& key) const {
  const std::uint32_t hash = SlotHashOf(key.id);
  for (std::size_t i = hash & slot_mask_; slots_[i] != 0; i = (i + 1) & slot_mask_) {
    if (slots_[i] >> 32U != hash) {
      continue;
    }
    const Record& record = At(OffsetOf(slots_[i]));
    if (record.key == key) {
      const auto* const text = reinterpret_cast<const char*>(&record + 1);
      return ApiResponse{.status = record.status,
                         .body = std::string(text, record.text_bytes),
                         .order_counts = record.has_order_counts
                                             ? std::optional(record.order_counts)
                                             : std::nullopt,
                         .retry_after_s = record.retry_after_s,
                         .is_decided = record.is_decided};
    }
  }
  return std::nullopt;
}

void ResponseCache::Store(const RequestKey& key, const ApiResponse& response,
                          std::int64_t until_ns) {
  const std::size_t needed =
      (sizeof(Record) + response.body.size() + kAlignment - 1) & ~(kAlignment - 1);
  const std::size_t bytes = std::max(needed, kMinRecordBytes);
  if (bytes > capacity_) {
    return;
  }
  const std::size_t offset = MakeRoom(bytes);
  auto* const record =
      new (&bytes_[offset]) Record{.key = key,
                                   .until_ns = until_ns,
                                   .order_counts = response.order_counts.value_or(OrderCounts()),
                                   .bytes = static_cast<std::uint32_t>(bytes),
                                   .text_bytes = static_cast<std::uint32_t>(response.body.size()),
                                   .retry_after_s = response.retry_after_s,
                                   .status = static_cast<std::uint16_t>(response.status),
                                   .has_order_counts = response.order_counts.has_value(),
                                   .is_decided = response.is_decided.value_or(false)};
  std::memcpy(record + 1, response.body.data(), response.body.size());
  end_ = offset + bytes;
  ++size_;
  Insert(SlotOf(key, offset));
}

std::size_t ResponseCache::MakeRoom(std::size_t bytes) {
  for (;;) {
    if (size_ == 0) {
      oldest_ = 0;
      end_ = 0;
      return 0;
    }
    if (end_ > oldest_) {
      if (capacity_ - end_ >= bytes) {
        return end_;
      }
      wrap_ = end_;
      end_ = 0;
    }
    if (oldest_ - end_ >= bytes) {
      return end_;
    }
    EvictOldest();
  }
}

void ResponseCache::Prefetch(RequestId id) const {
  __builtin_prefetch(&slots_[SlotHashOf(id) & slot_mask_], 1);
}

void ResponseCache::EvictOldest() {
  const Record& record = At(oldest_);
  Erase(SlotOf(record.key, oldest_));
  oldest_ += record.bytes;
  --size_;
  if (end_ <= oldest_ && oldest_ == wrap_ && size_ > 0) {
    oldest_ = 0;
  }
  if (size_ > 0) {
    // The next record to evict left the CPU caches long ago: prefetch its slot and the record after
    // it.
    const Record& next = At(oldest_);
    Prefetch(next.key.id);
    __builtin_prefetch(reinterpret_cast<const std::byte*>(&next) + next.bytes);
  }
}

void ResponseCache::EvictExpired(std::int64_t now_ns) {
  while (size_ > 0 && At(oldest_).until_ns <= now_ns) {
    EvictOldest();
  }
}

void ResponseCache::Prefault() {
  constexpr std::size_t kAheadBytes = std::size_t{2} << 20U;  // an order at the fill limit
  prefaulted_ = std::max(prefaulted_, end_);
  PrefaultMemory({bytes_.get(), std::min(capacity_, end_ + kAheadBytes)}, prefaulted_);
}

void ResponseCache::Insert(Slot slot) {
  std::size_t i = IdealIndex(slot);
  while (slots_[i] != 0) {
    i = (i + 1) & slot_mask_;
  }
  slots_[i] = slot;
}

// Shifts back the slots that the erased one displaced, so that a probe never stops early at a gap.
void ResponseCache::Erase(Slot slot) {
  std::size_t hole = IdealIndex(slot);
  while (slots_[hole] != slot) {
    LOCKSTEP_ASSERT(slots_[hole] != 0);
    hole = (hole + 1) & slot_mask_;
  }
  for (std::size_t i = (hole + 1) & slot_mask_; slots_[i] != 0; i = (i + 1) & slot_mask_) {
    const std::size_t pushed = (i - IdealIndex(slots_[i])) & slot_mask_;
    if (pushed >= ((i - hole) & slot_mask_)) {
      slots_[hole] = slots_[i];
      hole = i;
    }
  }
  slots_[hole] = 0;
}

}  // namespace lockstep
