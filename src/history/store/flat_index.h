// A hash table from a pair of numbers to an index, for lookups that every row needs. It has no
// nodes, so a lookup usually reads one cache line, and an insert allocates nothing.
//
// Shape: linear probing in a table that is at most half full.
// Threads: one.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

namespace lockstep {

class FlatIndex {
 public:
  using Key = std::pair<std::uint64_t, std::uint64_t>;

  // Returns the key's index. A new key gets `index`, which must not be UINT32_MAX.
  std::uint32_t FindOrAdd(Key key, std::uint32_t index) {
    Entry& entry = entries_[PlaceOf(key)];
    if (entry.index != kUnused) {
      return entry.index;
    }
    entry = {.key = key, .index = index};
    if (++size_ * 2 > entries_.size()) {
      Grow();
    }
    return index;
  }

  [[nodiscard]] std::optional<std::uint32_t> Find(const Key& key) const {
    const std::uint32_t index = entries_[PlaceOf(key)].index;
    return index == kUnused ? std::nullopt : std::optional(index);
  }

  // Requires that the key is present.
  void Remove(const Key& key) {
    std::size_t hole = PlaceOf(key);
    for (std::size_t at = Wrap(hole + 1); entries_[at].index != kUnused; at = Wrap(at + 1)) {
      // An entry fills the hole if a search for it passes the hole.
      if (Wrap(at - HomeOf(entries_[at].key)) >= Wrap(at - hole)) {
        entries_[std::exchange(hole, at)] = entries_[at];
      }
    }
    entries_[hole] = {};
    --size_;
  }

  // Shrinks the table too, so that a small batch does not pay for a large one before it.
  void Clear() {
    entries_.assign(kMinEntries, {});
    size_ = 0;
  }

  [[nodiscard]] std::size_t size() const { return size_; }

 private:
  static constexpr std::uint32_t kUnused = UINT32_MAX;
  static constexpr std::size_t kMinEntries = 128;
  struct Entry {
    Key key;
    std::uint32_t index = kUnused;
  };

  [[nodiscard]] std::size_t Wrap(std::size_t place) const { return place & (entries_.size() - 1); }
  [[nodiscard]] std::size_t HomeOf(const Key& key) const {
    std::uint64_t hash = key.first * 0x9e37'79b9'7f4a'7c15U + key.second;
    hash = (hash ^ hash >> 32U) * 0xc2b2'ae3d'27d4'eb4fU;
    return Wrap(hash ^ hash >> 32U);
  }
  // The place of the key, or the unused place where it belongs.
  [[nodiscard]] std::size_t PlaceOf(const Key& key) const {
    std::size_t at = HomeOf(key);
    while (entries_[at].index != kUnused && entries_[at].key != key) {
      at = Wrap(at + 1);
    }
    return at;
  }
  void Grow() {
    const auto old = std::exchange(entries_, std::vector<Entry>(4 * entries_.size()));
    for (const Entry& entry : old) {
      if (entry.index != kUnused) {
        entries_[PlaceOf(entry.key)] = entry;
      }
    }
  }

  std::vector<Entry> entries_ = std::vector<Entry>(kMinEntries);  // a power of two
  std::size_t size_ = 0;
};

}  // namespace lockstep
