// All memory of one engine: a single anonymous mapping, divided into typed arrays at construction.
//
// Shape: zero-filled pieces, aligned to 64 bytes. The system provides a page when it is first used;
// the first page of each array is used at construction.
// Threads: construction only.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <type_traits>

namespace lockstep {

class Arena {
 public:
  Arena(std::size_t bytes, bool prefault, bool uses_huge_pages = true);
  ~Arena();
  Arena(const Arena&) = delete;
  Arena& operator=(const Arena&) = delete;

  // Returns an array of `count` zeroed elements. Aborts if the arena is too small, which means that
  // its size was miscalculated.
  template <class T>
  T* Array(std::size_t count) {
    static_assert(std::is_trivially_copyable_v<T>);
    return static_cast<T*>(Take(count * sizeof(T)));
  }

  // Like Array, for an array that fills from front to back. It uses small pages, which the system
  // clears quickly on first use. A huge page would gain nothing here, and would stall the command
  // that first touches it.
  template <class T>
  T* ArrayInTurn(std::size_t count) {
    T* const array = Array<T>(count);
    UseSmallPages(reinterpret_cast<const std::byte*>(array), count * sizeof(T));
    return array;
  }

  // The bytes that an array of `count` elements occupies, for sizing the arena.
  template <class T>
  static constexpr std::size_t BytesFor(std::size_t count) {
    return (count * sizeof(T) + kAlignment - 1) & ~(kAlignment - 1);
  }

  // Whether the system provided all pages at construction.
  [[nodiscard]] bool is_prefaulted() const { return prefault_; }

  [[nodiscard]] std::span<std::byte> bytes() const { return {memory_, size_}; }

  // Zeroes all bytes. The arrays keep their addresses.
  void Clear();

 private:
  static constexpr std::size_t kAlignment = 64;

  void* Take(std::size_t bytes);
  void UseSmallPages(const std::byte* begin, std::size_t bytes) const;
  void Prefault();

  std::byte* memory_;
  std::size_t size_;
  std::size_t used_ = 0;
  bool prefault_;
};

}  // namespace lockstep
