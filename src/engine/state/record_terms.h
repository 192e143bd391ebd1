// The values that the record tables and their clients share.
#pragma once

#include <cstddef>
#include <cstdint>

namespace lockstep {

// Each service has a table and a capacity of its own.
enum class RecordService : std::uint8_t { kAuth, kCoordinator };
inline constexpr std::size_t kRecordServices = 2;

// How far a batch may fill its table. A batch that adds no bytes always has room.
enum class RecordPriority : std::uint8_t {
  kChange,      // up to the capacity
  kAddition,    // three quarters of it, so that new users cannot stop logins
  kRevocation,  // beyond it: there are only as many revocations as earlier additions
  kSurplus,     // half of it, so that a user beyond their share cannot stop registrations
};

enum class BatchOutcome : std::uint8_t { kUnknown, kCommitted, kConflict, kFull, kMalformed };

// A point in a store's history. After a restore from backup, different commits may reach the same
// version again. The random commit id distinguishes them.
struct StorePoint {
  std::uint64_t version = 0;
  std::uint64_t commit = 0;

  friend bool operator==(const StorePoint&, const StorePoint&) = default;
};

}  // namespace lockstep
