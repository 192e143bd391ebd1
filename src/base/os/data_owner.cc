#include "base/os/data_owner.h"

#include <dirent.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <filesystem>
#include <memory>
#include <system_error>

#include "base/os/posix_file.h"

namespace lockstep {
namespace {

namespace fs = std::filesystem;

struct DirectoryCloser {
  void operator()(DIR* directory) const { closedir(directory); }
};

// Works on descriptors, because the service could replace a name with a link at any time.
Status ChownEntry(int parent, const fs::path& path, const struct stat& owner) {
  const FileDescriptor entry(
      openat(parent, path.filename().c_str(), O_PATH | O_NOFOLLOW | O_CLOEXEC));
  struct stat about{};
  if (!entry.IsOpen() || fstat(entry.get(), &about) != 0) {
    return errno == ENOENT ? Status::Ok() : IoError(path, "open", errno);
  }
  const bool is_directory = S_ISDIR(about.st_mode);
  // A container's root may be unable to give files away, and can still run the service itself.
  if (about.st_uid == 0 && (is_directory || (S_ISREG(about.st_mode) && about.st_nlink == 1)) &&
      fchownat(entry.get(), "", owner.st_uid, owner.st_gid, AT_EMPTY_PATH) != 0 && errno != EPERM &&
      errno != EINVAL) {
    return IoError(path, "chown", errno);
  }
  if (!is_directory) {
    return Status::Ok();
  }
  const int readable = openat(entry.get(), ".", O_RDONLY | O_CLOEXEC);
  const std::unique_ptr<DIR, DirectoryCloser> list(readable < 0 ? nullptr : fdopendir(readable));
  if (list == nullptr) {
    return IoError(path, "opendir", errno);
  }
  while (const dirent* const child = readdir(list.get())) {
    const std::string name = child->d_name;
    if (name != "." && name != ".." && name != "lost+found") {
      LOCKSTEP_RETURN_IF_ERROR(ChownEntry(entry.get(), path / name, owner));
    }
  }
  return Status::Ok();
}

}  // namespace

Status MakeDataDirectory(const std::string& path) {
  fs::path first_new;
  std::error_code error;
  for (fs::path part = path; !part.empty() && !fs::exists(part, error) && !error;
       part = part.parent_path()) {
    first_new = part;
  }
  LOCKSTEP_RETURN_IF_ERROR(MakeDirectories(path));
  return first_new.empty() ? Status::Ok() : ChownToParentOwner(first_new);
}

Status ChownToParentOwner(const std::string& path) {
  if (geteuid() != 0) {
    return Status::Ok();
  }
  const std::string parent = fs::path(path).parent_path() / ".";
  const FileDescriptor directory(open(parent.c_str(), O_PATH | O_CLOEXEC));
  struct stat owner{};
  if (!directory.IsOpen() || fstat(directory.get(), &owner) != 0) {
    return IoError(parent, "open", errno);
  }
  return owner.st_uid == 0 ? Status::Ok() : ChownEntry(directory.get(), path, owner);
}

Status ChownTreeToOwner(const std::string& directory) {
  return ChownToParentOwner(directory + "/.");
}

}  // namespace lockstep
