#include "sequencer/aeron/recording/log_base.h"

#include <fcntl.h>

#include <array>
#include <charconv>
#include <expected>
#include <span>
#include <system_error>

#include "base/os/data_directory.h"
#include "base/os/posix_file.h"

namespace lockstep {

Result<std::int64_t> ReadLogBase(const std::string& directory) {
  const std::string path = data_part::kLogBase.In(directory);
  const auto file = OpenFile(path, O_RDONLY);
  if (!file) {
    return file.error().code() == StatusCode::kNotFound ? Result<std::int64_t>(0)
                                                        : std::unexpected(file.error());
  }
  std::array<char, 32> text{};
  LOCKSTEP_ASSIGN_OR_RETURN(const auto got,
                            ReadAt(file->get(), path, std::as_writable_bytes(std::span(text)), 0));
  std::int64_t position = -1;
  const char* const end = text.data() + got;
  const auto [stop, error] = std::from_chars(text.data(), end, position);
  if (error != std::errc() || position < 0 || stop + 1 != end || *stop != '\n') {
    return Error(StatusCode::kCorruption, path + ": expected a position followed by a newline");
  }
  return position;
}

Status WriteLogBase(const std::string& directory, std::int64_t position) {
  const std::string path = data_part::kLogBase.In(directory);
  const std::string text = std::to_string(position) + "\n";
  LOCKSTEP_ASSIGN_OR_RETURN(const auto file, OpenFile(path, O_WRONLY | O_CREAT | O_TRUNC));
  Status status = WriteAt(file.get(), path, std::as_bytes(std::span(text)), 0);
  return status.ok() ? SyncData(file.get(), path) : status;
}

}  // namespace lockstep
