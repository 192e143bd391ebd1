// Settings of the journal sequencer.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>

#include "base/clock.h"
#include "sequencer/snapshot_gate.h"
#include "sequencer/snapshot_store.h"

namespace lockstep {

enum class SyncPolicy : std::uint8_t {
  kAlways,    // fdatasync in each commit: acknowledged entries survive a power loss
  kInterval,  // survives kill -9; a power loss may lose the last sync_interval_ns
  kNone,      // survives kill -9; a power loss may lose the contents of the newest segment
};

struct JournalOptions {
  // Data directory, in which `lock`, `journal/` and `snapshots/` are created.
  std::string directory;
  SyncPolicy sync = SyncPolicy::kAlways;
  std::int64_t sync_interval_ns = 10'000'000;
  // Size of new segments: a multiple of 4,096, at least kMinSegmentBytes. A segment is filled with
  // zeros in the background before it is used, so the log takes disk space in steps of this size.
  std::int64_t segment_bytes = std::int64_t{64} << 20;
  // How much log is kept for the readers of the event stream (kept_snapshots.h).
  std::int64_t keep_bytes = 0;
  // Size of the buffer between append and apply, a power of two. It limits how far the engine may
  // fall behind before entries are rejected.
  std::size_t ring_bytes = std::size_t{16} << 20;
  // How long startup waits for the directory lock. If a process is killed just after it has forked
  // for a snapshot, the child holds the lock until it first runs, finds its parent gone and exits.
  std::int64_t lock_wait_ns = 3'000'000'000;
  bool caller_holds_lock = false;  // the sequencer then takes none
  // Recover raises the state's rules number to this value (rules_activation.h). 0: no change.
  std::uint32_t rules = 0;
  // The position of an entry to skip (fatal_entry.h); -1: none.
  std::int64_t skip_entry = -1;
  // Like skip_entry, but all markets halt in place of the entry.
  std::int64_t halt_at_entry = -1;
  // Must outlive the sequencer.
  const Clock* clock = nullptr;
  DurabilityGate snapshot_gate;
  // Called whenever data is skipped or truncated, with file and reason. Called from several
  // threads. Unset: prints one line on stderr.
  WarningHandler warn;
};

inline constexpr std::int64_t kMinSegmentBytes = 65'536;
inline constexpr std::size_t kMinRingBytes = 65'536;

}  // namespace lockstep
