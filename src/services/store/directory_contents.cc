#include "services/store/directory_contents.h"

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>
#include <fstream>
#include <utility>

#include "base/os/data_directory.h"
#include "base/os/posix_file.h"
#include "services/store/file_owner.h"

namespace lockstep {

bool IsListedInContents(const std::string& directory, std::string_view name) {
  std::ifstream contents(data_part::kContents.In(directory));
  for (std::string line; std::getline(contents, line);) {
    if (line == name) {
      return true;
    }
  }
  return false;
}

Status AddToContents(const std::string& directory, const std::string& name) {
  if (IsListedInContents(directory, name)) {
    return Status::Ok();
  }
  const std::string path = data_part::kContents.In(directory);
  LOCKSTEP_ASSIGN_OR_RETURN(const auto file, OpenFile(path, O_WRONLY | O_CREAT | O_APPEND));
  LOCKSTEP_RETURN_IF_ERROR(ChownToDirectoryOwner(file.get(), path));
  // Use a single write, so that lines from two processes cannot interleave.
  const std::string line = name + "\n";
  if (!std::cmp_equal(write(file.get(), line.data(), line.size()), line.size())) {
    return IoError(path, "write", errno);
  }
  Status synced = SyncData(file.get(), path);
  return synced.ok() ? SyncDirectory(directory) : synced;
}

}  // namespace lockstep
