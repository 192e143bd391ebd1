// A machine with a directory and one program, which restarts after a failed start as under systemd.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "base/status.h"
#include "testing/continuity/scheduler.h"
#include "testing/support/temporary_directory.h"

namespace lockstep::continuity {

class Host {
 public:
  // Returns when its process has been killed, or cannot start.
  using Program = std::function<Status(Host&)>;
  using Files = std::map<std::string, std::string>;

  Host(std::string name, Program program) : name_(std::move(name)), program_(std::move(program)) {}
  ~Host() { Kill(); }
  Host(const Host&) = delete;
  Host& operator=(const Host&) = delete;

  // Both are idempotent. Kill takes effect at once, and then blocks until the threads have ended.
  void Start();
  void Kill();

  [[nodiscard]] Files ReadDisk() const;
  // Kills the program first.
  void ReplaceDisk(const Files& files);
  [[nodiscard]] int disks_lost() const { return disks_lost_; }

  [[nodiscard]] const std::string& name() const { return name_; }
  [[nodiscard]] const TemporaryDirectory& directory() const { return directory_; }

 private:
  void Supervise();

  const std::string name_;
  const Program program_;
  const TemporaryDirectory directory_{TemporaryDirectory::InMemory()};
  int disks_lost_ = 0;
  bool is_on_ = false;
  Process* process_ = nullptr;
  std::optional<Scheduler::ThreadId> supervisor_;
};

}  // namespace lockstep::continuity
