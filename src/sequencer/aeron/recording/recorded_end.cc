#include "sequencer/aeron/recording/recorded_end.h"

#include <fcntl.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <cstddef>
#include <cstring>
#include <expected>
#include <filesystem>
#include <span>
#include <system_error>

#include "base/os/data_directory.h"
#include "base/os/posix_file.h"
#include "sequencer/aeron/recording/log_base.h"

namespace lockstep {
namespace {

constexpr std::int64_t kFrameAlignment = 32;
// A damaged length must not move the end far beyond the log.
constexpr std::int32_t kMaxFrameBytes = 8'192;

// Returns the position in a name like "<recording>-<position>.rec"; -1: no match.
std::int64_t PositionOf(const std::filesystem::path& file) {
  const std::string name = file.stem().string();
  const std::size_t dash = name.find('-');
  std::int64_t position = -1;
  if (file.extension() == ".rec" && dash != std::string::npos) {
    std::from_chars(name.data() + dash + 1, name.data() + name.size(), position);
  }
  return position;
}

// The file holds consecutive frames, each starting with its length, and then zeros.
Result<std::int64_t> BytesOfFrames(const std::string& path, UnreadableFrame unreadable) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto file, OpenFile(path, O_RDONLY));
  for (std::int64_t end = 0;;) {
    std::array<std::byte, 8> bytes{};  // length, version, flags, type
    const auto got = ReadAt(file.get(), path, bytes, end);
    if (!got && unreadable == UnreadableFrame::kIsTheLast) {
      return end + kFrameAlignment;
    }
    if (!got) {
      return std::unexpected(got.error());
    }
    std::int32_t length = 0;
    std::memcpy(&length, bytes.data(), sizeof(length));
    const bool is_padding = bytes[6] == std::byte{0};
    if (*got < bytes.size() || length <= 0 || (length > kMaxFrameBytes && !is_padding)) {
      return end;
    }
    end += (length + kFrameAlignment - 1) / kFrameAlignment * kFrameAlignment;
  }
}

}  // namespace

Result<std::int64_t> RecordedEnd(const std::string& data_directory, UnreadableFrame unreadable) {
  const auto base = ReadLogBase(data_directory);
  if (!base) {
    return base;
  }
  const std::string archive = data_part::kArchive.In(data_directory);
  std::error_code error;
  std::int64_t end = 0;
  for (std::filesystem::directory_iterator file(archive, error), none; !error && file != none;
       file.increment(error)) {
    // There are also recordings of snapshots. They are short and begin at 0.
    const std::int64_t position = PositionOf(file->path());
    if (position < 0 || position + static_cast<std::int64_t>(file->file_size(error)) <= end) {
      continue;
    }
    const auto bytes = BytesOfFrames(file->path().string(), unreadable);
    if (!bytes) {
      return bytes;
    }
    end = std::max(end, position + *bytes);
  }
  if (error && error != std::errc::no_such_file_or_directory) {
    return Error(StatusCode::kIoError, archive + ": " + error.message());
  }
  return *base + end;
}

}  // namespace lockstep
