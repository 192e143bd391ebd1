// Slots: the indexes by which the engine's records refer to each other. Slot 0 means "none".
//
// The slot types are unscoped enums. A slot converts to an integer at no cost, but neither an
// integer nor a slot of another kind converts to it.
#pragma once

#include <cstdint>

namespace lockstep {

enum OrderSlot : std::uint32_t {};
enum AccountSlot : std::uint32_t {};
enum SymbolSlot : std::uint16_t {};

inline constexpr OrderSlot kNoOrder{};
inline constexpr AccountSlot kNoAccount{};
inline constexpr SymbolSlot kNoSymbol{};

// The slots from 1 to `count`, for a range-based for loop.
template <class Slot>
struct SlotRange {
  struct Iterator {
    std::uint32_t slot;

    Slot operator*() const { return static_cast<Slot>(slot); }
    void operator++() { ++slot; }
    friend bool operator==(Iterator, Iterator) = default;
  };

  std::uint32_t count;

  [[nodiscard]] Iterator begin() const { return {1}; }
  [[nodiscard]] Iterator end() const { return {count + 1}; }
  [[nodiscard]] bool Contains(std::uint64_t slot) const { return slot != 0 && slot <= count; }
};

}  // namespace lockstep
