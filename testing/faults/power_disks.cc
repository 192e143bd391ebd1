#include "testing/faults/power_disks.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <sched.h>
#include <sys/ioctl.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <sys/sysmacros.h>

#include <cerrno>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <cstring>
#include <expected>
#include <filesystem>
#include <fstream>
#include <system_error>
#include <thread>

#include "base/os/posix_file.h"

namespace lockstep::testing_system {
namespace {

// EXT4_IOC_SHUTDOWN and EXT4_GOING_FLAGS_NOLOGFLUSH of the kernel.
constexpr unsigned long kShutDown = _IOR('X', 125, std::uint32_t);
constexpr std::uint32_t kWithoutFlush = 2;

Status DiskFailure(const std::string& what) {
  return {StatusCode::kUnavailable, what + ": " + std::strerror(errno)};
}

Status Shell(const std::string& command) {
  // NOLINTNEXTLINE: our own command
  return std::system(command.c_str()) == 0 ? Status::Ok()
                                           : Status(StatusCode::kUnavailable, command + " failed");
}

Status MountImage(const std::string& path) {
  return Shell(fmt::format("mount -n -o loop,noinit_itable '{0}.store/image' '{0}'", path));
}

}  // namespace

Result<std::unique_ptr<PowerDisks>> PowerDisks::Make(const std::vector<std::string>& paths) {
  if (unshare(CLONE_NEWNS) != 0 ||
      mount(nullptr, "/", nullptr, MS_REC | MS_PRIVATE, nullptr) != 0) {
    return std::unexpected(DiskFailure("cannot create a mount namespace"));
  }
  std::unique_ptr<PowerDisks> disks(new PowerDisks());
  for (const std::string& path : paths) {
    // The tables, directories and journal are in the allocated part, where no write fails.
    Status status =
        Shell(fmt::format("mkdir -p '{0}' '{0}.store' && mount -n -t tmpfs -o size=2G store "
                          "'{0}.store' && cd '{0}.store' && truncate -s 2G image && "
                          "mke2fs -t ext4 -q -b 4096 -N 4096 -J size=16,location=3M "
                          "-E lazy_journal_init=1 image && fallocate -l 19M image",
                          path));
    status = status.ok() ? MountImage(path) : status;
    if (!status.ok()) {
      return std::unexpected(status);
    }
    disks->paths_.push_back(path);
  }
  return disks;
}

PowerDisks::~PowerDisks() {
  for (std::size_t disk = 0; disk < paths_.size(); ++disk) {
    // Cut the power, so that the unmount does not flush data that nobody will read.
    [[maybe_unused]] const Status ignored = CutPower(static_cast<int>(disk));
    umount2(paths_[disk].c_str(), MNT_DETACH);
    umount2((paths_[disk] + ".store").c_str(), MNT_DETACH);
  }
}

Status PowerDisks::Sync(int disk) const {
  return Shell(fmt::format("sync --file-system '{}'", paths_[static_cast<std::size_t>(disk)]));
}

Status PowerDisks::CutPower(int disk) const {
  const std::string& path = paths_[static_cast<std::size_t>(disk)];
  const auto root = OpenFile(path, O_RDONLY | O_DIRECTORY);
  if (!root) {
    return root.error();
  }
  return ioctl(root->get(), kShutDown, &kWithoutFlush) == 0 ? Status::Ok() : DiskFailure(path);
}

Status PowerDisks::Stall(int disk, std::chrono::milliseconds time) const {
  // Use a separate session, so that the disk thaws even if the test is killed.
  return Shell(
      fmt::format("setsid -w sh -c \"fsfreeze -f '{0}' && sleep {1}e-3 && fsfreeze -u '{0}'\"",
                  paths_[static_cast<std::size_t>(disk)], time.count()));
}

Status PowerDisks::FailWrites(int disk) const {
  const std::string store = paths_[static_cast<std::size_t>(disk)] + ".store";
  // The new size is refused if the image has grown meanwhile.
  for (struct statvfs space{}; statvfs(store.c_str(), &space) == 0;) {
    const std::string size = fmt::format("nr_blocks={}", space.f_blocks - space.f_bfree);
    if (mount(nullptr, store.c_str(), nullptr, MS_REMOUNT, size.c_str()) == 0) {
      return Status::Ok();
    }
    if (errno != EINVAL) {
      break;
    }
  }
  return DiskFailure(store);
}

Status PowerDisks::AcceptWrites(int disk) const {
  const std::string store = paths_[static_cast<std::size_t>(disk)] + ".store";
  return mount(nullptr, store.c_str(), nullptr, MS_REMOUNT, "size=2G") == 0 ? Status::Ok()
                                                                            : DiskFailure(store);
}

void PowerDisks::WriteBack(int disk) const {
  std::error_code error;
  for (std::filesystem::recursive_directory_iterator
           at(paths_[static_cast<std::size_t>(disk)], error),
       end;
       !error && at != end; at.increment(error)) {
    if (const auto file = OpenFile(at->path(), O_RDONLY)) {
      sync_file_range(file->get(), 0, 0, SYNC_FILE_RANGE_WRITE);
    }
  }
}

int PowerDisks::FailedWrites(int disk) const {
  struct stat about{};
  int count = 0;
  if (stat(paths_[static_cast<std::size_t>(disk)].c_str(), &about) == 0) {
    std::ifstream(fmt::format("/sys/fs/ext4/loop{}/warning_count", minor(about.st_dev))) >> count;
  }
  return count;
}

Status PowerDisks::RestorePower(int disk) const {
  const std::string& path = paths_[static_cast<std::size_t>(disk)];
  // The child process that writes a snapshot exits shortly after its node.
  const auto deadline = std::chrono::steady_clock::now() + std::chrono::minutes(1);
  while (umount2(path.c_str(), 0) != 0) {
    if (errno != EBUSY || std::chrono::steady_clock::now() > deadline) {
      return DiskFailure(path + ": umount");
    }
    std::this_thread::sleep_for(std::chrono::milliseconds(10));
  }
  return MountImage(path);
}

}  // namespace lockstep::testing_system
