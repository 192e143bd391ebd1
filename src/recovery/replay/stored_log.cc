#include "recovery/replay/stored_log.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <expected>
#include <filesystem>
#include <memory>
#include <span>
#include <string>
#include <system_error>
#include <vector>

#include "base/os/data_directory.h"
#include "recovery/backup/backup_manifest.h"
#include "sequencer/aeron/recording/entry_packing.h"
#include "sequencer/aeron/recording/log_base.h"
#include "sequencer/aeron/recording/log_guard.h"
#include "sequencer/aeron/recording/log_marker.h"
#include "sequencer/aeron/recording/recorded_end.h"
#include "sequencer/aeron/recording/recording_reader.h"
#include "sequencer/journal/log_frame.h"
#include "sequencer/journal/log_reader.h"
#include "sequencer/journal/segment.h"

namespace lockstep {
namespace {

// A read that overlaps the node's write can look like damage. Real damage persists.
template <class Attempt>
auto RetryTornRead(const Attempt& attempt) {
  constexpr int kMaxTries = 4;
  auto result = attempt();
  for (int tries = 1; tries < kMaxTries && !result; ++tries) {
    result = attempt();
  }
  return result;
}

Result<std::vector<Segment>> JournalSegments(const std::string& directory) {
  auto segments = ListSegments(data_part::kJournal.In(directory));
  if (segments && segments->empty()) {
    return Error(StatusCode::kNotFound, data_part::kJournal.In(directory) + ": no log here");
  }
  return segments;
}

}  // namespace

Result<StoredLog> StoredLog::Open(const std::string& directory, std::int64_t skipped) {
  std::error_code error;
  if (!std::filesystem::is_directory(directory, error)) {
    return Error(StatusCode::kNotFound,
                 directory + ": " + (error ? error.message() : "not a directory"));
  }
  StoredLog log;
  log.directory_ = directory;
  LOCKSTEP_ASSIGN_OR_RETURN(log.skipped_, SkippedEntries::Read(directory));
  log.skipped_.Add(skipped, SkippedEntries::kAnyTime);
  log.is_journal_ = std::filesystem::exists(data_part::kJournal.In(directory), error);
  if (log.is_journal_) {
    const auto segments = RetryTornRead([&] { return JournalSegments(directory); });
    if (!segments) {
      return std::unexpected(segments.error());
    }
    log.start_ = segments->front().base;
    return log;
  }
  LOCKSTEP_ASSIGN_OR_RETURN(const auto base, ReadLogBase(directory));
  log.base_ = log.start_ = base;
  if (base != 0 && !std::filesystem::exists(data_part::kArchive.In(directory), error)) {
    return log;
  }
  const auto recording = RetryTornRead([&] { return FindLogRecording(directory); });
  if (!recording) {
    return std::unexpected(recording.error());
  }
  log.recording_ = recording->id;
  log.start_ += recording->start;
  return log;
}

Result<std::int64_t> StoredLog::Read(std::int64_t from, const LogMoment& until,
                                     const Visitor& visit) const {
  const Visitor resume = [&](const LogMoment& moment, std::span<const std::byte> entry) {
    visit(moment, entry);
    from = moment.position;
  };
  return RetryTornRead([&] {
    return is_journal_ ? ReadJournal(from, until, resume) : ReadRecording(from, until, resume);
  });
}

Result<std::int64_t> StoredLog::ReadJournal(std::int64_t from, const LogMoment& until,
                                            const Visitor& visit) const {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto segments, JournalSegments(directory_));
  bool is_beyond = false;
  const auto end = ReadLog(segments, from, [&](const FrameView& frame) {
    if (frame.header.kind != FrameKind::kEntry) {
      return;
    }
    const LogMoment moment{.position = frame.EndPosition(), .time_ns = frame.header.timestamp_ns};
    is_beyond = is_beyond || !until.Includes(moment);
    const auto replacement = skipped_.Replacement(moment.position, moment.time_ns);
    if (!is_beyond && (!replacement || !replacement->empty())) {
      visit(moment, replacement.value_or(frame.payload));
    }
  });
  if (is_beyond) {
    return INT64_MAX;  // later damage does not affect the result
  }
  return end ? Result<std::int64_t>(end->position) : std::unexpected(end.error());
}

Result<std::int64_t> StoredLog::CommittedPosition() const {
  if (committed_) {
    return *committed_;
  }
  const auto marker = ReadLogMarker(directory_);
  if (marker) {
    return marker->committed;
  }
  if (marker.error().code() != StatusCode::kNotFound) {
    return std::unexpected(marker.error());
  }
  const auto manifest = ReadBackupManifest(directory_);
  if (manifest) {
    return manifest->position;
  }
  // A copy that no node has started from has neither file, and ends at a committed position.
  return manifest.error().code() == StatusCode::kNotFound ? RecordedEnd(directory_)
                                                          : std::unexpected(manifest.error());
}

Result<std::int64_t> StoredLog::ReadRecording(std::int64_t from, const LogMoment& until,
                                              const Visitor& visit) const {
  if (recording_ < 0) {
    return from;
  }
  LOCKSTEP_ASSIGN_OR_RETURN(const auto committed, CommittedPosition());
  LOCKSTEP_ASSIGN_OR_RETURN(auto reader,
                            RecordingReader::Open(data_part::kArchive.In(directory_), recording_,
                                                  from - base_, committed - base_));
  const auto unpacker = std::make_unique<EntryUnpacker>();
  for (;;) {
    LOCKSTEP_ASSIGN_OR_RETURN(const auto next, reader.Next());
    if (!next) {
      return std::max(from, committed);
    }
    const LogMoment moment{.position = base_ + next->position, .time_ns = next->timestamp_ns};
    if (!until.Includes(moment)) {
      return INT64_MAX;
    }
    if (const auto replacement = skipped_.Replacement(moment.position, moment.time_ns)) {
      if (!replacement->empty()) {
        visit(moment, *replacement);
      }
      continue;
    }
    const auto entry = unpacker->Unpack(next->logged, next->timestamp_ns);
    if (!entry) {
      return Error(entry.error().code(), fmt::format("{}: the entry at position {}: {}", directory_,
                                                     moment.position, entry.error().message()));
    }
    visit(moment, *entry);
  }
}

}  // namespace lockstep
