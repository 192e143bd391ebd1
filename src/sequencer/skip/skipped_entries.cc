#include "sequencer/skip/skipped_entries.h"

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>
#include <expected>
#include <fstream>
#include <span>
#include <string_view>

#include "base/os/data_directory.h"
#include "base/os/posix_file.h"
#include "protocol/entry.h"

namespace lockstep {
namespace {

constexpr std::string_view kHaltWord = " halt";

}  // namespace

Result<SkippedEntries> SkippedEntries::Read(const std::string& directory) {
  const std::string path = data_part::kSkippedEntries.In(directory);
  SkippedEntries skipped;
  if (access(path.c_str(), F_OK) != 0 && errno == ENOENT) {
    return skipped;
  }
  std::ifstream lines(path);
  if (!lines) {
    return std::unexpected(IoError(path, "open", errno));
  }
  do {
    Entry entry{};
    std::string rest;
    std::getline(lines >> entry.position >> entry.timestamp_ns, rest);
    entry.halts = rest == kHaltWord;
    if (!lines.good() || (!rest.empty() && !entry.halts)) {
      return Error(StatusCode::kCorruption,
                   path + ": each line must be a position and a timestamp");
    }
    skipped.entries_.push_back(entry);
  } while (lines.peek() != std::ifstream::traits_type::eof());
  return skipped;
}

std::optional<std::span<const std::byte>> SkippedEntries::Replacement(
    std::int64_t position, std::int64_t timestamp_ns) const {
  for (const Entry& entry : entries_) {
    if (entry.position == position &&
        (entry.timestamp_ns == timestamp_ns || entry.timestamp_ns == kAnyTime ||
         timestamp_ns == kAnyTime)) {
      return entry.halts ? HaltingEntry() : std::span<const std::byte>();
    }
  }
  return std::nullopt;
}

Status SkippedEntries::Write(const std::string& directory) const {
  if (entries_.empty()) {
    return Status::Ok();
  }
  std::string text;
  for (const Entry& entry : entries_) {
    text += std::to_string(entry.position) + " " + std::to_string(entry.timestamp_ns);
    text.append(entry.halts ? kHaltWord : "").append("\n");
  }
  const std::string temporary = data_part::kSkippedEntries.In(directory) + ".tmp";
  LOCKSTEP_ASSIGN_OR_RETURN(const auto file, OpenFile(temporary, O_WRONLY | O_CREAT | O_TRUNC));
  LOCKSTEP_RETURN_IF_ERROR(WriteAt(file.get(), temporary, std::as_bytes(std::span(text)), 0));
  LOCKSTEP_RETURN_IF_ERROR(SyncData(file.get(), temporary));
  LOCKSTEP_RETURN_IF_ERROR(RenameFile(temporary, data_part::kSkippedEntries.In(directory)));
  return SyncDirectory(directory);
}

}  // namespace lockstep
