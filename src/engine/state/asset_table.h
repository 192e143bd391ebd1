// The assets, with slots from 1 in order of creation.
#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <span>

#include "engine/book/records.h"
#include "engine/book/slots.h"
#include "engine/memory/arena.h"
#include "engine/memory/hash.h"

namespace lockstep {

// An asset keeps every name that it has had, in a record of fixed size.
inline constexpr std::size_t kMaxFormerNames = 4;

using AssetName = std::array<char, sizeof(Asset::name)>;  // padded with zeros

class AssetTable {
 public:
  static std::size_t ArenaBytes(std::size_t max_assets) {
    return Arena::BytesFor<Asset>(max_assets + 1) + Arena::BytesFor<IdSlot>(max_assets) +
           Arena::BytesFor<std::uint32_t>(max_assets + 1) + Arena::BytesFor<Former>(max_assets + 1);
  }
  AssetTable(Arena& arena, std::size_t max_assets)
      : assets_(arena.Array<Asset>(max_assets + 1)),
        by_id_(arena.Array<IdSlot>(max_assets)),
        next_(arena.Array<std::uint32_t>(max_assets + 1)),
        former_(arena.Array<Former>(max_assets + 1)) {}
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
    const std::uint32_t rank = CountBelow(id);
    return rank != count_ && by_id_[rank].id == id ? by_id_[rank].slot : 0;
  }
  // Finds another cluster's asset, which must have the same scale and 16-byte name here.
  [[nodiscard]] std::uint32_t FindSame(std::uint32_t id, std::uint8_t scale,
                                       const char* name) const {
    const std::uint32_t slot = Find(id);
    const Asset& asset = assets_[slot];
    return asset.scale == scale && std::memcmp(asset.name, name, sizeof(asset.name)) == 0 ? slot
                                                                                          : 0;
  }
  // Oldest first.
  [[nodiscard]] std::span<const AssetName> FormerNames(std::uint32_t slot) const {
    return std::span(former_[slot].names).first(former_[slot].count);
  }
  // Whether the asset has this 16-byte name, or has had it.
  [[nodiscard]] bool IsKnownAs(std::uint32_t slot, const char* name) const {
    const auto is_same = [&](const char* own) {
      return std::memcmp(own, name, sizeof(AssetName)) == 0;
    };
    return is_same(assets_[slot].name) ||
           std::ranges::any_of(FormerNames(slot),
                               [&](const AssetName& former) { return is_same(former.data()); });
  }
  // The slot of the asset that has this 16-byte name, or has had it; 0: none.
  [[nodiscard]] std::uint32_t FindByName(const char* name) const {
    std::uint32_t slot = count_;
    while (slot != 0 && !IsKnownAs(slot, name)) {
      --slot;
    }
    return slot;
  }
  // The asset with the next higher id. Pass 0 for the first; returns 0 after the last.
  [[nodiscard]] std::uint32_t NextById(std::uint32_t after) const { return next_[after]; }

  // Requires a free slot, and returns it.
  std::uint32_t Add(const Asset& asset) {
    const std::uint32_t rank = CountBelow(asset.id);
    const std::uint32_t previous = rank == 0 ? 0 : by_id_[rank - 1].slot;
    std::copy_backward(by_id_ + rank, by_id_ + count_, by_id_ + count_ + 1);
    assets_[++count_] = asset;
    by_id_[rank] = {.id = asset.id, .slot = count_};
    next_[count_] = next_[previous];
    next_[previous] = count_;
    digest_ += DigestOf(count_);
    return count_;
  }
  // Requires one of the asset's former names, or a new name and room for another former name.
  void Rename(std::uint32_t slot, const AssetName& name) {
    digest_ -= DigestOf(slot);
    Former& former = former_[slot];
    former.count -= std::ranges::remove(std::span(former.names).first(former.count), name).size();
    former.names[former.count++] = std::to_array(assets_[slot].name);
    std::ranges::copy(name, assets_[slot].name);
    digest_ += DigestOf(slot);
  }

  [[nodiscard]] std::uint64_t digest() const { return digest_; }
  [[nodiscard]] std::uint64_t FullDigest() const {
    std::uint64_t digest = 0;
    for (const std::uint32_t slot : slots()) {
      digest += DigestOf(slot);
    }
    return digest;
  }

 private:
  struct IdSlot {
    std::uint32_t id;
    std::uint32_t slot;
  };
  struct Former {
    std::array<AssetName, kMaxFormerNames> names;
    std::size_t count;
  };

  [[nodiscard]] std::uint32_t CountBelow(std::uint32_t id) const {
    return static_cast<std::uint32_t>(
        std::ranges::lower_bound(by_id_, by_id_ + count_, id, {}, &IdSlot::id) - by_id_);
  }
  [[nodiscard]] std::uint64_t DigestOf(std::uint32_t slot) const {
    std::uint64_t digest = MixWords<sizeof(Asset)>(1, &assets_[slot]);
    for (const AssetName& name : FormerNames(slot)) {
      digest = MixWords<sizeof(AssetName)>(digest, name.data());
    }
    return digest;
  }

  Asset* assets_;
  IdSlot* by_id_;
  std::uint32_t* next_;  // NextById of each slot
  Former* former_;
  std::uint32_t count_ = 0;
  std::uint64_t digest_ = 0;
};

}  // namespace lockstep
