#include "testing/faults/failing_calls.h"

#include <stdlib.h>
#include <unistd.h>

#include <cerrno>
#include <filesystem>
#include <system_error>

#include "base/os/posix_file.h"
#include "testing/support/run_lockstep.h"

namespace lockstep::testing_system {

FailingCalls::FailingCalls(const std::string& directory) : link_(directory + "/disk-fault") {
  const auto library = std::filesystem::path(Executable()).replace_filename("libfailing_disk.so");
  setenv("LD_PRELOAD", library.c_str(), 1);
  setenv("LOCKSTEP_TEST_DISK_FAULT", link_.c_str(), 1);
}

FailingCalls::~FailingCalls() { unsetenv("LD_PRELOAD"); }

Status FailingCalls::Begin(const std::string& calls, const std::string& files) const {
  return symlink((calls + ":" + files).c_str(), link_.c_str()) == 0
             ? Status::Ok()
             : IoError(link_, "symlink", errno);
}

void FailingCalls::End() const { unlink(link_.c_str()); }

int FailingCalls::failures() const {
  std::error_code missing;
  const auto bytes = std::filesystem::file_size(link_ + ".count", missing);
  return missing ? 0 : static_cast<int>(bytes);
}

}  // namespace lockstep::testing_system
