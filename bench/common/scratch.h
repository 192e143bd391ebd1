// A benchmark's directory, which the destructor removes.
#pragma once

#include <unistd.h>

#include <filesystem>
#include <string>
#include <system_error>

namespace lockstep {

class Scratch {
 public:
  // Chooses a path in `parent`, or in the system's temporary directory if `parent` is empty.
  Scratch(const std::string& parent, const std::string& bench)
      : path_((parent.empty() ? std::filesystem::temp_directory_path().string() : parent) +
              "/lockstep-bench-" + bench + "-" + std::to_string(getpid())) {}
  ~Scratch() {
    std::error_code ignored;
    std::filesystem::remove_all(path_, ignored);
  }
  Scratch(const Scratch&) = delete;
  Scratch& operator=(const Scratch&) = delete;
  [[nodiscard]] const std::string& path() const { return path_; }

 private:
  std::string path_;
};

}  // namespace lockstep
