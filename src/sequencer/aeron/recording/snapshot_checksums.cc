#include "sequencer/aeron/recording/snapshot_checksums.h"

#include <fcntl.h>
#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <map>
#include <optional>
#include <sstream>

#include "base/crc32c.h"
#include "base/os/data_directory.h"
#include "base/os/posix_file.h"
#include "base/os/text_file.h"

namespace lockstep {
namespace {

// A recording has a few hundred bytes, because the engine's state is in a separate file.
constexpr std::size_t kCheckedBytes = 65'536;
// Each snapshot has two recordings. A node keeps fewer snapshots than this covers.
constexpr std::size_t kMaxRecordings = 16;

using Checksums = std::map<SnapshotRecording, std::uint32_t>;

std::string PathIn(const std::string& data_directory) {
  return data_part::kCluster.In(data_directory) + "/snapshot-checksums";
}

// Lines that cannot be read are ignored, so their recordings are trusted.
Checksums ReadChecksums(const std::string& data_directory) {
  std::istringstream text(ReadWholeTextFile(PathIn(data_directory)).value_or(""));
  Checksums checksums;
  SnapshotRecording recording;
  for (std::uint32_t checksum = 0; text >> recording.position >> recording.id >> checksum;) {
    checksums[recording] = checksum;
  }
  return checksums;
}

// Bytes after the end of the file count as zeros, because a copy ends with its last frame.
std::optional<std::uint32_t> RecordingChecksumOf(const std::string& data_directory,
                                                 std::int64_t id) {
  const std::string path = fmt::format("{}/{}-0.rec", data_part::kArchive.In(data_directory), id);
  const auto file = OpenFile(path, O_RDONLY);
  std::vector<std::byte> bytes(kCheckedBytes);
  return file && ReadAt(file->get(), path, bytes, 0) ? std::optional(Crc32c(bytes)) : std::nullopt;
}

}  // namespace

Status StoreSnapshotChecksums(const std::string& data_directory,
                              std::span<const SnapshotRecording> recordings) {
  const Checksums stored = ReadChecksums(data_directory);
  std::string text;
  bool has_new = false;
  for (const auto& recording : recordings.last(std::min(recordings.size(), kMaxRecordings))) {
    const auto known = stored.find(recording);
    const auto checksum =
        known != stored.end() ? known->second : RecordingChecksumOf(data_directory, recording.id);
    if (checksum) {
      text += fmt::format("{} {} {}\n", recording.position, recording.id, *checksum);
      has_new = has_new || known == stored.end();
    }
  }
  return has_new ? ReplaceTextFile(PathIn(data_directory), text) : Status::Ok();
}

std::vector<std::int64_t> FindDamagedSnapshots(const std::string& data_directory,
                                               std::span<const SnapshotRecording> recordings) {
  const Checksums stored = ReadChecksums(data_directory);
  std::vector<std::int64_t> damaged;
  for (const SnapshotRecording& recording : recordings) {
    const auto known = stored.find(recording);
    const auto found =
        known != stored.end() ? RecordingChecksumOf(data_directory, recording.id) : std::nullopt;
    if (found && *found != known->second) {
      damaged.push_back(recording.id);
    }
  }
  return damaged;
}

}  // namespace lockstep
