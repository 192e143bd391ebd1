#include "sequencer/kept_snapshots.h"

#include <algorithm>
#include <cstdint>
#include <filesystem>
#include <ranges>
#include <string>
#include <string_view>
#include <system_error>
#include <vector>

#include "base/logging.h"
#include "base/os/data_directory.h"
#include "base/os/posix_file.h"
#include "sequencer/snapshot_store.h"

namespace lockstep {
namespace {

constexpr std::string_view kPredecessorSuffix = ".predecessor";

}  // namespace

KeptSnapshots::KeptSnapshots(const std::string& data_directory, std::int64_t keep_bytes)
    : snapshots_(data_part::kSnapshots.In(data_directory)),
      kept_(DirectoryIn(data_directory)),
      keep_bytes_(keep_bytes) {}

std::string KeptSnapshots::DirectoryIn(const std::string& data_directory) {
  return data_part::kSnapshots.In(data_directory) + "/kept";
}

std::string KeptSnapshots::PredecessorIn(const std::string& data_directory,
                                         std::int64_t seed_position) {
  return DirectoryIn(data_directory) + "/" + PositionFileName(seed_position, kPredecessorSuffix);
}

std::int64_t KeptSnapshots::Update() const {
  const auto needed = LinkAndThin();
  if (!needed) {
    LogWarning("events", "no log is kept for readers: {}", needed.error().message());
  }
  return needed.value_or(INT64_MAX);
}

Result<std::int64_t> KeptSnapshots::LinkAndThin() const {
  const SnapshotStore store(snapshots_, {});
  const SnapshotStore links(kept_, {});
  const auto positions = store.Positions().value_or(std::vector<std::int64_t>());
  if (positions.empty()) {
    return keep_bytes_ == 0 ? INT64_MAX : 0;
  }
  // Newest first. Position 0 needs no snapshot.
  auto kept = links.Positions().value_or(std::vector<std::int64_t>());
  for (const std::int64_t position : positions | std::views::reverse) {
    if (keep_bytes_ != 0 && (kept.empty() || position - kept.front() >= keep_bytes_ / 4)) {
      LOCKSTEP_RETURN_IF_ERROR(MakeDirectories(kept_));
      std::error_code error;
      std::filesystem::create_hard_link(store.PathOf(position), links.PathOf(position), error);
      if (!error) {
        kept.insert(kept.begin(), position);
      } else if (error != std::errc::no_such_file_or_directory) {  // it was removed meanwhile
        return std::unexpected(IoError(links.PathOf(position), "link", error.value()));
      }
    }
  }
  std::int64_t needed = keep_bytes_ == 0 ? INT64_MAX : 0;
  std::int64_t oldest = positions.back();
  for (const std::int64_t position : kept) {
    if (needed != 0) {
      LOCKSTEP_RETURN_IF_ERROR(RemoveFile(links.PathOf(position)));
    } else {
      oldest = std::min(oldest, position);
      needed = position <= positions.front() - keep_bytes_ ? position : 0;
    }
  }
  RemovePredecessorBefore(oldest);
  return needed;
}

// Without the seed's snapshot, no reader could go on from the predecessor's log to this one.
void KeptSnapshots::RemovePredecessorBefore(std::int64_t position) const {
  std::error_code ignored;
  for (std::filesystem::directory_iterator entry(kept_, ignored), end; entry != end;
       entry.increment(ignored)) {
    const std::int64_t seed =
        ParsePositionFileName(entry->path().filename().string(), kPredecessorSuffix);
    if (seed >= 0 && seed < position) {
      std::filesystem::remove_all(entry->path(), ignored);
    }
  }
}

}  // namespace lockstep
