#include "base/os/machine_memory.h"

#include <algorithm>
#include <fstream>
#include <string_view>

namespace lockstep {
namespace {

// Reads the number at the start of a file. INT64_MAX: no such file, or no number ("max").
std::int64_t ReadNumber(const std::string& path) {
  std::ifstream file(path);
  std::int64_t number = 0;
  return file >> number ? number : INT64_MAX;
}

// "MemTotal:       24055040 kB"
std::int64_t MachineBytes(const std::string& root) {
  std::ifstream file(root + "/proc/meminfo");
  std::string name;
  std::int64_t kibibytes = 0;
  return file >> name >> kibibytes && name == "MemTotal:" ? kibibytes * 1'024 : INT64_MAX;
}

// Returns the lowest limit of a cgroup and its ancestors. In a container the cgroup's own path may
// not be visible; the limit is then in the root directory.
std::int64_t GroupBytes(const std::string& hierarchy, std::string group, const char* file) {
  std::int64_t lowest = INT64_MAX;
  for (;;) {
    lowest = std::min(lowest, ReadNumber(hierarchy + group + "/" + file));
    if (group.empty()) {
      return lowest;
    }
    group.resize(group.find_last_of('/') == std::string::npos ? 0 : group.find_last_of('/'));
  }
}

// Whether a controller list such as "cpu,memory" includes the memory controller.
bool HasMemoryController(std::string_view controllers) {
  return ("," + std::string(controllers) + ",").contains(",memory,");
}

}  // namespace

std::int64_t UsableMemoryBytes(const std::string& root) {
  std::int64_t bytes = MachineBytes(root);
  std::ifstream groups(root + "/proc/self/cgroup");
  // "0::/system.slice/lockstep.service" in cgroup v2, "4:memory:/docker/…" in v1.
  for (std::string line; std::getline(groups, line);) {
    const auto first = line.find(':');
    const auto second = first == std::string::npos ? first : line.find(':', first + 1);
    if (second == std::string::npos) {
      continue;
    }
    const std::string controllers = line.substr(first + 1, second - first - 1);
    const std::string group = line.substr(second + 1);
    if (controllers.empty()) {
      bytes = std::min(bytes, GroupBytes(root + "/sys/fs/cgroup", group, "memory.max"));
    } else if (HasMemoryController(controllers)) {
      bytes = std::min(bytes,
                       GroupBytes(root + "/sys/fs/cgroup/memory", group, "memory.limit_in_bytes"));
    }
  }
  return bytes;
}

}  // namespace lockstep
