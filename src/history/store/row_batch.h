// A batch of rows for the store: added in any order, written in key order.
//
// Shape: one buffer holds the bytes of all rows. Each row also has a slot with the first 40 bytes
// of its key as integers, so that sorting rarely reads the buffer. The next batch reuses the
// memory.
// Threads: one.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "history/store/keys.h"

namespace lockstep {

class RowBatch {
 public:
  struct Row {
    std::string_view key;
    std::string_view value;
    bool is_deletion;
  };

  void Put(const HistoryKey& key, std::string_view value) { Add(key, value, false); }
  void Delete(const HistoryKey& key) { Add(key, {}, true); }

  // Sorts the rows by key. Of several rows with the same key, only the last one remains.
  void Sort();

  [[nodiscard]] std::size_t size() const { return slots_.size(); }
  [[nodiscard]] bool empty() const { return slots_.empty(); }
  // Valid until the batch changes.
  [[nodiscard]] Row operator[](std::size_t index) const;
  // Prefetches a row that will soon be read. Sorted rows are scattered over the whole buffer.
  void Prefetch(std::size_t index) const {
    if (index < slots_.size()) {
      const char* const row = bytes_.data() + slots_[index].at;
      __builtin_prefetch(row);
      __builtin_prefetch(row + kCacheLineBytes);
      __builtin_prefetch(row + 2 * kCacheLineBytes);
    }
  }
  void Clear();

 private:
  static constexpr std::size_t kCacheLineBytes = 64;
  using KeyStart = std::array<std::uint64_t, 5>;
  struct Slot {
    KeyStart key_start;  // big-endian; a shorter key is followed by zeros
    std::uint32_t at;
    std::uint32_t value_bytes;
    std::uint16_t key_bytes;
    bool is_deletion;
  };

  static KeyStart StartOf(std::string_view key);
  // The index of the first word that differs, or the word count if all are equal.
  static std::size_t FirstDifference(const KeyStart& a, const KeyStart& b);
  void Add(const HistoryKey& key, std::string_view value, bool is_deletion);
  [[nodiscard]] std::string_view KeyOf(const Slot& slot) const {
    return std::string_view(bytes_).substr(slot.at, slot.key_bytes);
  }

  std::string bytes_;
  std::vector<Slot> slots_;
};

}  // namespace lockstep
