// The assets, with slots from 1 in order of creation. There are few, so they have no index.
#pragma once

#include <cstddef>
#include <cstdint>
#include <cstring>

#include "engine/book/records.h"
#include "engine/book/slots.h"
#include "engine/memory/arena.h"
#include "engine/memory/hash.h"

namespace lockstep {

class AssetTable {
 public:
  static std::size_t ArenaBytes(std::size_t max_assets) {
    return Arena::BytesFor<Asset>(max_assets + 1);
  }
  AssetTable(Arena& arena, std::size_t max_assets) : assets_(arena.Array<Asset>(max_assets + 1)) {}
  // Requires that the arena has been cleared.
  void Reset() {
    count_ = 0;
    digest_ = 0;
  }

  [[nodiscard]] const Asset& operator[](std::uint32_t slot) const { return assets_[slot]; }
  [[nodiscard]] std::uint32_t count() const { return count_; }
  [[nodiscard]] SlotRange<std::uint32_t> slots() const { return {count_}; }

  // Returns the slot, or 0 if there is no such asset.
  [[nodiscard]] std::uint32_t Find(std::uint32_t id) const {
    for (const std::uint32_t slot : slots()) {
      if (assets_[slot].id == id) {
        return slot;
      }
    }
    return 0;
  }
  // Finds another cluster's asset, which must have the same scale and 16-byte name here.
  [[nodiscard]] std::uint32_t FindSame(std::uint32_t id, std::uint8_t scale,
                                       const char* name) const {
    const std::uint32_t slot = Find(id);
    const Asset& asset = assets_[slot];
    return asset.scale == scale && std::memcmp(asset.name, name, sizeof(asset.name)) == 0 ? slot
                                                                                          : 0;
  }
  // The asset with the next higher id. Pass 0 for the first; returns 0 after the last.
  [[nodiscard]] std::uint32_t NextById(std::uint32_t after) const {
    std::uint32_t next = 0;
    for (const std::uint32_t slot : slots()) {
      const std::uint32_t id = assets_[slot].id;
      next = id > assets_[after].id && (next == 0 || id < assets_[next].id) ? slot : next;
    }
    return next;
  }

  // Requires a free slot, and returns it.
  std::uint32_t Add(const Asset& asset) {
    assets_[++count_] = asset;
    digest_ += DigestOf(asset);
    return count_;
  }

  [[nodiscard]] std::uint64_t digest() const { return digest_; }
  [[nodiscard]] std::uint64_t FullDigest() const {
    std::uint64_t digest = 0;
    for (const std::uint32_t slot : slots()) {
      digest += DigestOf(assets_[slot]);
    }
    return digest;
  }

 private:
  static std::uint64_t DigestOf(const Asset& asset) { return MixWords<sizeof(Asset)>(1, &asset); }

  Asset* assets_;
  std::uint32_t count_ = 0;
  std::uint64_t digest_ = 0;
};

}  // namespace lockstep
