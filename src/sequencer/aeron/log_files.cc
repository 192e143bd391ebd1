// Purges and copies the log of a running node.
#include <algorithm>
#include <cstdint>
#include <expected>
#include <filesystem>
#include <mutex>
#include <string>
#include <system_error>

#include "base/os/data_directory.h"
#include "base/os/posix_file.h"
#include "base/status.h"
#include "sequencer/aeron/aeron_sequencer.h"
#include "sequencer/aeron/jvm/aeron_natives.h"
#include "sequencer/aeron/recording/log_base.h"

namespace lockstep {

Status AeronSequencer::PurgeLog(std::int64_t position) {
  if (position < 0 || position > older_snapshot_position()) {
    return {StatusCode::kInvalidArgument,
            "the log is needed from position " + std::to_string(older_snapshot_position()) + " on"};
  }
  const std::unique_lock lock(log_files_mutex_, std::try_to_lock);
  if (!lock.owns_lock()) {
    return {StatusCode::kUnavailable, "the log is being copied"};
  }
  LOCKSTEP_ASSIGN_OR_RETURN(const auto start, AeronNode::Purge(position));
  log_start_.store(start);
  return Status::Ok();
}

Status AeronSequencer::ForgetOldSnapshots(bool drops_terms) {
  const std::unique_lock lock(log_files_mutex_, std::try_to_lock);
  if (!lock.owns_lock()) {
    return {StatusCode::kUnavailable, "the log is being copied"};
  }
  return AeronNode::Forget(older_snapshot_position(), drops_terms);
}

Result<std::int64_t> AeronSequencer::CopyTo(const std::string& directory,
                                            const HistoryBounds& history) {
  const std::scoped_lock lock(log_files_mutex_);
  // The engine may be ahead of the committed position that the sequencer thread knows.
  const std::int64_t until =
      std::max({history.upper_bound, committed_position(), applied_position()});
  LOCKSTEP_ASSIGN_OR_RETURN(const auto snapshot,
                            AeronNode::CopyLog(directory, until, history.complete_up_to));
  Status status = MakeDirectories(data_part::kSnapshots.In(directory));
  if (status.ok() && snapshot != 0) {
    const std::string from = snapshots_.store().PathOf(snapshot);
    std::error_code error;
    // The file never changes, so a hard link is sufficient.
    std::filesystem::create_hard_link(
        from,
        data_part::kSnapshots.In(directory) + "/" + std::filesystem::path(from).filename().string(),
        error);
    if (error) {
      status = {StatusCode::kUnavailable, from + ": " + error.message()};
    }
  }
  const auto log_base = ReadLogBase(options_.directory);
  if (status.ok() && !log_base) {
    status = log_base.error();
  }
  if (status.ok() && *log_base != 0) {
    status = WriteLogBase(directory, *log_base);
  }
  return status.ok() ? Result<std::int64_t>(until) : std::unexpected(status);
}

}  // namespace lockstep
