// The halting entry: no commands, and a batch sequence that no sequencer reaches.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <span>

#include "protocol/entry.h"

namespace lockstep {

inline constexpr std::uint64_t kHaltingBatch = UINT64_MAX;
inline constexpr std::uint32_t kRulesOfHaltingEntries = 9;

[[nodiscard]] inline std::span<const std::byte> HaltingEntry() {
  static const auto kBytes = [] {
    std::array<std::byte, kEntryHeaderBytes> bytes{};
    EntryBuilder(bytes.data(), bytes.size()).Begin(0, 0, kHaltingBatch);
    return bytes;
  }();
  return kBytes;
}

// Requires EntryReader::IsEntry.
[[nodiscard]] inline bool IsHaltingEntry(std::span<const std::byte> entry) {
  return entry.size() == kEntryHeaderBytes &&
         EntryReader(entry).Header().batchSequence() == kHaltingBatch;
}

}  // namespace lockstep
