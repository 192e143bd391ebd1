// Reads another local process's CPU time, by thread name, and its memory use.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <map>
#include <string>

namespace lockstep {

// CPU seconds since each thread started, summed over threads with the same name. Empty if the
// process has exited.
[[nodiscard]] std::map<std::string, double> CpuSecondsByThread(pid_t process);

// CPU seconds of the whole process, including threads that have ended and children that it has
// waited for. The resolution is a clock tick. Returns 0 if the process has exited.
[[nodiscard]] double CpuSecondsWithChildren(pid_t process);

// The time used between two readings. Omits threads that used none.
[[nodiscard]] std::map<std::string, double> UsedBetween(const std::map<std::string, double>& before,
                                                        const std::map<std::string, double>& after);

[[nodiscard]] double SumOf(const std::map<std::string, double>& seconds);

// Returns 0 if the process has exited.
[[nodiscard]] std::int64_t ResidentBytes(pid_t process);

}  // namespace lockstep
