// Puts load on a journal with its two threads, and on a bare file for comparison.
#pragma once

#include <cstdint>
#include <string>

#include "base/histogram.h"
#include "base/status.h"

namespace lockstep {

inline constexpr std::size_t kBenchCommandBytes = 100;

// Latency is in nanoseconds per command, from its scheduled send time until it was applied.
struct JournalLoadFigures {
  Histogram latency_ns;
  double commands_per_second = 0;
  double commands_per_entry = 0;
  double entries_per_commit = 0;
  double bytes_per_second = 0;  // command bytes only
};

// Sends `rate_per_second` evenly spaced commands for `seconds`. Rate 0 keeps the ring full.
Result<JournalLoadFigures> LoadJournal(const std::string& directory, double rate_per_second,
                                       double seconds);

// The minimum cost of durability on this disk: at the same rate, one pwrite the size of a logged
// command and one fdatasync, on a preallocated file. Measures from the scheduled time to the end of
// the sync.
Result<Histogram> LoadBareFile(const std::string& directory, double rate_per_second,
                               double seconds);

}  // namespace lockstep
