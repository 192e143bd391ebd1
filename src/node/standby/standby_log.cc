#include "node/standby/standby_log.h"

#include <fcntl.h>
#include <fmt/core.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <expected>
#include <filesystem>
#include <functional>
#include <span>
#include <string>
#include <string_view>
#include <system_error>
#include <utility>
#include <vector>

#include "backup/shipping/log_chunk.h"
#include "base/logging.h"
#include "base/os/data_directory.h"
#include "base/os/posix_file.h"
#include "base/status.h"
#include "sequencer/snapshot_store.h"

namespace lockstep {
namespace {

constexpr std::string_view kChunksSuffix = ".chunks";
// A reader holds a whole file in memory.
constexpr std::int64_t kChunkFileBytes = std::int64_t{16} << 20;

struct ChunkFile {
  std::string path;
  std::int64_t end = INT64_MAX;  // where the next file starts
};

Result<std::vector<ChunkFile>> ListChunkFiles(const std::string& data_directory) {
  const std::string directory = StandbyLogDirectory(data_directory);
  LOCKSTEP_ASSIGN_OR_RETURN(const auto names, ListFiles(directory));
  std::vector<ChunkFile> files;
  for (const std::string& name : names) {
    if (const std::int64_t start = ParsePositionFileName(name, kChunksSuffix); start >= 0) {
      if (!files.empty()) {
        files.back().end = start;
      }
      files.push_back({.path = directory + "/" + name});
    }
  }
  return files;
}

// A killed writer may have left its last chunk only in the page cache.
Result<std::string> SyncAndRead(const std::string& path) {
  const auto file = OpenFile(path, O_RDONLY);
  LOCKSTEP_ASSIGN_OR_RETURN(const auto size,
                            file ? FileBytes(file->get(), path) : std::unexpected(file.error()));
  LOCKSTEP_RETURN_IF_ERROR(SyncData(file->get(), path));
  std::string bytes(static_cast<std::size_t>(size), '\0');
  if (const auto got = ReadAt(file->get(), path, std::as_writable_bytes(std::span(bytes)), 0);
      !got) {
    return std::unexpected(got.error());
  }
  return bytes;
}

}  // namespace

std::string StandbyLogDirectory(const std::string& data_directory) {
  return data_part::kCluster.In(data_directory) + "/standby";
}

bool IsStandbyDirectory(const std::string& data_directory) {
  std::error_code ignored;
  return std::filesystem::exists(StandbyLogDirectory(data_directory), ignored);
}

Status ReadStandbyLog(const std::string& data_directory, std::int64_t from,
                      const std::function<Status(const LogChunk&)>& visit) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto files, ListChunkFiles(data_directory));
  std::int64_t end = from;
  for (const ChunkFile& file : files) {
    if (file.end < from) {
      continue;
    }
    LOCKSTEP_ASSIGN_OR_RETURN(const auto bytes, SyncAndRead(file.path));
    for (std::string_view rest = bytes; !rest.empty();) {
      const auto chunk = LogChunk::Parse(rest);
      if (!chunk && chunk.error().code() != StatusCode::kCorruption) {
        return chunk.error();
      }
      if (!chunk) {
        LogWarning("standby", "{}: ignoring a torn tail of {} bytes", file.path, rest.size());
        break;
      }
      const LogChunkHeader& header = chunk->header();
      if (header.from > end) {
        return {StatusCode::kCorruption,
                fmt::format("{}: the log between positions {} and {} is damaged or missing",
                            StandbyLogDirectory(data_directory), end, header.from)};
      }
      if (header.to >= from) {
        LOCKSTEP_RETURN_IF_ERROR(visit(*chunk));
      }
      end = std::max(end, header.to);
      rest.remove_prefix(chunk->bytes().size());
    }
  }
  return Status::Ok();
}

Status TrimStandbyLog(const std::string& data_directory, std::int64_t position) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto files, ListChunkFiles(data_directory));
  for (const ChunkFile& file : files) {
    if (file.end < position) {
      LOCKSTEP_RETURN_IF_ERROR(RemoveFile(file.path));
    }
  }
  return Status::Ok();
}

Result<std::int64_t> StandbyLogWriter::Append(const LogChunk& chunk) {
  const LogChunkHeader& header = chunk.header();
  if (header.cluster_id != cluster_id_) {
    return Error(StatusCode::kCorruption,
                 fmt::format("the log belongs to another cluster: {:016x} instead of {:016x}",
                             header.cluster_id, cluster_id_));
  }
  if (header.from != end_ || header.to < end_) {
    return Error(StatusCode::kCorruption,
                 fmt::format("the chunk from {} to {} does not continue the log at {}", header.from,
                             header.to, end_));
  }
  std::int64_t last = 0;
  if (header.to == end_) {
    return last;
  }
  LOCKSTEP_RETURN_IF_ERROR(chunk.Visit([&](const LogEntry& entry) { last = entry.position; }));
  const Status written = Write(chunk.bytes());
  if (!written.ok() || file_bytes_ >= kChunkFileBytes) {
    Roll();
  }
  if (!written.ok()) {
    return std::unexpected(written);
  }
  end_ = header.to;
  return last;
}

Status StandbyLogWriter::Write(const std::string& bytes) {
  if (!file_.IsOpen()) {
    // An existing file of this name holds only a torn tail.
    path_ = directory_ + "/" + PositionFileName(end_, kChunksSuffix);
    LOCKSTEP_ASSIGN_OR_RETURN(file_, OpenFile(path_, O_WRONLY | O_CREAT | O_TRUNC));
    file_bytes_ = 0;
    LOCKSTEP_RETURN_IF_ERROR(SyncDirectory(directory_));
  }
  LOCKSTEP_RETURN_IF_ERROR(
      WriteAt(file_.get(), path_, std::as_bytes(std::span(bytes)), file_bytes_));
  file_bytes_ += static_cast<std::int64_t>(bytes.size());
  return SyncData(file_.get(), path_);
}

}  // namespace lockstep
