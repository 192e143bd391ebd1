// A standby's copy of the log: files of chunks, each named after the position at which it starts.
//
// The files are in DATA/cluster/standby, so a restore replaces them together with the snapshots and
// history. Half-failure: a crash or a failed write can leave a torn tail. The writer then starts a
// new file, and readers skip the tail.
// Threads: one writer; another thread may trim the log meanwhile.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>

#include "base/os/posix_file.h"
#include "base/status.h"
#include "recovery/backup/log_chunk.h"
#include "recovery/replay/log_source.h"

namespace lockstep {

[[nodiscard]] std::string StandbyLogDirectory(const std::string& data_directory);
[[nodiscard]] bool IsStandbyDirectory(const std::string& data_directory);

// Visits the chunks that end at `from` or later, and makes sure that they are durable. Chunks may
// overlap. Returns the first error of `visit`, or kCorruption if the log has a gap.
[[nodiscard]] Status ReadStandbyLog(const std::string& data_directory, std::int64_t from,
                                    const std::function<Status(const LogChunk&)>& visit);
// Where the log begins. kUnavailable: it is still empty.
[[nodiscard]] Result<std::int64_t> StandbyLogStart(const std::string& data_directory);
// Returns a source for reads in ascending order, while the log grows. It holds one file in memory.
[[nodiscard]] std::unique_ptr<LogSource> FollowStandbyLog(const std::string& data_directory);
// Removes the files that end before `position`.
[[nodiscard]] Status TrimStandbyLog(const std::string& data_directory, std::int64_t position);

class StandbyLogWriter {
 public:
  StandbyLogWriter(const std::string& data_directory, std::uint64_t cluster_id, std::int64_t end)
      : directory_(StandbyLogDirectory(data_directory)), cluster_id_(cluster_id), end_(end) {}

  // Makes the chunk durable, and returns the position of its last entry, or 0. Errors leave end()
  // unchanged. kCorruption: the chunk is unreadable or does not continue this log. kIoError.
  [[nodiscard]] Result<std::int64_t> Append(const LogChunk& chunk);
  // The next chunk starts a new file.
  void Roll() { file_.Close(); }
  [[nodiscard]] std::int64_t end() const { return end_; }

 private:
  [[nodiscard]] Status Write(const std::string& bytes);

  const std::string directory_;
  const std::uint64_t cluster_id_;
  std::int64_t end_;
  std::string path_;
  FileDescriptor file_;
  std::int64_t file_bytes_ = 0;
};

}  // namespace lockstep
