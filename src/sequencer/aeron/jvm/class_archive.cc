#include "sequencer/aeron/jvm/class_archive.h"

#include <fcntl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>
#include <functional>
#include <initializer_list>
#include <span>
#include <sstream>
#include <system_error>
#include <utility>

#include "base/crc32c.h"
#include "base/exit_codes.h"
#include "base/logging.h"
#include "base/os/posix_file.h"
#include "sequencer/aeron/jvm/aeron_natives.h"
#include "sequencer/aeron/jvm/aeron_options.h"
#include "sequencer/aeron/jvm/aeron_settings.h"

namespace lockstep {
namespace {

// Longer than any of these processes takes, even while a build is running.
constexpr unsigned kLimitSeconds = 180;
constexpr const char* kChecksumsSuffix = ".jars";

// Runs `work` in a child process, because a process can create only one JVM, which writes its
// classes on exit. Returns false on failure.
bool InChild(const std::function<Status()>& work) {
  const pid_t child = fork();
  if (child == 0) {
    alarm(kLimitSeconds);
    // Java lists the classes that it omits on stdout.
    const FileDescriptor nowhere(open("/dev/null", O_WRONLY | O_CLOEXEC));
    if (nowhere.IsOpen()) {
      dup2(nowhere.get(), STDOUT_FILENO);
    }
    const Status done = work();
    if (!done.ok()) {
      LogWarning("aeron", "{}", done.message());
    }
    _exit(done.ok() ? 0 : kExitFailed);
  }
  int outcome = 0;
  return child > 0 && waitpid(child, &outcome, 0) == child && outcome == 0;
}

JavaMachineOptions With(JavaMachineOptions java, std::initializer_list<std::string> options) {
  java.extra_options.insert(java.extra_options.end(), options);
  return java;
}

// Runs a one-node cluster while Java records the classes in use.
Status Rehearse(const JavaMachineOptions& java, const std::string& directory) {
  Status status = JavaMachine::Create(java);
  if (!status.ok()) {
    return status;
  }
  AeronOptions options;
  options.members = {{.id = 0, .host = "127.0.0.1", .base_port = 0}};
  options.directory = directory;  // the rehearsal keeps its data in the driver's directory
  status = AeronNode::Rehearse(AeronSettingsText(options));
  JavaMachine::Destroy();
  return status;
}

std::string ContentsOfFile(const std::string& path) {
  std::ostringstream contents;
  contents << std::ifstream(path, std::ios::binary).rdbuf();
  return std::move(contents).str();
}

std::string ChecksumsOfJars(const JavaMachineOptions& java) {
  std::string checksums;
  for (const std::string& jar : java.jars) {
    const std::string bytes = ContentsOfFile(jar);
    checksums += std::to_string(Crc32c(std::as_bytes(std::span(bytes)))) + "\n";
  }
  return checksums;
}

}  // namespace

bool HasCurrentClassArchive(const JavaMachineOptions& java) {
  std::error_code ignored;
  return !java.class_archive.empty() && std::filesystem::exists(java.class_archive, ignored) &&
         ContentsOfFile(java.class_archive + kChecksumsSuffix) == ChecksumsOfJars(java);
}

Status WriteClassArchive(JavaMachineOptions java, const std::string& path) {
  const std::string unfinished = path + ".tmp";
  const std::string seen = path + ".seen";
  java.class_archive.clear();
  // From Java 24 on, two steps are necessary. Older versions ignore the unknown options.
  const bool has_run = InChild([&] {
    return Rehearse(With(java, {"-XX:+IgnoreUnrecognizedVMOptions", "-XX:AOTMode=record",
                                "-XX:AOTConfiguration=" + seen}),
                    unfinished);
  });
  const bool has_written =
      has_run && InChild([&] {
        return std::filesystem::exists(seen)
                   ? JavaMachine::Create(
                         With(java, {"-XX:AOTMode=create", "-XX:AOTConfiguration=" + seen,
                                     "-XX:AOTCache=" + unfinished}))
                   : Rehearse(With(java, {"-XX:ArchiveClassesAtExit=" + unfinished}), unfinished);
      });
  std::error_code error;
  if (has_written) {
    std::filesystem::rename(unfinished, path, error);
  }
  std::error_code ignored;
  std::filesystem::remove(seen, ignored);
  std::filesystem::remove(unfinished, ignored);
  if (!has_written || error) {
    return {StatusCode::kIoError, "Java did not write its class archive to " + path};
  }
  std::ofstream(path + kChecksumsSuffix) << ChecksumsOfJars(java);
  return Status::Ok();
}

}  // namespace lockstep
