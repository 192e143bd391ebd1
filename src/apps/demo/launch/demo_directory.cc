#include "apps/demo/launch/demo_directory.h"

#include <fcntl.h>
#include <sys/file.h>

#include <filesystem>
#include <system_error>
#include <vector>

#include "base/os/text_file.h"

namespace lockstep {
namespace {

constexpr const char* kDemoMarker = "/made-by-lockstep-demo";

}  // namespace

Result<DemoDirectory> DemoDirectory::Open(const std::string& path, bool keeps_data) {
  if (const Status made = MakeDirectories(path); !made.ok()) {
    return Error(StatusCode::kInvalidArgument,
                 made.message() + "; name another directory with --data");
  }
  LOCKSTEP_ASSIGN_OR_RETURN(auto lock, OpenFile(path, O_RDONLY | O_DIRECTORY));
  if (flock(lock.get(), LOCK_EX | LOCK_NB) != 0) {
    return Error(StatusCode::kInvalidArgument,
                 "another demo runs in " + path + ": stop it, or name a directory with --data");
  }
  std::error_code error;
  const std::vector<std::filesystem::path> entries(std::filesystem::directory_iterator(path, error),
                                                   {});
  if (!error && !keeps_data && !entries.empty()) {
    if (!std::filesystem::exists(path + kDemoMarker, error)) {
      return Error(
          StatusCode::kInvalidArgument,
          path + " holds files that no demo has created: name a new directory with --data");
    }
    for (auto entry = entries.begin(); entry != entries.end() && !error; ++entry) {
      std::filesystem::remove_all(*entry, error);
    }
  }
  if (error) {
    return Error(StatusCode::kIoError, path + ": " + error.message());
  }
  return DemoDirectory(path, std::move(lock), entries.empty() || !keeps_data);
}

Status DemoDirectory::MarkAsDemoData() const {
  return ReplaceTextFile(path_ + kDemoMarker,
                         "`lockstep demo` empties this directory when it starts without --keep.\n");
}

}  // namespace lockstep
