#include "apps/tools_program.h"

#include <fcntl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstddef>
#include <cstdio>
#include <cstring>
#include <utility>

#include "base/exit_codes.h"
#include "base/os/posix_file.h"
#include "base/os/program_folder.h"

namespace lockstep {

Status ExecTools(std::vector<std::string> arguments) {
  std::string program = BesideProgram("lockstep-tools");
  std::vector<char*> pointers = {program.data()};
  for (std::string& argument : arguments) {
    pointers.push_back(argument.data());
  }
  pointers.push_back(nullptr);
  execv(program.c_str(), pointers.data());
  const std::string reason = std::strerror(errno);
  return {StatusCode::kUnavailable,
          "measurements need " + program + ": " + reason +
              ". ./dev build builds it; copy it into the same folder as lockstep"};
}

Result<std::string> RunTools(std::vector<std::string> arguments) {
  std::array<int, 2> ends{};
  if (pipe2(ends.data(), O_CLOEXEC) != 0) {
    return Error(StatusCode::kUnavailable, std::string("pipe: ") + std::strerror(errno));
  }
  const FileDescriptor output(ends[0]);
  const pid_t child = fork();
  if (child == 0) {
    dup2(ends[1], STDOUT_FILENO);
    std::fprintf(stderr, "%s\n", ExecTools(std::move(arguments)).message().c_str());
    _exit(kExitFailed);
  }
  close(ends[1]);
  std::string text;
  std::array<char, 4'096> buffer{};
  for (ssize_t count = 0; (count = read(output.get(), buffer.data(), buffer.size())) > 0;) {
    text.append(buffer.data(), static_cast<std::size_t>(count));
  }
  int outcome = 0;
  if (child < 0 || waitpid(child, &outcome, 0) != child || outcome != 0) {
    return Error(StatusCode::kUnavailable, "lockstep-tools failed");
  }
  return text;
}

}  // namespace lockstep
