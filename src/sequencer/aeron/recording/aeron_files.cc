#include "sequencer/aeron/recording/aeron_files.h"

#include <fcntl.h>
#include <fmt/format.h>

#include <filesystem>
#include <system_error>

#include "base/os/posix_file.h"

namespace lockstep {

Status CheckSpace(const std::string& directory, std::size_t needed_bytes) {
  std::error_code error;
  const auto space = std::filesystem::space(directory, error);
  if (error) {
    return {StatusCode::kIoError, directory + ": " + error.message()};
  }
  return space.available >= needed_bytes
             ? Status::Ok()
             : Status(StatusCode::kIoError,
                      fmt::format("{}: {} MiB of space are left, but a node needs {} to start",
                                  directory, space.available >> 20U, needed_bytes >> 20U));
}

Status ReserveMappedFiles(const std::string& directory) {
  for (const char* name :
       {"/archive/archive-mark.dat", "/archive/archive.catalog", "/cluster/cluster-mark.dat",
        "/cluster/cluster-mark-service-0.dat", "/cluster/node-state.dat"}) {
    const std::string path = directory + name;
    LOCKSTEP_ASSIGN_OR_RETURN(const auto file, OpenFile(path, O_RDWR));
    LOCKSTEP_ASSIGN_OR_RETURN(const auto bytes, FileBytes(file.get(), path));
    if (const int error = posix_fallocate(file.get(), 0, bytes); error != 0) {
      return IoError(path, "posix_fallocate", error);
    }
  }
  return Status::Ok();
}

Status RemoveStaleMarks(const std::string& directory) {
  for (const char* mark : {"/cluster/cluster-mark.dat", "/cluster/cluster-mark-service-0.dat",
                           "/archive/archive-mark.dat"}) {
    const std::string path = directory + mark;
    std::error_code error;
    std::filesystem::remove(path, error);
    if (error) {
      return {StatusCode::kIoError, path + ": " + error.message()};
    }
  }
  return Status::Ok();
}

}  // namespace lockstep
