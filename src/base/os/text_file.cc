#include "base/os/text_file.h"

#include <fcntl.h>

#include <cstddef>
#include <filesystem>
#include <span>

#include "base/os/posix_file.h"

namespace lockstep {

Status ReplaceTextFile(const std::string& path, std::string_view text) {
  const std::string temporary = path + ".tmp";
  LOCKSTEP_ASSIGN_OR_RETURN(const auto file, OpenFile(temporary, O_WRONLY | O_CREAT | O_TRUNC));
  Status status = WriteAt(file.get(), temporary, std::as_bytes(std::span(text)), 0);
  if (status.ok()) {
    status = SyncData(file.get(), temporary);
  }
  if (status.ok()) {
    status = RenameFile(temporary, path);
  }
  return status.ok() ? SyncDirectory(std::filesystem::path(path).parent_path().string()) : status;
}

Result<std::string> ReadWholeTextFile(const std::string& path) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto file, OpenFile(path, O_RDONLY));
  LOCKSTEP_ASSIGN_OR_RETURN(const auto bytes, FileBytes(file.get(), path));
  std::string text(static_cast<std::size_t>(bytes), '\0');
  LOCKSTEP_ASSIGN_OR_RETURN(const auto got,
                            ReadAt(file.get(), path, std::as_writable_bytes(std::span(text)), 0));
  text.resize(got);
  return text;
}

}  // namespace lockstep
