// The fast path of a standalone exchange. While the sequencer thread and the engine thread sleep, a
// gateway's thread appends, syncs and applies its commands itself, which saves three wake-ups.
// Under load those threads are awake, and the gateway hands its commands over to them.
//
// The steps and their order are the same on both paths, so no event exists before its command is
// committed. The gateway serves no client during the commit, so the fast path closes for a while
// if the disk is slow.
//
// Threads: any.
#pragma once

#include <atomic>
#include <cstdint>
#include <functional>

#include "base/clock.h"
#include "base/threads/event_ring.h"
#include "base/time_units.h"
#include "sequencer/engine_thread.h"
#include "sequencer/sequencer_thread.h"

namespace lockstep {

class FastPath {
 public:
  // The wake-ups are a small part of a commit that takes this long.
  static constexpr std::int64_t kSlowCommitNs = kNsPerMs;
  // This many slow commits in a row close the fast path for kClosedNs. Fast disks have outliers.
  static constexpr int kMaxSlowCommits = 4;
  static constexpr std::int64_t kClosedNs = kNsPerSecond;

  // All references must outlive this object.
  FastPath(SequencerThread& sequencer, EngineThread& engine, EventRing& events, const Clock& clock)
      : sequencer_(sequencer), engine_(engine), events_(events), clock_(clock) {}

  // Call after writing commands to the ingress ring without waking its reader. `poll` must read
  // some events with the caller's reader and send the responses; it may be called several times,
  // and must not call TryRun. False: nothing was done; the caller must wake the ring's reader.
  [[nodiscard]] bool TryRun(const std::function<void()>& poll);

  // How often TryRun has returned true.
  [[nodiscard]] std::uint64_t runs() const { return runs_.load(std::memory_order_relaxed); }

 private:
  void RecordCommit(std::int64_t began_ns);

  SequencerThread& sequencer_;
  EngineThread& engine_;
  EventRing& events_;
  const Clock& clock_;
  std::atomic<int> slow_commits_{0};
  std::atomic<std::int64_t> closed_until_ns_{0};
  std::atomic<std::uint64_t> runs_{0};
};

}  // namespace lockstep
