#include "backup/release_mark.h"

#include <filesystem>
#include <system_error>

#include "backup/backup_manifest.h"
#include "base/os/posix_file.h"
#include "base/os/text_file.h"

namespace lockstep {
namespace {

constexpr const char* kSentence =
    "/ (no file: this cluster has activated rules that this program does not know; start the newer "
    "program again)";

std::string DirectoryOf(const std::string& data_directory) { return data_directory + "/incoming"; }

std::string PathOf(const std::string& data_directory) {
  return DirectoryOf(data_directory) + "/" + kBackupManifestName;
}

std::string Mark() { return ToJson({.origin = "a newer release", .files = {{.name = kSentence}}}); }

}  // namespace

Status WriteReleaseMark(const std::string& data_directory) {
  std::error_code error;
  if (std::filesystem::exists(PathOf(data_directory), error)) {
    return Status::Ok();
  }
  const Status made = MakeDirectories(DirectoryOf(data_directory));
  return made.ok() ? ReplaceTextFile(PathOf(data_directory), Mark()) : made;
}

bool HasReleaseMark(const std::string& data_directory) {
  return ReadWholeTextFile(PathOf(data_directory)).value_or("") == Mark();
}

}  // namespace lockstep
