#include "node/events/stream/retained_log.h"

#include <algorithm>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "base/os/data_directory.h"
#include "engine/snapshot/snapshot_header.h"
#include "recovery/replay/stored_log.h"
#include "sequencer/journal/log_reader.h"
#include "sequencer/journal/segment.h"
#include "sequencer/kept_snapshots.h"
#include "sequencer/skip/skipped_entries.h"
#include "sequencer/snapshot_file.h"
#include "sequencer/snapshot_store.h"

namespace lockstep {
namespace {

// Unlike a StoredLog, it reads no more of the journal than it visits.
class JournalTail final : public LogSource {
 public:
  explicit JournalTail(std::string directory) : directory_(std::move(directory)) {}

  [[nodiscard]] Result<std::int64_t> Read(std::int64_t from, const LogMoment& until,
                                          const Visitor& visit) const override {
    LOCKSTEP_ASSIGN_OR_RETURN(const auto segments,
                              ListSegments(data_part::kJournal.In(directory_)));
    LOCKSTEP_ASSIGN_OR_RETURN(const auto skipped, SkippedEntries::Read(directory_));
    LOCKSTEP_RETURN_IF_ERROR(
        ReadCommittedEntries(segments, from, until.position, [&](const FrameView& frame) {
          const LogMoment at{.position = frame.EndPosition(), .time_ns = frame.header.timestamp_ns};
          const auto replacement = skipped.Replacement(at.position, at.time_ns);
          if (!replacement || !replacement->empty()) {
            visit(at, replacement.value_or(frame.payload));
          }
        }));
    return until.position;
  }

 private:
  const std::string directory_;
};

class RecordingTail final : public LogSource {
 public:
  RecordingTail(std::string directory, std::function<RetainedLog::End()> end)
      : directory_(std::move(directory)), end_(std::move(end)) {}

  [[nodiscard]] Result<std::int64_t> Read(std::int64_t from, const LogMoment& until,
                                          const Visitor& visit) const override {
    LOCKSTEP_ASSIGN_OR_RETURN(auto log, StoredLog::Open(directory_));
    log.SetCommitted(end_().position);
    return log.Read(from, until, visit);
  }

 private:
  const std::string directory_;
  const std::function<RetainedLog::End()> end_;
};

std::function<Result<std::int64_t>()> StartOfStoredLog(const std::string& directory) {
  return [directory]() -> Result<std::int64_t> {
    LOCKSTEP_ASSIGN_OR_RETURN(const auto log, StoredLog::Open(directory));
    return log.start();
  };
}

Result<LogMoment> LastEntryOfSnapshot(const std::string& path) {
  LOCKSTEP_ASSIGN_OR_RETURN(auto reader, SnapshotFileReader::Open(path));
  SnapshotHeader header{};
  LOCKSTEP_RETURN_IF_ERROR(ReadSnapshotHeader(reader, UINT32_MAX, header));
  return LogMoment{.position = header.log_position, .time_ns = header.now_ns};
}

}  // namespace

Result<std::vector<RetainedLog::Base>> RetainedLog::Bases() const {
  LOCKSTEP_ASSIGN_OR_RETURN(const std::int64_t first, start());
  const std::int64_t last = end().position;
  std::vector<Base> bases;
  for (const std::string& folder :
       {data_part::kSnapshots.In(directory), KeptSnapshots::DirectoryIn(directory)}) {
    const SnapshotStore store(folder, {});
    for (const std::int64_t position : store.Positions().value_or(std::vector<std::int64_t>())) {
      // The node may have removed the snapshot meanwhile.
      const auto last_entry = LastEntryOfSnapshot(store.PathOf(position));
      if (last_entry && position >= first && last_entry->position <= last) {
        bases.push_back({.snapshots = folder, .position = position, .last_entry = *last_entry});
      }
    }
  }
  std::ranges::stable_sort(bases, std::greater(), &Base::position);
  if (first == 0) {
    bases.emplace_back();
  }
  return bases;
}

RetainedLog RetainedJournal(const std::string& directory, std::function<RetainedLog::End()> end) {
  return {.directory = directory,
          .start = StartOfStoredLog(directory),
          .end = std::move(end),
          .open = [directory] { return std::make_unique<JournalTail>(directory); }};
}

RetainedLog RetainedRecording(const std::string& directory,
                              const std::function<RetainedLog::End()>& end) {
  return {.directory = directory,
          .start = StartOfStoredLog(directory),
          .end = end,
          .open = [directory, end] { return std::make_unique<RecordingTail>(directory, end); }};
}

}  // namespace lockstep
