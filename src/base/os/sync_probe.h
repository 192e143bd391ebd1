// Measures how long a disk takes to make a small write durable, as the log needs it.
#pragma once

#include <string>

#include "base/histogram.h"
#include "base/status.h"

namespace lockstep {

// Adds the nanoseconds of `writes` calls of pwrite with fdatasync, a millisecond apart, on a file
// whose blocks exist already. The file is 16 MiB, in `directory`, and removed at the end. kIoError.
[[nodiscard]] Status MeasureSyncs(const std::string& directory, int writes, Histogram& latency_ns);

}  // namespace lockstep
