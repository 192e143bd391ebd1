// The CPU affinity of another process's threads.
#pragma once

#include <sys/types.h>

#include <filesystem>
#include <fstream>
#include <map>
#include <string>

namespace lockstep::testing_support {

// Thread name → allowed cores, in the kernel's list format.
inline std::map<std::string, std::string> AllowedCores(pid_t process) {
  std::map<std::string, std::string> cores;
  const std::string tasks = "/proc/" + std::to_string(process) + "/task";
  for (const auto& task : std::filesystem::directory_iterator(tasks)) {
    std::string name;
    std::getline(std::ifstream(task.path() / "comm"), name);
    std::ifstream status(task.path() / "status");
    const std::string key = "Cpus_allowed_list:\t";
    for (std::string line; std::getline(status, line);) {
      if (line.starts_with(key)) {
        cores[name] = line.substr(key.size());
      }
    }
  }
  return cores;
}

}  // namespace lockstep::testing_support
