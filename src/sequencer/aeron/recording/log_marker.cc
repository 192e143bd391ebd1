#include "sequencer/aeron/recording/log_marker.h"

#include <fcntl.h>

#include <span>
#include <type_traits>

#include "base/crc32c.h"
#include "base/os/data_directory.h"
#include "base/os/posix_file.h"

namespace lockstep {
namespace {

constexpr std::uint8_t kMarkerVersion = 1;

struct StoredMarker {
  std::uint32_t checksum;  // of the other bytes
  std::uint8_t version;
  LogDoubt doubt;
  std::uint8_t is_synced;
  std::uint8_t has_log;
  std::int64_t term;
  std::int64_t committed;
  MountId mount;
};
static_assert(sizeof(StoredMarker) == 72 && std::has_unique_object_representations_v<StoredMarker>);

std::uint32_t MarkerChecksumOf(const StoredMarker& stored) {
  return Crc32c(std::as_bytes(std::span(&stored, 1)).subspan(sizeof(stored.checksum)));
}

std::string MarkerPath(const std::string& data_directory) {
  return data_part::kCluster.In(data_directory) + "/log-marker";
}

}  // namespace

const char* Describe(LogDoubt doubt) {
  switch (doubt) {
    case LogDoubt::kNewData:
      return "its data is new or was copied";
    case LogDoubt::kPowerLoss:
      return "its machine or disk restarted before the log was synced";
    case LogDoubt::kDamage:
      return "its files were damaged";
    case LogDoubt::kNone:
      break;
  }
  return "";
}

Result<LogMarker> ReadLogMarker(const std::string& data_directory) {
  const std::string path = MarkerPath(data_directory);
  LOCKSTEP_ASSIGN_OR_RETURN(const auto file, OpenFile(path, O_RDONLY));
  StoredMarker stored{};
  LOCKSTEP_ASSIGN_OR_RETURN(
      const auto got, ReadAt(file.get(), path, std::as_writable_bytes(std::span(&stored, 1)), 0));
  if (got != sizeof(stored) || stored.checksum != MarkerChecksumOf(stored) ||
      stored.version != kMarkerVersion) {
    return Error(StatusCode::kCorruption, path + " is damaged");
  }
  return LogMarker{.doubt = stored.doubt,
                   .is_synced = stored.is_synced != 0,
                   .has_log = stored.has_log != 0,
                   .term = stored.term,
                   .committed = stored.committed,
                   .mount = stored.mount};
}

Status WriteLogMarker(const std::string& data_directory, const LogMarker& marker, MarkerSync sync) {
  StoredMarker stored{.checksum = 0,
                      .version = kMarkerVersion,
                      .doubt = marker.doubt,
                      .is_synced = static_cast<std::uint8_t>(marker.is_synced),
                      .has_log = static_cast<std::uint8_t>(marker.has_log),
                      .term = marker.term,
                      .committed = marker.committed,
                      .mount = marker.mount};
  stored.checksum = MarkerChecksumOf(stored);
  const std::string path = MarkerPath(data_directory);
  LOCKSTEP_ASSIGN_OR_RETURN(const auto file, OpenFile(path, O_WRONLY | O_CREAT));
  Status status = WriteAt(file.get(), path, std::as_bytes(std::span(&stored, 1)), 0);
  return status.ok() && sync == MarkerSync::kYes ? SyncData(file.get(), path) : status;
}

}  // namespace lockstep
