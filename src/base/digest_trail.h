// Samples the state digest and a running hash of the log at the same log positions on every node,
// so that nodes can be compared even when they are queried at different times.
//
// For each of several step sizes, the trail keeps the digest after the first entry past each
// multiple of the step. The small steps serve a quiet market; a busy market soon overwrites them,
// and the large steps remain.
//
// The log hash is a sum over the entries that this process has applied, so it depends on the
// snapshot that the node started from. The difference between the sums at two positions is equal on
// all nodes that applied the same entries in between.
//
// Threads: Record runs on the engine thread, Recent on any thread.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <mutex>
#include <span>
#include <vector>

namespace lockstep {

struct DigestAt {
  std::int64_t position = 0;
  std::uint64_t digest = 0;  // state digest
  std::uint64_t log = 0;     // sum of the entry hashes; 0: unknown
  friend bool operator==(const DigestAt&, const DigestAt&) = default;
};

// Returns one entry's contribution to the sum. The hash covers the entry as executed, not as
// stored: the stored form may differ between versions, and this also catches memory and unpacking
// errors.
// Cost: about 3 cycles per 8 bytes.
[[nodiscard]] std::uint64_t HashOfEntry(std::int64_t position, std::int64_t timestamp_ns,
                                        std::span<const std::byte> entry);

class DigestTrail {
 public:
  // Call after each entry, with the log position that follows the entry.
  void Record(std::int64_t position, std::uint64_t digest, std::uint64_t log = 0) {
    const bool first_of_step = (position >> kFinestBits) != (last_ >> kFinestBits);
    if (first_of_step) {
      Keep({.position = position, .digest = digest, .log = log});
    }
    last_ = position;
  }

  // Unordered; a position may occur twice.
  [[nodiscard]] std::vector<DigestAt> Recent() const;

 private:
  static constexpr int kFinestBits = 12;
  static constexpr int kBitsBetweenSteps = 4;
  static constexpr std::size_t kSteps = 5;
  static constexpr std::size_t kKeptOfEach = 12;

  struct Step {
    std::array<DigestAt, kKeptOfEach> kept{};
    std::size_t count = 0;
  };
  void Keep(const DigestAt& at);

  std::int64_t last_ = -1;  // samples the first entry, so a new cluster is comparable immediately
  mutable std::mutex mutex_;
  std::array<Step, kSteps> steps_;
};

}  // namespace lockstep
