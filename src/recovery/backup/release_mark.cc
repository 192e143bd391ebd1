#include "recovery/backup/release_mark.h"

#include <filesystem>
#include <system_error>

#include "base/os/data_directory.h"
#include "base/os/posix_file.h"
#include "base/os/text_file.h"
#include "recovery/backup/backup_manifest.h"

namespace lockstep {
namespace {

constexpr const char* kSentence =
    "/ (no file: this cluster has activated rules that this program does not know; start the newer "
    "program again)";

std::string MarkPath(const std::string& data_directory) {
  return data_part::kIncoming.In(data_directory) + "/" + kBackupManifestName;
}

std::string Mark() { return ToJson({.origin = "a newer release", .files = {{.name = kSentence}}}); }

}  // namespace

Status WriteReleaseMark(const std::string& data_directory) {
  std::error_code error;
  if (std::filesystem::exists(MarkPath(data_directory), error)) {
    return Status::Ok();
  }
  const Status created = MakeDirectories(data_part::kIncoming.In(data_directory));
  return created.ok() ? ReplaceTextFile(MarkPath(data_directory), Mark()) : created;
}

bool HasReleaseMark(const std::string& data_directory) {
  return ReadWholeTextFile(MarkPath(data_directory)).value_or("") == Mark();
}

}  // namespace lockstep
