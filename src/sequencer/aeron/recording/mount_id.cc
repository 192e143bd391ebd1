#include "sequencer/aeron/recording/mount_id.h"

#include <fmt/format.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>

#include <filesystem>
#include <fstream>
#include <system_error>

namespace lockstep {
namespace {

// These file systems create a directory in sysfs for each mounted device, and sysfs gives each new
// directory a new inode number.
std::uint64_t SuperblockOf(const std::string& directory) {
  struct stat found{};
  if (stat(directory.c_str(), &found) != 0) {
    return 0;
  }
  std::error_code error;
  const std::filesystem::path device = std::filesystem::read_symlink(
      fmt::format("/sys/dev/block/{}:{}", major(found.st_dev), minor(found.st_dev)), error);
  for (const char* type : {"/sys/fs/ext4/", "/sys/fs/xfs/"}) {
    if (!error && stat((type + device.filename().string()).c_str(), &found) == 0) {
      return found.st_ino;
    }
  }
  return 0;
}

}  // namespace

MountId MountIdOf(const std::string& directory) {
  MountId id{.superblock = SuperblockOf(directory)};
  std::ifstream("/proc/sys/kernel/random/boot_id")
      .getline(id.boot.data(), static_cast<std::streamsize>(id.boot.size()));
  return id;
}

bool IsSameMount(const MountId& before, const MountId& now) {
  const bool is_remounted =
      before.superblock != 0 && now.superblock != 0 && before.superblock != now.superblock;
  return now.boot.front() != '\0' && before.boot == now.boot && !is_remounted;
}

}  // namespace lockstep
