// Each source's most recent deposits and withdrawals, kept since rules 8. They let the engine tell
// a retry from a different command with the same number: §7 of docs/reference/matching.md.
//
// Shape: a ring per source index. A ring takes memory only once it has an entry.
// Cost: at most kRemembered comparisons.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>

#include "base/state_machine.h"
#include "base/status.h"
#include "engine/memory/arena.h"

namespace lockstep {

// Snapshots contain these bytes.
struct NumberedAmount {
  std::uint64_t number;
  std::uint32_t account;  // slots
  std::uint32_t asset;
  std::int64_t amount;  // negative for a withdrawal

  friend bool operator==(const NumberedAmount&, const NumberedAmount&) = default;
};
static_assert(sizeof(NumberedAmount) == 24);

class AppliedNumbers {
 public:
  static constexpr std::size_t kRemembered = 64;

  enum class Resolution : std::uint8_t { kApplied, kNeverApplied, kUnknown };

  static std::size_t ArenaBytes(std::uint32_t sources) { return Arena::BytesFor<Ring>(sources); }
  AppliedNumbers(Arena& arena, std::uint32_t sources) : rings_(arena.ArrayInTurn<Ring>(sources)) {}
  // Requires that the arena has been cleared.
  void Reset() { digest_ = 0; }

  // `last_number` is the source's previous number, or 0 for a new source.
  void Add(std::uint32_t source, std::uint64_t last_number, const NumberedAmount& applied);
  // Requires a number that is not above the source's last one.
  [[nodiscard]] Resolution ResolutionOf(std::uint32_t source, const NumberedAmount& asked) const;

  [[nodiscard]] std::uint64_t digest() const { return digest_; }
  [[nodiscard]] bool Write(SnapshotWriter& writer, std::uint32_t sources) const;
  [[nodiscard]] Status Read(SnapshotReader& reader, std::uint32_t sources);

 private:
  struct Counts {
    std::uint64_t added;
    std::uint64_t forgotten;  // the highest number that has dropped out of the ring
  };
  struct Ring {
    Counts counts;
    std::array<NumberedAmount, kRemembered> applied;  // indexed by `added` modulo kRemembered
  };

  [[nodiscard]] std::uint64_t DigestOf(std::uint32_t source) const;

  Ring* rings_;
  std::uint64_t digest_ = 0;
};

}  // namespace lockstep
