#include "history/store/row_batch.h"

#include <algorithm>
#include <bit>
#include <cstring>
#include <tuple>

#include "base/assert.h"

namespace lockstep {

static_assert(std::endian::native == std::endian::little);

RowBatch::KeyStart RowBatch::StartOf(std::string_view key) {
  KeyStart start{};
  std::memcpy(start.data(), key.data(), std::min(key.size(), sizeof(start)));
  for (std::uint64_t& part : start) {
    part = __builtin_bswap64(part);
  }
  return start;
}

// Compares word by word: std::array would call memcmp, and sorting spends most of its time here.
std::size_t RowBatch::FirstDifference(const KeyStart& a, const KeyStart& b) {
  std::size_t i = 0;
  while (i < a.size() && a[i] == b[i]) {
    ++i;
  }
  return i;
}

void RowBatch::Add(const HistoryKey& key, std::string_view value, bool is_deletion) {
  const std::string_view name = key.view();
  LOCKSTEP_ASSERT(bytes_.size() + name.size() + value.size() <= UINT32_MAX);
  slots_.push_back({.key_start = StartOf(name),
                    .at = static_cast<std::uint32_t>(bytes_.size()),
                    .value_bytes = static_cast<std::uint32_t>(value.size()),
                    .key_bytes = static_cast<std::uint16_t>(name.size()),
                    .is_deletion = is_deletion});
  bytes_ += name;
  bytes_ += value;
}

void RowBatch::Sort() {
  std::ranges::sort(slots_, [this](const Slot& a, const Slot& b) {
    if (const std::size_t i = FirstDifference(a.key_start, b.key_start); i < a.key_start.size()) {
      return a.key_start[i] < b.key_start[i];
    }
    const int order = KeyOf(a).compare(KeyOf(b));
    return order != 0 ? order < 0 : a.at < b.at;
  });
  std::size_t kept = 0;
  for (std::size_t i = 0; i < slots_.size(); ++i) {
    const bool has_next = i + 1 < slots_.size();
    if (!has_next ||
        FirstDifference(slots_[i].key_start, slots_[i + 1].key_start) <
            std::tuple_size_v<KeyStart> ||
        KeyOf(slots_[i]) != KeyOf(slots_[i + 1])) {
      slots_[kept++] = slots_[i];
    }
  }
  slots_.resize(kept);
}

RowBatch::Row RowBatch::operator[](std::size_t index) const {
  const Slot& slot = slots_[index];
  return {.key = KeyOf(slot),
          .value = std::string_view(bytes_).substr(slot.at + slot.key_bytes, slot.value_bytes),
          .is_deletion = slot.is_deletion};
}

void RowBatch::Clear() {
  bytes_.clear();
  slots_.clear();
}

}  // namespace lockstep
