#include "testing/three_nodes/small_disks.h"

#include <sched.h>
#include <sys/mount.h>
#include <sys/statvfs.h>

#include <cerrno>
#include <cstdint>
#include <cstring>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "base/os/posix_file.h"
#include "base/status.h"

namespace lockstep::testing_system {
namespace {

// An upper limit: only written data uses memory.
constexpr std::uint64_t kBytes = std::uint64_t{1} << 30;

Status Failed(const std::string& what) {
  return {StatusCode::kUnavailable, what + ": " + std::strerror(errno)};
}

Status Mount(const std::string& path, unsigned long flags, std::uint64_t bytes) {
  const std::string options = "size=" + std::to_string(bytes);
  return mount("tmpfs", path.c_str(), "tmpfs", flags, options.c_str()) == 0
             ? Status::Ok()
             : Failed(path + ": mount, " + options);
}

}  // namespace

Result<std::unique_ptr<SmallDisks>> SmallDisks::Make(std::vector<std::string> paths) {
  if (unshare(CLONE_NEWNS) != 0 ||
      mount(nullptr, "/", nullptr, MS_REC | MS_PRIVATE, nullptr) != 0) {
    return std::unexpected(Failed("cannot create a mount namespace"));
  }
  std::unique_ptr<SmallDisks> disks(new SmallDisks({}));
  for (std::string& path : paths) {
    Status status = MakeDirectories(path);
    if (status.ok()) {
      status = Mount(path, 0, kBytes);
    }
    if (!status.ok()) {
      return std::unexpected(status);
    }
    disks->paths_.push_back(std::move(path));
  }
  return disks;
}

SmallDisks::~SmallDisks() {
  for (const std::string& path : paths_) {
    umount2(path.c_str(), MNT_DETACH);
  }
}

Status SmallDisks::Fill(int disk) const {
  const std::string& path = paths_[static_cast<std::size_t>(disk)];
  for (;;) {
    struct statvfs now{};
    if (statvfs(path.c_str(), &now) != 0) {
      return Failed(path + ": statvfs");
    }
    // The remount fails if more data has been written meanwhile; then retry.
    const Status status = Mount(path, MS_REMOUNT, (now.f_blocks - now.f_bfree) * now.f_frsize);
    if (status.ok() || errno != EINVAL) {
      return status;
    }
  }
}

Status SmallDisks::FreeSpace(int disk) const {
  return Mount(paths_[static_cast<std::size_t>(disk)], MS_REMOUNT, kBytes);
}

}  // namespace lockstep::testing_system
