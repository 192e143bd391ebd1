#include "sequencer/journal/rules_activation.h"

#include <array>
#include <chrono>
#include <cstddef>
#include <string>
#include <thread>

#include "base/assert.h"
#include "base/time_units.h"
#include "lockstep_sbe/ActivateRules.h"
#include "protocol/entry.h"

namespace lockstep {
namespace {

// Longer than a snapshot of a large exchange takes.
constexpr std::int64_t kTimeoutNs = 60 * kNsPerSecond;

// Repeats `step` until it returns true.
template <class Step>
Status Until(const Clock& clock, const JournalSequencer& journal, const char* what, Step step) {
  const std::int64_t deadline_ns = clock.MonotonicNs() + kTimeoutNs;
  while (!step()) {
    if (journal.storage_failed()) {
      return {StatusCode::kIoError, journal.StorageError()};
    }
    if (clock.MonotonicNs() > deadline_ns) {
      return {StatusCode::kUnavailable, std::string(what) + " takes too long"};
    }
    std::this_thread::sleep_for(std::chrono::milliseconds(1));
  }
  return Status::Ok();
}

Status TakeSnapshot(JournalSequencer& journal, const StateMachine& state, const Clock& clock) {
  LOCKSTEP_RETURN_IF_ERROR(journal.TakeSnapshot(state));
  return Until(clock, journal, "a snapshot", [&] {
    journal.Commit();  // syncs the log if the snapshot waits for it
    return journal.snapshot_position() == journal.applied_position();
  });
}

}  // namespace

Status ActivateRules(JournalSequencer& journal, StateMachine& state, std::uint32_t rules,
                     const Clock& clock) {
  if (state.Rules().number >= rules) {
    return Status::Ok();
  }
  LOCKSTEP_RETURN_IF_ERROR(TakeSnapshot(journal, state, clock));
  LOCKSTEP_RETURN_IF_ERROR(journal.CloseToOlderPrograms());
  std::array<std::byte, kMessageHeaderBytes + sbe::ActivateRules::sbeBlockLength()> command{};
  Encode<sbe::ActivateRules>(command.data(), command.size()).rules(rules).knownByAll(rules);
  std::array<std::byte, kEntryHeaderBytes + kCommandPrefixBytes + command.size()> buffer{};
  EntryBuilder entry(buffer.data(), buffer.size());
  entry.Begin(0, 0, 0);  // no node waits for the response
  LOCKSTEP_ASSERT(entry.Add(command));
  const auto bytes = entry.Finish();
  Status logged = Until(clock, journal, "a new segment of the log",
                        [&] { return journal.Append(bytes).has_value(); });
  if (!logged.ok()) {
    return logged;
  }
  return Until(clock, journal, "the log", [&] {
    journal.Commit();
    return journal.ApplyCommitted(state, 1) != 0;
  });
}

}  // namespace lockstep
