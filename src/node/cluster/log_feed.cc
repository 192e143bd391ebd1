#include "node/cluster/log_feed.h"

#include <algorithm>
#include <charconv>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <mutex>
#include <string>
#include <utility>
#include <vector>

#include "base/digest_trail.h"
#include "base/os/data_directory.h"
#include "recovery/backup/log_follower.h"
#include "sequencer/aeron/recording/log_guard.h"
#include "sequencer/aeron/recording/recording_reader.h"
#include "sequencer/skip/skipped_entries.h"

namespace lockstep {
namespace {

constexpr std::size_t kMaxReaderName = 32;
constexpr std::size_t kMaxReaders = 64;

void AddNewestDigest(const std::vector<DigestAt>& known, LogChunkHeader& header) {
  for (const DigestAt& at : known) {
    if (at.position > std::max(header.from, header.digest_position) && at.position <= header.to) {
      header.digest_position = at.position;
      header.digest = at.digest;
    }
  }
}

}  // namespace

LogFeed::LogFeed(Parts parts) : parts_(std::move(parts)) {}

void LogFeed::Read(std::int64_t from, std::string reader,
                   std::function<void(Result<std::string>)> done) {
  worker_.PostOrRun([this, from, reader = std::move(reader), done = std::move(done)] {
    done(Respond(from, reader));
  });
}

Result<std::string> LogFeed::Respond(std::int64_t from, const std::string& reader) {
  if (from < 0 || reader.size() > kMaxReaderName) {
    return Error(StatusCode::kInvalidArgument,
                 "from must be a log position, and reader a name of at most 32 characters");
  }
  const std::string id = parts_.cluster_id();
  const std::int64_t start = parts_.sequencer.log_start();
  if (id.empty() || start < 0) {
    return Error(StatusCode::kUnavailable, "this node has not joined its cluster yet");
  }
  if (from < std::max(start, parts_.log_base)) {
    return std::string(1, static_cast<char>(LogSender::kPurged));
  }
  LogChunkHeader header{.from = from, .to = from};
  std::from_chars(id.data(), id.data() + id.size(), header.cluster_id, 16);
  LOCKSTEP_ASSIGN_OR_RETURN(const auto chunk, ReadChunk(header));
  HoldFor(reader, from);
  const LogSender source =
      parts_.is_serving_follower() ? LogSender::kFollower : LogSender::kLastResort;
  return static_cast<char>(source) + chunk.bytes();
}

Result<LogChunk> LogFeed::ReadChunk(LogChunkHeader header) {
  const std::string& directory = parts_.config.data_directory;
  if (recording_ < 0) {
    LOCKSTEP_ASSIGN_OR_RETURN(const auto recording, FindLogRecording(directory));
    recording_ = recording.id;
  }
  // What this node has applied is both committed and in its own files.
  const StateMachineDriver::Applied applied = parts_.driver.applied();
  header.committed = applied.position;
  LOCKSTEP_ASSIGN_OR_RETURN(
      auto recorded,
      RecordingReader::Open(data_part::kArchive.In(directory), recording_,
                            header.from - parts_.log_base, applied.position - parts_.log_base));
  LOCKSTEP_ASSIGN_OR_RETURN(const auto skipped, SkippedEntries::Read(directory));
  LogChunkWriter writer;
  while (!writer.IsFull()) {
    LOCKSTEP_ASSIGN_OR_RETURN(const auto next, recorded.Next());
    if (!next) {
      break;
    }
    header.to = parts_.log_base + next->position;
    if (const auto replacement = skipped.Replacement(header.to, next->timestamp_ns)) {
      if (!replacement->empty()) {
        writer.Add({.position = header.to, .time_ns = next->timestamp_ns, .bytes = *replacement});
      }
      continue;
    }
    LOCKSTEP_ASSIGN_OR_RETURN(const auto entry,
                              unpacker_->Unpack(next->logged, next->timestamp_ns));
    writer.Add({.position = header.to, .time_ns = next->timestamp_ns, .bytes = entry});
  }
  AddNewestDigest({{.position = applied.position, .digest = applied.digest}}, header);
  if (writer.IsFull()) {
    AddNewestDigest(parts_.driver.digest_trail().Recent(), header);
  }
  return writer.Finish(header);
}

void LogFeed::HoldFor(const std::string& reader, std::int64_t position) {
  const std::scoped_lock lock(mutex_);
  if (holds_.size() < kMaxReaders || holds_.contains(reader)) {
    holds_[reader] = {
        .position = position,
        .until_ns = parts_.clock.MonotonicNs() + std::min(kHoldNs, parts_.config.absence_limit_ns)};
  }
}

std::int64_t LogFeed::NeededFrom() {
  const std::int64_t now_ns = parts_.clock.MonotonicNs();
  const std::scoped_lock lock(mutex_);
  std::erase_if(holds_, [now_ns](const auto& entry) { return entry.second.until_ns < now_ns; });
  std::int64_t position = INT64_MAX;
  for (const auto& [reader, hold] : holds_) {
    position = std::min(position, hold.position);
  }
  return position;
}

}  // namespace lockstep
