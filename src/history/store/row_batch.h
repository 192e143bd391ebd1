// Rows for the store: added in any order, written in the order of their keys.
//
// Shape: the bytes of all rows are in one block. Each row also has a place with its key's first 40
// bytes as numbers, so that sorting rarely reads the block. The memory is reused for the next
// batch.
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

  [[nodiscard]] std::size_t size() const { return places_.size(); }
  [[nodiscard]] bool empty() const { return places_.empty(); }
  // Valid until the batch changes.
  [[nodiscard]] Row operator[](std::size_t index) const;
  // Prefetches the bytes of a row that will soon be read, because sorted rows are spread over the
  // whole block.
  void Prefetch(std::size_t index) const {
    if (index < places_.size()) {
      const char* const row = bytes_.data() + places_[index].at;
      __builtin_prefetch(row);
      __builtin_prefetch(row + kCacheLineBytes);
      __builtin_prefetch(row + 2 * kCacheLineBytes);
    }
  }
  void Clear();

 private:
  static constexpr std::size_t kCacheLineBytes = 64;
  using KeyStart = std::array<std::uint64_t, 5>;
  struct Place {
    KeyStart key_start;  // big-endian; a shorter key is followed by zeros
    std::uint32_t at;
    std::uint32_t value_bytes;
    std::uint16_t key_bytes;
    bool is_deletion;
  };

  static KeyStart StartOf(std::string_view key);
  // Index of the first number that differs; if all are equal, their count.
  static std::size_t FirstDifference(const KeyStart& a, const KeyStart& b);
  void Add(const HistoryKey& key, std::string_view value, bool is_deletion);
  [[nodiscard]] std::string_view KeyOf(const Place& place) const {
    return std::string_view(bytes_).substr(place.at, place.key_bytes);
  }

  std::string bytes_;
  std::vector<Place> places_;
};

}  // namespace lockstep
