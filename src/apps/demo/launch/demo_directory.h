// The demo's data directory. The demo deletes only data that a demo has created.
//
// Lifetime: holds a lock on the directory, so that a second demo cannot delete the first one's data.
#pragma once

#include <string>
#include <utility>

#include "base/os/posix_file.h"
#include "base/status.h"

namespace lockstep {

class DemoDirectory {
 public:
  // Creates the directory, and empties it unless `keeps_data` is set.
  // kInvalidArgument: another demo uses the directory, or emptying it would delete other data.
  [[nodiscard]] static Result<DemoDirectory> Open(const std::string& path, bool keeps_data);

  [[nodiscard]] bool is_empty() const { return is_empty_; }
  // Lets a later demo delete the contents. Call this only if is_empty().
  [[nodiscard]] Status MarkAsDemoData() const;

 private:
  DemoDirectory(std::string path, FileDescriptor lock, bool is_empty)
      : path_(std::move(path)), lock_(std::move(lock)), is_empty_(is_empty) {}

  std::string path_;
  FileDescriptor lock_;
  bool is_empty_;
};

}  // namespace lockstep
