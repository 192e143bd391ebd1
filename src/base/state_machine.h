// The interface between the replicated log and the state that it changes. The engine implements
// StateMachine; the sequencers (journal, aeron, simulated) call it. Neither knows the other.
//
// Threads: all calls come from the thread that applies the log. WriteSnapshot may also run in a
// forked child, which must not allocate, lock or touch any file except its own.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>

#include "base/pool_fill.h"
#include "base/status.h"

namespace lockstep {

// Receives a snapshot's bytes. The sequencer defines the format around them (header, chunks with
// CRC32C, digest).
class SnapshotWriter {
 public:
  virtual ~SnapshotWriter() = default;

  // Appends any number of bytes. Returns false on a disk error; stop writing then. Does not
  // allocate.
  [[nodiscard]] virtual bool Write(std::span<const std::byte> bytes) = 0;
};

// Reads a snapshot's bytes back, in the order written.
class SnapshotReader {
 public:
  virtual ~SnapshotReader() = default;

  // Fills all of `bytes`. kCorruption: the snapshot ends too early or a checksum is wrong.
  [[nodiscard]] virtual Status Read(std::span<std::byte> bytes) = 0;
};

struct RulesInForce {
  std::uint32_t number = 0;
  // False if the log has activated rules that this program does not support. The state machine then
  // ignores all later entries, and the caller must report the problem and exit.
  bool is_known = true;
};

class StateMachine {
 public:
  virtual ~StateMachine() = default;

  // Replaces the whole state. After an error the state is undefined, and the caller must load an
  // older snapshot or stop.
  [[nodiscard]] virtual Status LoadSnapshot(SnapshotReader& reader) = 0;

  // Applies one committed entry. Never fails: bad commands become reject events.
  // `position` grows with every entry. `timestamp_ns` is the sequencer's clock when the entry was
  // appended (nanoseconds since 1970); it may step back, so the state machine keeps the maximum.
  // `entry` is an SBE EntryHeader with its commands and is valid only during the call.
  virtual void Apply(std::int64_t position, std::int64_t timestamp_ns,
                     std::span<const std::byte> entry) = 0;

  // Publishes events that describe the whole current state, as LoadSnapshot does, for readers that
  // have missed entries. Does nothing in a state machine without such readers.
  virtual void WriteImage() {}

  // Called when a new term starts; `leader` is a member id. The journal calls it once, at startup.
  virtual void OnLeadership(std::int64_t term, std::int32_t leader) = 0;

  // Writes the whole state as of the last applied entry. Returns false if the writer failed.
  [[nodiscard]] virtual bool WriteSnapshot(SnapshotWriter& writer) const = 0;

  // Returns the digest of the whole state, which is updated with each change. It is equal on all
  // replicas at the same log position.
  [[nodiscard]] virtual std::uint64_t Digest() const = 0;

  // Returns the due time of the next timer, in engine time, or INT64_MAX if there is none. The
  // sequencer logs a Tick at that time.
  [[nodiscard]] virtual std::int64_t NextDeadlineNs() const = 0;

  // The rules that the log has activated: see protocol/rules.h. Must be cheap: called after each
  // entry.
  [[nodiscard]] virtual RulesInForce Rules() const { return {}; }

  // The time that Apply has spent on entries so far, which estimates the duration of their replay.
  // 0 in a state machine that does not measure it.
  [[nodiscard]] virtual std::int64_t ApplyingNs() const { return 0; }

  // Reports pool utilisation, leaving unused entries unchanged. Must be cheap: called after each
  // entry.
  virtual void ReadPools(PoolFills& /*pools*/) const {}
};

}  // namespace lockstep
