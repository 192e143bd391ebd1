// Identifies the page cache of a file system. While the id stays the same, everything that was
// written can be read, whether it was synced or not.
#pragma once

#include <array>
#include <cstdint>
#include <string>

namespace lockstep {

struct MountId {
  std::array<char, 40> boot{};  // the kernel's boot id; zeros: unknown
  // Changes when an ext4 or XFS file system is mounted again, but not with the bind mounts of a
  // container. 0: unknown.
  std::uint64_t superblock = 0;
};

[[nodiscard]] MountId MountIdOf(const std::string& directory);

// False if the machine has restarted, if that is unknown, or if the disk was remounted.
[[nodiscard]] bool IsSameMount(const MountId& before, const MountId& now);

}  // namespace lockstep
