#include "auth/key_map.h"

#include <sodium.h>
#include <sys/mman.h>

#include <array>
#include <cstdlib>
#include <cstring>
#include <new>

namespace lockstep {
namespace {

constexpr std::size_t kHugePageBytes = std::size_t{2} << 20U;
constexpr std::size_t kCacheLineBytes = 64;

}  // namespace

void* AllocateOnHugePages(std::size_t bytes) {
  const std::size_t unit = bytes < kHugePageBytes ? kCacheLineBytes : kHugePageBytes;
  const std::size_t rounded = (bytes + unit - 1) / unit * unit;
  void* const memory = std::aligned_alloc(unit, rounded);
  if (memory == nullptr) {
    throw std::bad_alloc();
  }
  if (unit == kHugePageBytes) {
    madvise(memory, rounded, MADV_HUGEPAGE);  // a failure only costs speed
  }
  return memory;
}

void FreeOnHugePages(void* memory) { std::free(memory); }

KeyMap::Name KeyMap::NameOf(std::string_view text) {
  static const auto process_key = [] {
    std::array<unsigned char, crypto_shorthash_siphashx24_KEYBYTES> key{};
    randombytes_buf(key.data(), key.size());
    return key;
  }();
  Name name{};
  static_assert(sizeof(name) == crypto_shorthash_siphashx24_BYTES);
  std::array<unsigned char, sizeof(name)> hash{};
  crypto_shorthash_siphashx24(hash.data(), reinterpret_cast<const unsigned char*>(text.data()),
                              text.size(), process_key.data());
  std::memcpy(&name, hash.data(), sizeof(name));
  return name;
}

std::size_t KeyMap::FindSlot(const Name& name) const {
  std::size_t at = HomeSlot(name);
  while (slots_[at].record != nullptr && slots_[at].name != name) {
    at = (at + 1) & (slots_.size() - 1);
  }
  return at;
}

KeyMap::Record KeyMap::Find(const Name& name) const {
  return slots_.empty() ? nullptr : slots_[FindSlot(name)].record;
}

KeyMap::Record KeyMap::Put(const Name& name, Record record) {
  if (4 * (size_ + 1) > 3 * slots_.size()) {
    Grow();
  }
  Slot& slot = slots_[FindSlot(name)];
  slot.name = name;
  size_ += slot.record == nullptr ? 1U : 0U;
  return std::exchange(slot.record, std::move(record));
}

KeyMap::Record KeyMap::Erase(const Name& name) {
  if (slots_.empty()) {
    return nullptr;
  }
  const std::size_t mask = slots_.size() - 1;
  std::size_t free = FindSlot(name);
  Record erased = std::move(slots_[free].record);
  if (erased == nullptr) {
    return nullptr;
  }
  --size_;
  slots_[free].record = nullptr;
  // Backward-shift deletion: a lookup stops at the first free slot, so no free slot may lie between
  // a record and its home slot.
  for (std::size_t at = (free + 1) & mask; slots_[at].record != nullptr; at = (at + 1) & mask) {
    const std::size_t from_home = (at - HomeSlot(slots_[at].name)) & mask;
    if (from_home >= ((at - free) & mask)) {
      slots_[free].name = slots_[at].name;
      slots_[free].record = std::exchange(slots_[at].record, nullptr);
      free = at;
    }
  }
  return erased;
}

void KeyMap::Grow() {
  KeyMap larger;
  larger.slots_.resize(slots_.empty() ? kFirstSlots : 2 * slots_.size());
  for (Slot& slot : slots_) {
    if (slot.record != nullptr) {
      Slot& target = larger.slots_[larger.FindSlot(slot.name)];
      target.name = slot.name;
      target.record = std::move(slot.record);
    }
  }
  slots_.swap(larger.slots_);
}

void KeyMap::Swap(KeyMap& other) {
  slots_.swap(other.slots_);
  std::swap(size_, other.size_);
}

}  // namespace lockstep
