#include "sequencer/aeron/jvm/driver_space.h"

#include <fmt/format.h>
#include <sys/stat.h>
#include <sys/statvfs.h>

#include <cerrno>
#include <cstddef>
#include <filesystem>
#include <functional>
#include <system_error>

#include "base/os/posix_file.h"

namespace lockstep {
namespace {

// Aeron stores three terms for each stream.
constexpr std::size_t kTerms = 3;
// The log, its replay after a change of leader, and its replay for a follower that is behind.
constexpr std::size_t kLogs = 3;
// The ingress streams: one that every node keeps open, and two on the node that first opened the
// session.
constexpr std::size_t kIngresses = 3;
// Counters, the error log, and streams with small terms.
constexpr std::size_t kOtherBytes = 16 << 20;

std::uint64_t BytesBelow(const std::string& directory) {
  constexpr std::uint64_t kBlockBytes = 512;
  std::uint64_t bytes = 0;
  std::error_code error;
  for (std::filesystem::recursive_directory_iterator entry(directory, error), end;
       !error && entry != end; entry.increment(error)) {
    struct stat file{};
    if (lstat(entry->path().c_str(), &file) == 0) {
      bytes += static_cast<std::uint64_t>(file.st_blocks) * kBlockBytes;
    }
  }
  return bytes;
}

}  // namespace

std::string DriverDirectoryOf(const AeronOptions& options) {
  if (!options.driver_directory.empty()) {
    return options.driver_directory;
  }
  std::error_code ignored;
  const auto absolute_path = std::filesystem::absolute(options.directory, ignored).string();
  return fmt::format("/dev/shm/lockstep-{:016x}", std::hash<std::string>{}(absolute_path));
}

std::uint64_t DriverBytesOf(const AeronOptions& options) {
  return kTerms * (kLogs * options.log_term_bytes + kIngresses * options.ipc_term_bytes) +
         kOtherBytes;
}

Status CheckDriverSpace(const AeronOptions& options) {
  const std::string directory = DriverDirectoryOf(options);
  std::filesystem::path existing = directory;
  std::error_code ignored;
  while (!std::filesystem::exists(existing, ignored) && existing.has_relative_path()) {
    existing = existing.parent_path();
  }
  struct statvfs space{};
  if (statvfs(existing.c_str(), &space) != 0) {
    return IoError(existing, "statvfs", errno);
  }
  const std::uint64_t free = std::uint64_t{space.f_bavail} * space.f_frsize + BytesBelow(directory);
  const std::uint64_t needed = DriverBytesOf(options);
  const bool is_bounded = space.f_blocks != 0;  // a tmpfs of size 0 has no limit
  if (free >= needed || !is_bounded) {
    return Status::Ok();
  }
  return {StatusCode::kIoError,
          fmt::format("{}: {} MiB of shared memory are free, and a node needs {}: give it more "
                      "(docker run --shm-size={}m), or name a directory with more space as "
                      "[cluster] driver_directory",
                      existing.string(), free >> 20U, needed >> 20U, needed >> 20U)};
}

}  // namespace lockstep
