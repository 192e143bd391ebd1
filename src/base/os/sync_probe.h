// Measures how long a disk takes to make a small write durable, as a log append does.
#pragma once

#include <string>

#include "base/histogram.h"
#include "base/status.h"

namespace lockstep {

// Records the latency of `writes` pwrite and fdatasync pairs, a millisecond apart. Uses a
// preallocated 16 MiB file in `directory` and removes it afterwards. Errors: kIoError.
[[nodiscard]] Status MeasureSyncs(const std::string& directory, int writes, Histogram& latency_ns);

}  // namespace lockstep
