// Thread names, scheduling priorities and CPU affinity. Priorities decide which threads run first
// when there are too few cores.
#pragma once

#include <cstdint>
#include <vector>

namespace lockstep {

enum class ThreadKind : std::uint8_t {
  // For work such as heartbeats, where a delay drops the node from the cluster. Runs before all
  // other threads if the process has CAP_SYS_NICE; otherwise behaves like kLowLatency.
  kUrgent,
  // Handles orders: runs in short bursts and should be scheduled as soon as it wakes.
  kLowLatency,
  // Background work: can catch up later, from memory or disk.
  kBackground,
  // Long computations that a client waits for. Gets a fair share of a busy machine, but a waking
  // kLowLatency thread may preempt it.
  kNormal,
};

// Added to the process's nice value for kUrgent.
inline constexpr int kUrgentNice = -15;

// Sets the calling thread's name and priority. `name` appears in top and perf and has at most 15
// characters. Settings that the system denies are skipped, because they affect only latency.
void ConfigureThread(const char* name, ThreadKind kind);

// No dedicated core. A thread that has one is pinned to it and busy-polls instead of sleeping.
inline constexpr int kNoCore = -1;

// Pins the calling thread to `core`. Does nothing for kNoCore.
void PinToCore(int core);
// Call between polls. Lets other runnable threads use the core, and returns immediately if there
// are none.
void YieldCore();
// The cores that this process may run on.
[[nodiscard]] std::vector<int> UsableCores();

}  // namespace lockstep
