#include "sequencer/aeron/recording/term_files.h"

#include <fcntl.h>

#include <algorithm>
#include <cstddef>
#include <cstring>
#include <expected>
#include <map>
#include <set>

#include "base/os/data_directory.h"
#include "base/os/posix_file.h"
#include "base/os/text_file.h"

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

// Terms are numbered without a gap, begin in order, and are all in one recording. Only terms whose
// log is purged may be missing.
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
  before.term = terms.empty() || terms.front().term_base <= 0 ? -1 : terms.front().term - 1;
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

Status RecordingLog::FitTo(std::int64_t end, std::span<const RecordingExtent> recordings) {
  std::set<std::int64_t> complete;
  for (const RecordingExtent& recording : recordings) {
    if (recording.end > recording.start) {
      complete.insert(recording.id);
    }
  }
  std::map<std::int64_t, int> parts;  // the complete recordings of each snapshot, by its position
  for (const SnapshotRecording& part : SnapshotRecordings()) {
    if (complete.contains(part.id)) {
      ++parts[part.position];
    }
  }
  const std::int64_t last = LastTermUpTo(end);
  std::vector<Entry> fitted;
  for (Entry entry : entries_) {
    const auto snapshot = parts.find(entry.position);
    const bool is_usable = entry.type == kSnapshotEntry && entry.position <= end &&
                           complete.contains(entry.recording) && snapshot->second >= 2;
    if (entry.type == kTermEntry && entry.term == last && entry.position > end) {
      entry.position = -1;
    }
    if (entry.term <= last && (entry.type == kTermEntry || is_usable)) {
      fitted.push_back(entry);
    }
  }
  if (std::ranges::equal(std::as_bytes(std::span(fitted)), std::as_bytes(std::span(entries_)))) {
    return Status::Ok();
  }
  entries_ = std::move(fitted);
  std::string bytes(entries_.size() * sizeof(Entry), '\0');
  std::ranges::copy(std::as_bytes(std::span(entries_)),
                    std::as_writable_bytes(std::span(bytes)).begin());
  return ReplaceTextFile(path_, bytes);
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
