#include "base/os/lost_pages.h"

#include <fcntl.h>
#include <linux/fiemap.h>
#include <linux/fs.h>
#include <sys/file.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <thread>

#include "base/logging.h"
#include "base/os/posix_file.h"

namespace lockstep {
namespace {

// The size of the page cache's largest unit, which can only be dropped whole.
constexpr std::int64_t kCachePieceBytes = 2 << 20;

// A direct read needs an aligned buffer.
struct alignas(4'096) CachePiece {
  std::array<std::byte, kCachePieceBytes> cached;
  std::array<std::byte, kCachePieceBytes> other;
};

// `kind` is LOCK_SH or LOCK_EX. The descriptor is closed if the file is missing.
Result<FileDescriptor> OpenAndLock(const std::string& path, int kind) {
  constexpr std::chrono::milliseconds kPause{2};
  auto file = OpenFile(path, O_RDONLY);
  if (!file && file.error().code() == StatusCode::kNotFound) {
    return FileDescriptor();
  }
  for (std::chrono::milliseconds waited{0}; file && flock(file->get(), kind | LOCK_NB) != 0;
       waited += kPause) {
    if (errno != EWOULDBLOCK || waited >= std::chrono::minutes(1)) {
      return std::unexpected(IoError(path, "flock", errno));
    }
    std::this_thread::sleep_for(kPause);
  }
  return file;
}

// Fails if the path names another file by now: SQLite deletes its log, and creates a new one.
Result<FileDescriptor> Reopen(const std::string& path, int file, int flags) {
  auto again = OpenFile(path, flags);
  if (struct stat was{}, is{}; again && (fstat(file, &was) != 0 || fstat(again->get(), &is) != 0 ||
                                         was.st_ino != is.st_ino)) {
    return Error(StatusCode::kIoError, path + ": replaced during its repair");
  }
  return again;
}

// Whether the file system knows that no write of this byte has ever reached the disk.
bool WasNeverStored(int file, std::int64_t offset) {
  alignas(fiemap) std::array<std::byte, sizeof(fiemap) + sizeof(fiemap_extent)> buffer{};
  auto* const map = reinterpret_cast<fiemap*>(buffer.data());
  map->fm_start = static_cast<std::uint64_t>(offset);
  map->fm_length = 1;
  map->fm_extent_count = 1;
  return ioctl(file, FS_IOC_FIEMAP, map) == 0 && map->fm_mapped_extents == 1 &&
         (map->fm_extents[0].fe_flags & FIEMAP_EXTENT_DELALLOC) != 0;
}

// Makes a hole of each unreadable block that was never stored. A bad sector stays unreadable.
void ZeroEvictedPages(const std::string& path, int locked, std::int64_t begin, std::int64_t end) {
  const auto file = Reopen(path, locked, O_RDWR);
  struct stat about{};
  if (!file || fstat(file->get(), &about) != 0) {
    return;
  }
  std::int64_t first = end;
  for (std::int64_t at = begin; at < end; at += about.st_blksize) {
    if (char byte = 0; WasNeverStored(file->get(), at) && pread(file->get(), &byte, 1, at) < 0 &&
                       fallocate(file->get(), FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE, at,
                                 about.st_blksize) == 0) {
      first = std::min(first, at);
    }
  }
  if (first < end) {
    WriteLog(LogLevel::kWarning, "storage",
             path + ": a failed write after offset " + std::to_string(first) + " is discarded");
  }
}

Status RewritePieceIfLost(const std::string& path, int file, int direct, std::int64_t offset,
                          EvictedPages evicted, CachePiece& piece) {
  // Without the holes at its end, which would cost time to read and space to write.
  std::int64_t end = offset;
  for (std::int64_t data = lseek(file, offset, SEEK_DATA);
       data >= 0 && data < offset + kCachePieceBytes; data = lseek(file, end, SEEK_DATA)) {
    end =
        std::clamp<std::int64_t>(lseek(file, data, SEEK_HOLE), data + 1, offset + kCachePieceBytes);
  }
  const auto cached = std::span(piece.cached).first(static_cast<std::size_t>(end - offset));
  auto read = ReadAt(file, path, cached, offset);
  if (!read && evicted == EvictedPages::kBecomeZeros) {
    ZeroEvictedPages(path, file, offset, end);
    read = ReadAt(file, path, cached, offset);
  }
  if (!read) {
    return {StatusCode::kCorruption, read.error().message()};
  }
  const std::size_t size = *read;
  const auto reads_the_same = [&](int from) {
    constexpr std::size_t kBlock = alignof(CachePiece);
    return pread(from, piece.other.data(), (size + kBlock - 1) / kBlock * kBlock, offset) >=
               static_cast<ssize_t>(size) &&
           std::memcmp(piece.other.data(), piece.cached.data(), size) == 0;
  };
  // If the cache has changed since, the difference comes from a writer without the lock.
  if (reads_the_same(direct) || !reads_the_same(file)) {
    return Status::Ok();
  }
  // The SDK links this folder without fmt.
  WriteLog(LogLevel::kWarning, "storage",
           path + ": the disk lacks data after offset " + std::to_string(offset) +
               ", which is written again");
  LOCKSTEP_ASSIGN_OR_RETURN(const auto writer, Reopen(path, file, O_WRONLY));
  // The file system must forget where it has placed the pages, because it may not have kept that.
  posix_fadvise(file, offset, kCachePieceBytes, POSIX_FADV_DONTNEED);
  return WriteAt(writer.get(), path, cached.first(size), offset);
}

}  // namespace

Status RewriteLostPages(const std::string& path, EvictedPages evicted) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto file, OpenAndLock(path, LOCK_EX));
  if (!file.IsOpen()) {
    return Status::Ok();
  }
  LOCKSTEP_RETURN_IF_ERROR(SyncData(file.get(), path));
  const auto direct = Reopen(path, file.get(), O_RDONLY | O_DIRECT);
  if (!direct) {
    return Status::Ok();  // the file is deleted, or its file system shows no disk behind the cache
  }
  const auto piece = std::make_unique_for_overwrite<CachePiece>();
  for (std::int64_t at = 0; (at = lseek(file.get(), at, SEEK_DATA)) >= 0; at += kCachePieceBytes) {
    at -= at % kCachePieceBytes;
    LOCKSTEP_RETURN_IF_ERROR(
        RewritePieceIfLost(path, file.get(), direct->get(), at, evicted, *piece));
  }
  return SyncData(file.get(), path);
}

Result<FileDescriptor> LockOutRepairs(const std::string& path) {
  return OpenAndLock(path, LOCK_SH);
}

Status AppendAndSync(int fd, const std::string& path, std::string_view bytes, std::int64_t end) {
  Status status = WriteAt(fd, path, std::as_bytes(std::span(bytes)), end);
  if (status.ok()) {
    status = SyncData(fd, path);
  }
  if (!status.ok()) {
    [[maybe_unused]] const int ignored = ftruncate(fd, end);
  }
  return status;
}

Status CheckWriteback(const std::string& path) {
  const auto file = OpenFile(path, O_RDONLY);
  // No file has pages at this offset, but the call reports the errors of all its pages.
  return !file ||
                 sync_file_range(file->get(), INT64_MAX / 2, 1, SYNC_FILE_RANGE_WAIT_BEFORE) == 0 ||
                 (errno != EIO && errno != ENOSPC)
             ? Status::Ok()
             : IoError(path, "writeback", errno);
}

}  // namespace lockstep
