// Moves a service's records from one backend to another.
//
// Steps: mark the target as incoming, copy, retire the source, copy what has changed meanwhile,
// compare, activate the target. No service uses a store that is incoming or retired, so at most one
// of the two takes writes. After a crash, the same call continues.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>

#include "base/status.h"
#include "services/store/record_store.h"

namespace lockstep {

// The record in which a store remembers its last move. Services never see it.
struct MoveMark {
  static constexpr char kName[] = "~move";
  enum class Stage : std::uint8_t { kActive, kIncoming, kRetired };

  Stage stage = Stage::kActive;
  std::uint64_t move = 0;  // random; 0: the store has never moved
  // The earlier backends have used the versions up to this one. It is added to the backend's own.
  std::uint64_t base_version = 0;
  std::uint64_t record_version = 0;  // of the mark itself

  [[nodiscard]] static Result<MoveMark> Read(RecordStore& backend);
  [[nodiscard]] RecordWrite ToWrite() const;
};

// Returns the number of records. A target with a record whose name begins with `sign_of_use` is
// never overwritten, unless it is incoming or retired. kInvalidArgument: the target is in use or
// full, or the source is incomplete. Also returns the stores' errors.
[[nodiscard]] Result<std::size_t> MoveRecords(RecordStore& source, RecordStore& target,
                                              const std::string& sign_of_use);

class RecordTable;

// Copies the records into the empty table of an engine that is not running, and returns their
// number. The source stays as it is.
[[nodiscard]] Result<std::size_t> CopyIntoTable(RecordStore& source, RecordTable& table);

}  // namespace lockstep
