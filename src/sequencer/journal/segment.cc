#include "sequencer/journal/segment.h"

#include <fcntl.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <utility>

#include "base/crc32c.h"
#include "sequencer/snapshot_store.h"

namespace lockstep {
namespace {

constexpr std::array<char, 8> kMagic = {'L', 'K', 'S', 'T', 'J', 'R', 'N', 'L'};
// Version 2 means that the log has rules unknown to programs that read only version 1.
constexpr std::uint32_t kFirstVersion = 1;
constexpr std::uint32_t kNewestVersion = 2;
constexpr std::size_t kZeroStepBytes = std::size_t{256} * 1024;

struct SegmentHeader {
  std::array<char, 8> magic;
  std::uint32_t version;
  std::uint32_t crc32c;  // of all other bytes
  std::int64_t base;
  std::int64_t bytes;
  std::int64_t created_ns;
  std::array<std::byte, 24> reserved;
};
static_assert(sizeof(SegmentHeader) == kSegmentHeaderBytes);

std::uint32_t HeaderCrc(SegmentHeader header) {
  header.crc32c = 0;
  return Crc32c(std::as_bytes(std::span(&header, 1)));
}

Status WriteSegment(int fd, const std::string& path, const SegmentHeader& header,
                    const std::atomic<bool>& stop) {
  static constexpr std::array<std::byte, kZeroStepBytes> kZeros{};
  for (std::int64_t at = 0; at < header.bytes;) {
    if (stop.load(std::memory_order_relaxed)) {
      return {StatusCode::kUnavailable, path + ": stopped"};
    }
    const auto step = std::min<std::int64_t>(kZeroStepBytes, header.bytes - at);
    Status written = WriteAt(fd, path, std::span(kZeros).first(static_cast<std::size_t>(step)), at);
    if (written.ok()) {
      written = SyncData(fd, path);
    }
    if (!written.ok()) {
      return written;
    }
    at += step;
  }
  Status written = WriteAt(fd, path, std::as_bytes(std::span(&header, 1)), 0);
  return written.ok() ? SyncData(fd, path) : written;
}

Result<Segment> ReadSegmentHeader(const std::string& directory, const std::string& name) {
  const std::string path = directory + "/" + name;
  LOCKSTEP_ASSIGN_OR_RETURN(auto file, OpenFile(path, O_RDONLY));
  SegmentHeader header{};
  LOCKSTEP_ASSIGN_OR_RETURN(
      const auto got, ReadAt(file.get(), path, std::as_writable_bytes(std::span(&header, 1)), 0));
  if (got != sizeof(header) || header.magic != kMagic || header.crc32c != HeaderCrc(header)) {
    return Error(StatusCode::kCorruption, path + ": offset 0: invalid log segment header");
  }
  if (header.version < kFirstVersion || header.version > kNewestVersion) {
    return Error(StatusCode::kUnimplemented,
                 path + ": this program cannot read log version " + std::to_string(header.version));
  }
  if (header.base != ParsePositionFileName(name, kSegmentEnding)) {
    return Error(StatusCode::kCorruption,
                 path + ": offset 0: the segment is for position " + std::to_string(header.base));
  }
  return Segment{.base = header.base, .bytes = header.bytes, .path = path, .file = {}};
}

}  // namespace

Result<Segment> CreateSegment(const std::string& directory, std::int64_t base, std::int64_t bytes,
                              std::int64_t created_ns, const std::atomic<bool>& stop) {
  const std::string temporary = directory + "/" + PositionFileName(base, kSegmentTemporaryEnding);
  LOCKSTEP_ASSIGN_OR_RETURN(auto file, OpenFile(temporary, O_RDWR | O_CREAT | O_TRUNC));
  SegmentHeader header{};
  header.magic = kMagic;
  header.version = kFirstVersion;
  header.base = base;
  header.bytes = bytes;
  header.created_ns = created_ns;
  header.crc32c = HeaderCrc(header);
  Segment segment{.base = base,
                  .bytes = bytes,
                  .path = directory + "/" + PositionFileName(base, kSegmentEnding),
                  .file = std::move(file)};
  Status created = WriteSegment(segment.file.get(), temporary, header, stop);
  if (created.ok()) {
    created = RenameFile(temporary, segment.path);
  }
  if (created.ok()) {
    created = SyncDirectory(directory);
  }
  if (!created.ok()) {
    // Only the first error is reported. If the temporary file cannot be removed now, the next start
    // removes it.
    [[maybe_unused]] const Status ignored = RemoveFile(temporary);
    return std::unexpected(created);
  }
  return segment;
}

Status CloseToOlderPrograms(const Segment& segment) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto file, OpenFile(segment.path, O_RDWR));
  SegmentHeader header{};
  const auto got =
      ReadAt(file.get(), segment.path, std::as_writable_bytes(std::span(&header, 1)), 0);
  if (!got) {
    return got.error();
  }
  header.version = kNewestVersion;
  header.crc32c = HeaderCrc(header);
  // Disks write the first 64 bytes of a file atomically, because they are in one sector.
  Status written = WriteAt(file.get(), segment.path, std::as_bytes(std::span(&header, 1)), 0);
  return written.ok() ? SyncData(file.get(), segment.path) : written;
}

Result<std::vector<Segment>> ListSegments(const std::string& directory) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto names, ListFiles(directory));
  std::vector<Segment> segments;
  for (const std::string& name : names) {
    if (ParsePositionFileName(name, kSegmentEnding) < 0) {
      continue;
    }
    LOCKSTEP_ASSIGN_OR_RETURN(auto segment, ReadSegmentHeader(directory, name));
    if (!segments.empty() && segments.back().End() != segment.base) {
      return Error(
          StatusCode::kCorruption,
          directory + "/" + PositionFileName(segments.back().End(), kSegmentEnding) +
              ": offset 0: this segment of the log is missing; the next existing segment is " +
              name);
    }
    segments.push_back(std::move(segment));
  }
  return segments;
}

Status RemoveSegmentsBefore(const std::string& directory, std::int64_t position) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto names, ListFiles(directory));
  std::vector<std::int64_t> bases;
  for (const std::string& name : names) {
    const std::int64_t base = ParsePositionFileName(name, kSegmentEnding);
    if (base >= 0) {
      bases.push_back(base);
    }
  }
  bool any = false;
  for (std::size_t i = 0; i + 1 < bases.size() && bases[i + 1] <= position; ++i) {
    LOCKSTEP_RETURN_IF_ERROR(
        RemoveFile(directory + "/" + PositionFileName(bases[i], kSegmentEnding)));
    any = true;
  }
  return any ? SyncDirectory(directory) : Status::Ok();
}

}  // namespace lockstep
