// The file format that record_runs writes and play_runs reads: a sequence of RecordedSteps, each
// followed by its bytes. Both architectures are little-endian and use the same record layout.
#pragma once

#include <cstdint>

namespace lockstep::testing {

struct RecordedStep {
  enum class Kind : std::uint32_t {
    kBegin,   // a new engine; the bytes are its EngineLimits
    kEntry,   // the bytes are a log entry
    kQuery,   // the bytes are a query
    kReload,  // the engine continues from its own snapshot; no bytes
    kEnd,     // the bytes are the name of the run
  };

  Kind kind = Kind::kBegin;
  std::uint32_t bytes = 0;
  std::int64_t position = 0;
  std::int64_t timestamp_ns = 0;
};
static_assert(sizeof(RecordedStep) == 24);

}  // namespace lockstep::testing
