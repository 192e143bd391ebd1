// Writes a standalone exchange's log with timestamps that the caller chooses. An engine applies each
// entry, so a rejected command is an error here and not a surprise at the replay.
//
// Errors: the first one stays in status(), and later calls do nothing. The log up to there is valid.
// Threads: one at a time.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string>

#include "base/clock.h"
#include "base/event_sink.h"
#include "base/limits.h"
#include "base/status.h"
#include "engine/matching_engine.h"
#include "protocol/entry.h"
#include "sequencer/journal/journal_sequencer.h"

namespace lockstep {

class BackdatedLog final : private EventSink {
 public:
  // Activates the newest rules at `start_ns`. The destructor syncs the log.
  BackdatedLog(const std::string& directory, std::int64_t start_ns);

  // Adds a command of `account` to the next entry, which must have room for it.
  void Add(std::span<const std::byte> command, std::uint64_t account = 0);
  void EndEntry(std::int64_t time_ns);
  // Writes and applies all ended entries.
  void Flush();

  [[nodiscard]] const Status& status() const { return status_; }
  [[nodiscard]] std::int64_t last_entry_ns() const { return clock_.WallNs(); }
  [[nodiscard]] std::uint64_t trades() const { return trades_; }

 private:
  std::byte* ClaimSlowly(std::size_t /*length*/) override { return event_.data(); }
  void CommitSlowly(std::size_t length) override;

  alignas(8) std::array<std::byte, limits::kMaxEventBytes> event_{};
  std::array<std::byte, limits::kMaxBatchBytes> entry_bytes_{};
  EntryBuilder entry_{entry_bytes_.data(), entry_bytes_.size()};
  Status status_;
  std::uint64_t trades_ = 0;
  SimulatedClock clock_;
  MatchingEngine engine_;
  JournalSequencer journal_;
};

}  // namespace lockstep
