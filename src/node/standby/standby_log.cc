#include "node/standby/standby_log.h"

#include <fcntl.h>
#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <expected>
#include <filesystem>
#include <functional>
#include <iterator>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <system_error>
#include <utility>
#include <vector>

#include "base/logging.h"
#include "base/os/data_directory.h"
#include "base/os/lost_pages.h"
#include "base/os/posix_file.h"
#include "base/status.h"
#include "recovery/backup/log_chunk.h"
#include "sequencer/snapshot_store.h"

namespace lockstep {
namespace {

constexpr std::string_view kChunksSuffix = ".chunks";
// A reader holds a whole file in memory.
constexpr std::int64_t kChunkFileBytes = std::int64_t{16} << 20;

struct ChunkFile {
  std::string path;
  std::int64_t start = 0;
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
      files.push_back({.path = directory + "/" + name, .start = start});
    }
  }
  return files;
}

// A killed writer may have left its last chunk only in the page cache.
Result<std::string> SyncAndRead(const std::string& path) {
  LOCKSTEP_RETURN_IF_ERROR(RewriteLostPages(path, EvictedPages::kBecomeZeros));
  const auto file = OpenFile(path, O_RDONLY);
  LOCKSTEP_ASSIGN_OR_RETURN(const auto size,
                            file ? FileBytes(file->get(), path) : std::unexpected(file.error()));
  std::string bytes(static_cast<std::size_t>(size), '\0');
  if (const auto got = ReadAt(file->get(), path, std::as_writable_bytes(std::span(bytes)), 0);
      !got) {
    return std::unexpected(got.error());
  }
  return bytes;
}

class StandbyLogTail final : public LogSource {
 public:
  explicit StandbyLogTail(std::string data_directory) : directory_(std::move(data_directory)) {}

  [[nodiscard]] Result<std::int64_t> Read(std::int64_t from, const LogMoment& until,
                                          const Visitor& visit) const override {
    for (;;) {
      if (chunk_ && chunk_->header().to > from) {
        if (const auto read = ChunkSource(*chunk_).Read(from, until, visit); !read) {
          return read;
        }
        from = chunk_->header().to;
      }
      if (from >= until.position) {
        return from;
      }
      LOCKSTEP_ASSIGN_OR_RETURN(chunk_, NextChunk(from));
    }
  }

 private:
  // Returns the next chunk of the open file, or else the first one of the file that has `position`.
  [[nodiscard]] Result<LogChunk> NextChunk(std::int64_t position) const {
    auto chunk = LogChunk::Parse(unread_);
    if (!chunk) {
      LOCKSTEP_RETURN_IF_ERROR(ReadMore(position));
      chunk = LogChunk::Parse(unread_);
    }
    if (chunk && chunk->header().from > position) {
      return Error(StatusCode::kCorruption, fmt::format("{}: a gap at {}", path_, position));
    }
    if (chunk) {
      unread_.remove_prefix(chunk->bytes().size());
      offset_ += static_cast<std::int64_t>(chunk->bytes().size());
    }
    return chunk;
  }

  [[nodiscard]] Status ReadMore(std::int64_t position) const {
    LOCKSTEP_ASSIGN_OR_RETURN(const auto files, ListChunkFiles(directory_));
    const auto found = std::ranges::find_if(files, [&](const ChunkFile& file) {
      return file.start <= position && position < file.end;
    });
    if (found == files.end()) {
      return {StatusCode::kNotFound, fmt::format("the log at {} is gone", position)};
    }
    if (std::exchange(path_, found->path) != found->path) {
      offset_ = 0;
    }
    LOCKSTEP_ASSIGN_OR_RETURN(const auto file, OpenFile(path_, O_RDONLY));
    LOCKSTEP_ASSIGN_OR_RETURN(const std::int64_t size, FileBytes(file.get(), path_));
    unread_ = {};
    buffer_.resize(static_cast<std::size_t>(std::max<std::int64_t>(size - offset_, 0)));
    LOCKSTEP_ASSIGN_OR_RETURN(
        const std::size_t got,
        ReadAt(file.get(), path_, std::as_writable_bytes(std::span(buffer_)), offset_));
    unread_ = std::string_view(buffer_).substr(0, got);
    return Status::Ok();
  }

  const std::string directory_;
  // Where the last read has stopped.
  mutable std::optional<LogChunk> chunk_;
  mutable std::string path_;
  mutable std::int64_t offset_ = 0;  // of `unread_` in the file
  mutable std::string buffer_;
  mutable std::string_view unread_;
};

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

Result<std::int64_t> StandbyLogStart(const std::string& data_directory) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto files, ListChunkFiles(data_directory));
  if (files.empty()) {
    return Error(StatusCode::kUnavailable, "the standby has no log yet");
  }
  return files.front().start;
}

std::unique_ptr<LogSource> FollowStandbyLog(const std::string& data_directory) {
  return std::make_unique<StandbyLogTail>(data_directory);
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
  LOCKSTEP_RETURN_IF_ERROR(AppendAndSync(file_.get(), path_, bytes, file_bytes_));
  file_bytes_ += std::ssize(bytes);
  return Status::Ok();
}

}  // namespace lockstep
