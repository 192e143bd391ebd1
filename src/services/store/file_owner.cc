#include "services/store/file_owner.h"

#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <filesystem>

#include "base/os/posix_file.h"

namespace lockstep {

Status ChownToDirectoryOwner(int fd, const std::string& path) {
  if (geteuid() != 0) {
    return Status::Ok();
  }
  const std::string parent = std::filesystem::path(path).parent_path();
  const std::string directory = parent.empty() ? "." : parent;
  struct stat info{};
  if (stat(directory.c_str(), &info) != 0) {
    return IoError(directory, "stat", errno);
  }
  return fchown(fd, info.st_uid, info.st_gid) == 0 ? Status::Ok() : IoError(path, "fchown", errno);
}

}  // namespace lockstep
