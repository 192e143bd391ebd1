#include "auth/crypto/private_file.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>

#include "base/os/posix_file.h"

namespace lockstep {

Status SyncParentDirectory(const std::string& path) {
  const std::size_t slash = path.rfind('/');
  return SyncDirectory(slash == std::string::npos ? "." : path.substr(0, slash + 1));
}

Status WritePrivateFile(const std::string& path, std::span<const std::byte> bytes) {
  const std::string temporary = path + ".new";
  unlink(temporary.c_str());
  {
    const FileDescriptor file(
        open(temporary.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, S_IRUSR | S_IWUSR));
    if (!file.IsOpen()) {
      return IoError(temporary, "open", errno);
    }
    Status written = WriteAt(file.get(), temporary, bytes, 0);
    if (written.ok() && fsync(file.get()) != 0) {
      written = IoError(temporary, "fsync", errno);
    }
    if (!written.ok()) {
      return written;
    }
  }
  const Status renamed = RenameFile(temporary, path);
  return renamed.ok() ? SyncParentDirectory(path) : renamed;
}

Result<std::vector<std::byte>> ReadWholeFile(const std::string& path, std::int64_t max_bytes) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto file, OpenFile(path, O_RDONLY));
  LOCKSTEP_ASSIGN_OR_RETURN(const auto size, FileBytes(file.get(), path));
  if (size > max_bytes) {
    return Error(StatusCode::kCorruption, path + " is too large to be a file of this kind");
  }
  std::vector<std::byte> bytes(static_cast<std::size_t>(size));
  LOCKSTEP_ASSIGN_OR_RETURN(const auto got, ReadAt(file.get(), path, bytes, 0));
  bytes.resize(got);
  return bytes;
}

}  // namespace lockstep
