#include "node/recovery/start_marks.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <expected>
#include <sstream>
#include <string_view>
#include <utility>

#include "base/os/data_directory.h"
#include "base/os/posix_file.h"
#include "base/os/text_file.h"
#include "sequencer/aeron/recording/mount_id.h"

namespace lockstep {
namespace {

// File systems reuse inode numbers at once, and some keep no birth time.
Result<std::string> FileIdentity(const std::string& path) {
  struct statx about{};
  if (statx(AT_FDCWD, path.c_str(), 0, STATX_INO | STATX_BTIME, &about) != 0) {
    return std::unexpected(IoError(path, "statx", errno));
  }
  if ((about.stx_mask & STATX_BTIME) == 0) {
    about.stx_btime = {};
  }
  return fmt::format("{} {}.{:09}\n", about.stx_ino, about.stx_btime.tv_sec,
                     about.stx_btime.tv_nsec);
}

}  // namespace

bool IsCopiedDirectory(const std::string& data_directory) {
  const std::string path = data_part::kOriginal.In(data_directory);
  const auto text = ReadWholeTextFile(path);
  return text ? *text != FileIdentity(path).value_or("")
              : text.error().code() != StatusCode::kNotFound;
}

Status MarkAsOriginal(const std::string& data_directory) {
  const std::string path = data_part::kOriginal.In(data_directory);
  const std::string temporary = path + ".tmp";
  LOCKSTEP_ASSIGN_OR_RETURN(const auto file, OpenFile(temporary, O_WRONLY | O_CREAT | O_TRUNC));
  LOCKSTEP_ASSIGN_OR_RETURN(const auto text, FileIdentity(temporary));
  if (std::cmp_not_equal(write(file.get(), text.data(), text.size()), text.size())) {
    return IoError(temporary, "write", errno);
  }
  LOCKSTEP_RETURN_IF_ERROR(SyncData(file.get(), temporary));
  LOCKSTEP_RETURN_IF_ERROR(RenameFile(temporary, path));
  return SyncDirectory(data_directory);
}

bool HasLostUnsyncedEntries(const std::string& data_directory) {
  const auto text = ReadWholeTextFile(data_part::kUnsynced.In(data_directory));
  if (!text) {
    return text.error().code() != StatusCode::kNotFound;
  }
  MountId before;
  std::istringstream words(*text);
  words >> before.superblock;
  words.ignore().read(before.boot.data(), sizeof(before.boot));
  return !IsSameMount(before, MountIdOf(data_directory));
}

Status MarkAsUnsynced(const std::string& data_directory) {
  const MountId mount = MountIdOf(data_directory);
  const std::string_view boot(mount.boot.data(), mount.boot.size());
  return ReplaceTextFile(data_part::kUnsynced.In(data_directory),
                         fmt::format("{} {}", mount.superblock, boot.substr(0, boot.find('\0'))));
}

Status MarkAsSynced(const std::string& data_directory) {
  const std::string mark = data_part::kUnsynced.In(data_directory);
  if (access(mark.c_str(), F_OK) != 0) {
    return Status::Ok();
  }
  const std::string journal = data_part::kJournal.In(data_directory) + "/";
  LOCKSTEP_ASSIGN_OR_RETURN(const auto names, ListFiles(journal));
  for (const std::string& name : names) {
    if (const auto file = OpenFile(journal + name, O_RDONLY)) {
      LOCKSTEP_RETURN_IF_ERROR(SyncData(file->get(), journal + name));
    } else if (file.error().code() != StatusCode::kNotFound) {
      return file.error();
    }
  }
  LOCKSTEP_RETURN_IF_ERROR(RemoveFile(mark));
  return SyncDirectory(data_directory);
}

}  // namespace lockstep
