// A flat hash map from hashed names to key records: a lookup among millions of keys touches one
// spot in the array, and the record.
//
// Shape: open addressing with linear probing; at most three quarters full; the capacity is a power
// of two. A slot takes 32 bytes, on huge pages if the system has them. Names are uniformly random.
// Threads: one caller at a time.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string_view>
#include <utility>
#include <vector>

#include "auth/key_store.h"

namespace lockstep {

// Aligns large blocks to a huge page, and asks the kernel for huge pages.
[[nodiscard]] void* AllocateOnHugePages(std::size_t bytes);
void FreeOnHugePages(void* memory);

template <class T>
struct HugePageAllocator {
  using value_type = T;

  HugePageAllocator() = default;
  template <class Other>
  explicit HugePageAllocator(const HugePageAllocator<Other>& /*other*/) {}

  T* allocate(std::size_t count) { return static_cast<T*>(AllocateOnHugePages(count * sizeof(T))); }
  void deallocate(T* memory, std::size_t /*count*/) { FreeOnHugePages(memory); }

  friend bool operator==(HugePageAllocator /*a*/, HugePageAllocator /*b*/) { return true; }
};

class KeyMap {
 public:
  using Record = std::shared_ptr<const KeyRecord>;
  struct Name {
    std::uint64_t low = 0;
    std::uint64_t high = 0;
    friend auto operator<=>(const Name&, const Name&) = default;
  };

  // A hash with a random per-process key, so that an attacker cannot construct collisions.
  [[nodiscard]] static Name NameOf(std::string_view text);

  // Returns null if there is no such record.
  [[nodiscard]] Record Find(const Name& name) const;
  // Both return the previous record, or null.
  Record Put(const Name& name, Record record);
  Record Erase(const Name& name);
  void Swap(KeyMap& other);

 private:
  struct Slot {
    Name name;
    Record record;  // null: free
  };
  static constexpr std::size_t kFirstSlots = 16;

  // The slot that holds the name, or else the free slot where it belongs.
  [[nodiscard]] std::size_t FindSlot(const Name& name) const;
  [[nodiscard]] std::size_t HomeSlot(const Name& name) const {
    return name.low & (slots_.size() - 1);
  }
  void Grow();

  std::vector<Slot, HugePageAllocator<Slot>> slots_;
  std::size_t size_ = 0;
};

}  // namespace lockstep
