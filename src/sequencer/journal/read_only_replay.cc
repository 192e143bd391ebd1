#include "sequencer/journal/read_only_replay.h"

#include <filesystem>
#include <system_error>
#include <vector>

#include "base/clock.h"
#include "base/os/data_directory.h"
#include "sequencer/journal/log_reader.h"
#include "sequencer/journal/segment.h"
#include "sequencer/skip/skipped_entries.h"
#include "sequencer/snapshot_store.h"

namespace lockstep {

Result<ReadOnlyReplay> ReplayReadOnly(const std::string& directory, bool use_snapshots,
                                      StateMachine& state, const WarningHandler& warn) {
  ReadOnlyReplay replay;
  std::error_code ignored;
  if (use_snapshots && std::filesystem::exists(data_part::kSnapshots.In(directory), ignored)) {
    const SnapshotStore store(data_part::kSnapshots.In(directory), warn);
    LOCKSTEP_ASSIGN_OR_RETURN(replay.snapshot, store.LoadNewest(state));
  }
  LOCKSTEP_ASSIGN_OR_RETURN(const auto segments, ListSegments(data_part::kJournal.In(directory)));
  if (segments.empty()) {
    return Error(StatusCode::kNotFound, data_part::kJournal.In(directory) + ": no log here");
  }
  LOCKSTEP_ASSIGN_OR_RETURN(const auto skipped, SkippedEntries::Read(directory));
  const SystemClock clock;
  const std::int64_t started_ns = clock.MonotonicNs();
  auto end = ReadLog(segments, replay.snapshot.position, [&](const FrameView& frame) {
    const auto replacement = skipped.Replacement(frame.EndPosition(), frame.header.timestamp_ns);
    if (frame.header.kind == FrameKind::kEntry && (!replacement || !replacement->empty())) {
      state.Apply(frame.EndPosition(), frame.header.timestamp_ns,
                  replacement.value_or(frame.payload));
    }
  });
  if (!end) {
    return std::unexpected(end.error());
  }
  if (const RulesInForce rules = state.Rules(); !rules.is_known) {
    return Error(StatusCode::kUnimplemented,
                 data_part::kJournal.In(directory) + ": the log activates rules " +
                     std::to_string(rules.number) +
                     ", which this program does not know: use a newer program");
  }
  replay.end = std::move(*end);
  replay.replay_ns = clock.MonotonicNs() - started_ns;
  return replay;
}

}  // namespace lockstep
