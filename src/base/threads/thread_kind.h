// Describes a thread to the operating system's scheduler: its name, and which threads run first
// when cores are short.
#pragma once

#include <cstdint>
#include <vector>

namespace lockstep {

enum class ThreadKind : std::uint8_t {
  // The node loses its place in the cluster if this thread is late, as with heartbeats. Runs before
  // all others if the process has CAP_SYS_NICE, otherwise like kPrompt.
  kUrgent,
  // Handles orders: runs only briefly, and wants to run at once when it is woken.
  kPrompt,
  // Background work: can catch up later, from memory or disk.
  kPatient,
};

// Added to the process's nice value for kUrgent.
inline constexpr int kUrgentNice = -15;

// For the calling thread. `name` is shown by top and perf; at most 15 characters. Whatever the
// system refuses is left out: only waiting times depend on it.
void DescribeThread(const char* name, ThreadKind kind);

// No core is reserved. A thread with a core of its own stays there and polls for work instead of
// sleeping.
inline constexpr int kNoCore = -1;

// For the calling thread. Does nothing with kNoCore.
void StayOnCore(int core);
// Call it between two polls. Returns at once if no other thread wants the core; otherwise lets
// those threads run first.
void Relax();
// The cores that this process may run on.
[[nodiscard]] std::vector<int> UsableCores();

}  // namespace lockstep
