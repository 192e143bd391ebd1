#include "sequencer/aeron/recording/term_files.h"

#include <fcntl.h>

#include <algorithm>
#include <cstddef>
#include <cstring>
#include <expected>

#include "base/os/data_directory.h"
#include "base/os/posix_file.h"

namespace lockstep {
namespace {

constexpr std::int32_t kTermEntry = 0;
constexpr std::int32_t kSnapshotEntry = 1;
constexpr std::int32_t kRemovedEntry = -1;
constexpr std::int32_t kInvalidSnapshotEntry = INT32_MIN | kSnapshotEntry;

// The layout from Aeron's NodeStateFile.java: a header, the candidate term, a footer.
struct NodeState {
  std::int64_t version;
  std::uint16_t term_block_bytes;
  std::uint16_t term_template;
  std::uint32_t term_schema;
  std::int64_t term_frame_bytes;
  std::int64_t term;
  std::int64_t timestamp;
  std::int64_t position;
  std::uint16_t footer_block_bytes;
  std::uint16_t footer_template;
};

bool HasValidLayout(const NodeState& state) {
  return state.version >> 16 == 0 && state.term_block_bytes == 24 && state.term_template == 301 &&
         state.term_frame_bytes == 40 && state.footer_template == 304;
}

// Every member adds an entry for each term that is skipped, so a flipped bit must not set the term.
constexpr std::int64_t kMaxFailedElections = 100'000;

}  // namespace

Result<RecordingLog> RecordingLog::Read(const std::string& data_directory) {
  RecordingLog log;
  log.path_ = data_part::kCluster.In(data_directory) + "/recording.log";
  const auto file = OpenFile(log.path_, O_RDONLY);
  if (!file) {
    return file.error().code() == StatusCode::kNotFound ? Result<RecordingLog>(log)
                                                        : std::unexpected(file.error());
  }
  LOCKSTEP_ASSIGN_OR_RETURN(const auto bytes, FileBytes(file->get(), log.path_));
  const auto size = static_cast<std::size_t>(bytes);
  log.entries_.resize(size / sizeof(Entry));
  const auto got =
      ReadAt(file->get(), log.path_, std::as_writable_bytes(std::span(log.entries_)), 0);
  if (!got) {
    return std::unexpected(got.error());
  }
  if (size % sizeof(Entry) != 0 || !log.IsConsistent()) {
    return Error(StatusCode::kCorruption, log.path_ + " is damaged");
  }
  return log;
}

// Terms are numbered without a gap, begin in order, and are all in one recording.
bool RecordingLog::IsConsistent() const {
  std::vector<Entry> terms;
  for (const Entry& entry : entries_) {
    if (entry.type == kTermEntry) {
      terms.push_back(entry);
    } else if (entry.type != kSnapshotEntry && entry.type != kInvalidSnapshotEntry &&
               entry.type != kRemovedEntry) {
      return false;
    }
  }
  std::ranges::sort(terms, {}, &Entry::term);
  Entry before{};
  before.term = -1;
  for (const Entry& entry : terms) {
    if (entry.term != before.term + 1 || entry.term_base < before.term_base ||
        entry.recording != terms.front().recording) {
      return false;
    }
    before = entry;
  }
  return true;
}

std::int64_t RecordingLog::log_recording() const {
  const auto term = std::ranges::find(entries_, kTermEntry, &Entry::type);
  return term == entries_.end() ? -1 : term->recording;
}

std::int64_t RecordingLog::LastTermUpTo(std::int64_t position) const {
  std::int64_t last = -1;
  for (const Entry& entry : entries_) {
    if (entry.type == kTermEntry && entry.term_base <= position) {
      last = std::max(last, entry.term);
    }
  }
  return last;
}

// A snapshot has two entries: the service's and the consensus module's.
std::vector<SnapshotRecording> RecordingLog::SnapshotRecordings() const {
  std::vector<SnapshotRecording> recordings;
  for (const Entry& entry : entries_) {
    if (entry.type == kSnapshotEntry) {
      recordings.push_back({.position = entry.position, .id = entry.recording});
    }
  }
  std::ranges::sort(recordings);
  return recordings;
}

bool RecordingLog::IsCompleteSnapshot(std::int64_t position,
                                      std::span<const RecordingExtent> recordings) const {
  return 2 <= std::ranges::count_if(entries_, [&](const Entry& entry) {
           if (entry.type != kSnapshotEntry || entry.position != position) {
             return false;
           }
           const auto found = std::ranges::find(recordings, entry.recording, &RecordingExtent::id);
           return found != recordings.end() && found->end > found->start;
         });
}

Status RecordingLog::FitTo(std::int64_t end, std::span<const RecordingExtent> recordings) {
  const std::int64_t last = LastTermUpTo(end);
  std::vector<Entry> fitted = entries_;
  for (Entry& entry : fitted) {
    const bool is_snapshot = entry.type == kSnapshotEntry || entry.type == kInvalidSnapshotEntry;
    if (entry.term > last || (is_snapshot && entry.position > end) ||
        (entry.type == kSnapshotEntry && !IsCompleteSnapshot(entry.position, recordings))) {
      entry.type = kRemovedEntry;
    } else if (entry.type == kTermEntry && entry.term == last && entry.position > end) {
      entry.position = -1;
    }
  }
  if (std::ranges::equal(std::as_bytes(std::span(fitted)), std::as_bytes(std::span(entries_)))) {
    return Status::Ok();
  }
  entries_ = std::move(fitted);
  LOCKSTEP_ASSIGN_OR_RETURN(const auto file, OpenFile(path_, O_WRONLY));
  Status status = WriteAt(file.get(), path_, std::as_bytes(std::span(entries_)), 0);
  return status.ok() ? SyncData(file.get(), path_) : status;
}

Result<std::int64_t> ReadNewestVote(const std::string& data_directory, std::int64_t last_term) {
  const std::string path = data_part::kCluster.In(data_directory) + "/node-state.dat";
  LOCKSTEP_ASSIGN_OR_RETURN(const auto file, OpenFile(path, O_RDONLY));
  std::array<std::byte, 64> bytes{};
  LOCKSTEP_ASSIGN_OR_RETURN(const auto got, ReadAt(file.get(), path, bytes, 0));
  NodeState state{};
  std::memcpy(&state, bytes.data(), sizeof(state));
  if (got != bytes.size() || !HasValidLayout(state) || state.term < -1 ||
      state.term > last_term + kMaxFailedElections) {
    return Error(StatusCode::kCorruption, path + " is damaged");
  }
  return state.term;
}

}  // namespace lockstep
