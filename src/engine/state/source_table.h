// The sources of deposits and withdrawals, each with the last number that it has used.
//
// Shape: indexes from 0 in order of first use. There are few sources, so they have no hash index.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <span>

#include "engine/memory/arena.h"
#include "engine/memory/hash.h"

namespace lockstep {

struct FundingSource {
  std::uint64_t id;
  std::uint64_t last_number;
};

class SourceTable {
 public:
  static std::size_t ArenaBytes(std::uint32_t max_sources) {
    return Arena::BytesFor<FundingSource>(max_sources);
  }
  SourceTable(Arena& arena, std::uint32_t max_sources)
      : sources_(arena.Array<FundingSource>(max_sources)) {}
  void Reset() {
    count_ = 0;
    digest_ = 0;
  }

  [[nodiscard]] std::span<const FundingSource> all() const { return {sources_, count_}; }
  [[nodiscard]] std::uint32_t count() const { return count_; }
  // Returns count() if there is no such source.
  [[nodiscard]] std::uint32_t Find(std::uint64_t id) const {
    return static_cast<std::uint32_t>(std::ranges::find(all(), id, &FundingSource::id) -
                                      all().begin());
  }

  // Replaces the source at `index`, or appends it if `index` is count().
  void Set(std::uint32_t index, const FundingSource& source) {
    if (index == count_) {
      ++count_;
    } else {
      digest_ -= DigestOf(sources_[index]);
    }
    sources_[index] = source;
    digest_ += DigestOf(source);
  }

  [[nodiscard]] std::uint64_t digest() const { return digest_; }
  [[nodiscard]] std::uint64_t FullDigest() const {
    std::uint64_t digest = 0;
    for (const FundingSource& source : all()) {
      digest += DigestOf(source);
    }
    return digest;
  }

 private:
  static std::uint64_t DigestOf(const FundingSource& source) {
    return Mix(source.id, source.last_number, 3);
  }

  FundingSource* sources_;
  std::uint32_t count_ = 0;
  std::uint64_t digest_ = 0;
};

}  // namespace lockstep
