#include "apps/deploy/host_system.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <pwd.h>
#include <spawn.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>
#include <expected>
#include <filesystem>
#include <string>
#include <string_view>
#include <system_error>
#include <vector>

#include "auth/crypto/private_file.h"
#include "base/os/posix_file.h"
#include "base/status.h"
#include "base/strings.h"

namespace lockstep::setup {

Status RunProgram(std::vector<std::string> command) {
  std::vector<char*> words;
  words.reserve(command.size() + 1);
  for (std::string& word : command) {
    words.push_back(word.data());
  }
  words.push_back(nullptr);
  std::fflush(stdout);
  pid_t child = 0;
  if (const int error =
          posix_spawnp(&child, command.front().c_str(), nullptr, nullptr, words.data(), environ);
      error != 0) {
    return IoError(command.front(), "exec", error);
  }
  int outcome = 0;
  if (waitpid(child, &outcome, 0) != child || outcome != 0) {
    return {StatusCode::kIoError, fmt::format("`{}` failed", fmt::join(command, " "))};
  }
  return Status::Ok();
}

Result<std::string> RunShell(const std::string& script) {
  // NOLINTNEXTLINE(bugprone-command-processor): callers quote each word; --ssh is a command
  std::FILE* const child = popen(("exec </dev/null 2>&1; " + script).c_str(), "re");
  if (child == nullptr) {
    return std::unexpected(IoError("sh", "exec", errno));
  }
  std::string output;
  for (int letter = std::fgetc(child); letter != EOF; letter = std::fgetc(child)) {
    output += static_cast<char>(letter);
  }
  if (pclose(child) != 0) {
    return Error(StatusCode::kIoError, std::string(Trimmed(output, " \r\n")));
  }
  return output;
}

Status SetAccess(const std::string& path, const char* owner, unsigned mode) {
  const passwd* const user = getpwnam(owner);
  if (user == nullptr) {
    return {StatusCode::kIoError, fmt::format("{}: there is no user {}", path, owner)};
  }
  const FileDescriptor file(open(path.c_str(), O_RDONLY | O_NOFOLLOW | O_CLOEXEC));
  if (!file.IsOpen()) {
    return errno == ELOOP ? Status::Ok() : IoError(path, "open", errno);
  }
  if (fchown(file.get(), user->pw_uid, user->pw_gid) != 0 || fchmod(file.get(), mode) != 0) {
    return IoError(path, "chown", errno);
  }
  return Status::Ok();
}

Status PlaceFile(const std::string& path, std::string_view bytes, const char* owner,
                 unsigned mode) {
  std::error_code ignored;  // the write reports a missing directory
  std::filesystem::create_directories(std::filesystem::path(path).parent_path(), ignored);
  const std::string partial = path + ".partial";
  LOCKSTEP_RETURN_IF_ERROR(WritePrivateFile(partial, AsBytes(bytes)));
  LOCKSTEP_RETURN_IF_ERROR(SetAccess(partial, owner, mode));
  LOCKSTEP_RETURN_IF_ERROR(RenameFile(partial, path));
  return SyncParentDirectory(path);
}

Status PlaceDirectory(const std::string& path, const char* owner) {
  std::error_code ignored;  // SetAccess reports a missing directory
  std::filesystem::create_directories(path, ignored);
  return SetAccess(path, owner, 0700);
}

bool PathExists(const std::string& path) { return access(path.c_str(), F_OK) == 0; }

}  // namespace lockstep::setup
