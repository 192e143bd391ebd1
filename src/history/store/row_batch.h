// A batch of rows for the store: added in any order, written in key order.
//
// Shape: one buffer holds the bytes of all rows. Each row also has a slot with the number of its
// series (keys.h) and the next 16 bytes of its key, so that sorting rarely reads the buffer. The
// next batch reuses the memory.
// Cost: sorting is linear for a series whose rows were added in key order, as most are.
// Threads: one.
#pragma once

#include <compare>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string_view>
#include <utility>
#include <vector>

#include "history/blocks/row_block.h"
#include "history/store/flat_index.h"
#include "history/store/keys.h"

namespace lockstep {

class RowBatch {
 public:
  struct Row {
    std::string_view key;
    std::string_view value;
    bool is_deletion;
  };

  void Put(const HistoryKey& key, std::string_view value) { Add(key, value, Kind::kPut); }
  // Like Put, but allows Pack to move the row into a block. Requires a table that HasBlocks, and a
  // key above all keys that earlier batches had in the same series. A later Put may replace the
  // row, but nothing may delete it.
  void Append(const HistoryKey& key, std::string_view value) { Add(key, value, Kind::kAppend); }
  void Delete(const HistoryKey& key) { Add(key, {}, Kind::kDelete); }

  // Sorts the rows by key. Of several rows with the same key, only the last one remains.
  void Sort();
  // Replaces the appended rows with blocks, in each series that has enough of them. Requires sorted
  // rows, and leaves them sorted. The batch can then only be read or cleared.
  void Pack();

  [[nodiscard]] std::size_t size() const { return slots_.size(); }
  [[nodiscard]] bool empty() const { return slots_.empty(); }
  // Valid until the batch changes.
  [[nodiscard]] Row operator[](std::size_t index) const;
  // Prefetches a row that will soon be read. Sorted rows are scattered over the whole buffer.
  // Without always_inline, GCC drops the call, because the function has no visible effect.
  [[gnu::always_inline]] void Prefetch(std::size_t index) const {
    if (index < slots_.size()) {
      const char* const row = bytes_.data() + slots_[index].at;
      __builtin_prefetch(row);
      __builtin_prefetch(row + kCacheLineBytes);
      __builtin_prefetch(row + 2 * kCacheLineBytes);
    }
  }
  void Clear();

  // The series are numbered from 0, in the order of their first rows.
  [[nodiscard]] std::size_t series_count() const { return series_.size(); }
  [[nodiscard]] std::uint32_t SeriesOfRow(std::size_t index) const { return slots_[index].series; }
  // The series that may have a row with this key prefix. Visits all series if it covers several.
  [[nodiscard]] std::vector<std::uint32_t> SeriesWith(const HistoryKey& prefix) const;

 private:
  static constexpr std::size_t kCacheLineBytes = 64;
  enum class Kind : std::uint8_t { kPut, kAppend, kDelete };
  // 16 bytes of a key, big-endian. A shorter key is followed by zeros.
  using KeyPart = FlatIndex::Key;
  struct Slot {
    KeyPart after_series;
    std::uint32_t series = 0;
    std::uint32_t at = 0;
    std::uint32_t value_bytes = 0;
    std::uint8_t key_bytes = 0;
    Kind kind = Kind::kPut;
    bool is_long = false;  // the key goes on after after_series
  };

  void Add(const HistoryKey& key, std::string_view value, Kind kind);
  // Copies a row to the buffer, and enters its place and sizes into `slot`.
  void Store(std::string_view key, std::string_view value, Slot& slot);
  // Fills spare_ with the slots, sorted by series alone. Returns where each series ends.
  std::vector<std::uint32_t> GroupBySeries();
  void SortSeries(std::span<Slot> series, std::span<Slot> scratch) const;
  // Adds the blocks of the series with these slots to spare_, and leaves kAppend only on their rows.
  void PackSeries(std::size_t begin, std::size_t end);
  [[nodiscard]] std::string_view KeyOf(const Slot& slot) const {
    return {bytes_.data() + slot.at, slot.key_bytes};
  }
  // Compares the keys of two rows of one series.
  [[nodiscard]] std::strong_ordering Compare(const Slot& a, const Slot& b) const {
    if (a.after_series != b.after_series) {
      return a.after_series <=> b.after_series;
    }
    return a.is_long && b.is_long ? KeyOf(a) <=> KeyOf(b) : a.key_bytes <=> b.key_bytes;
  }
  [[nodiscard]] std::string_view ValueOf(const Slot& slot) const {
    return {bytes_.data() + slot.at + slot.key_bytes, slot.value_bytes};
  }

  std::vector<char> bytes_;  // the first used_bytes_ are in use
  std::size_t used_bytes_ = 0;
  std::vector<Slot> slots_;
  std::vector<Slot> spare_;   // where Sort and Pack build the new slots
  FlatIndex series_numbers_;  // by prefix
  std::vector<std::pair<KeyPart, std::uint32_t>> series_;  // prefix and number
  BlockBuilder block_;
};

}  // namespace lockstep
