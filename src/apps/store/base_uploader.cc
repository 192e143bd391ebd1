#include "apps/store/base_uploader.h"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <cstdio>
#include <filesystem>
#include <functional>
#include <iterator>
#include <system_error>
#include <thread>
#include <tuple>
#include <utility>

#include "base/clock.h"
#include "base/logging.h"
#include "base/os/data_directory.h"
#include "base/os/posix_file.h"
#include "node/cluster/cluster_survey.h"
#include "recovery/backup/backup_client.h"
#include "recovery/backup/backup_manifest.h"
#include "recovery/backup/store/store_identity.h"
#include "recovery/backup/store/store_transfer.h"
#include "sequencer/snapshot_store.h"

namespace lockstep {

BaseUploader::BaseUploader(ObjectStore& store, BackedUpCluster cluster, BaseSchedule schedule,
                           const StoreCatalog& catalog, BackupState& state)
    : store_(store), cluster_(std::move(cluster)), schedule_(std::move(schedule)), state_(state) {
  const StoredBase newest = catalog.bases.empty() ? StoredBase() : catalog.bases.back();
  state_.base_snapshot = newest.snapshot;
  state_.base_due_ns =
      newest.IsEmptyState() ? SystemClock().WallNs() : newest.created_ns + schedule_.interval_ns;
}

Status BaseUploader::Step() {
  if (state_.rounds == 0) {
    return Status::Ok();
  }
  if (!state_.HasBaseForLog() || SystemClock().WallNs() >= state_.base_due_ns) {
    std::error_code ignored;
    std::filesystem::remove_all(schedule_.directory, ignored);
    const Status taken = TakeBase();
    std::filesystem::remove_all(schedule_.directory, ignored);
    is_removal_due_ = true;  // also after a failure: the store may be full
    LOCKSTEP_RETURN_IF_ERROR(RemoveExpired());
    LOCKSTEP_RETURN_IF_ERROR(taken);
  }
  return is_removal_due_ ? RemoveExpired() : Status::Ok();
}

// Prefers complete history, then a follower, then the newest snapshot.
Result<MemberAddresses> BaseUploader::ChooseSource() const {
  Result<MemberAddresses> best =
      Error(StatusCode::kUnavailable, "no serving member has a snapshot within the stored log");
  std::tuple<bool, bool, std::int64_t> best_rank;
  for (const MemberAddresses& member : cluster_.members) {
    const auto status = QueryNode(member).status;
    if (!status || status->phase != NodePhase::kServing || status->cluster_id != cluster_.id ||
        std::max(status->snapshot, status->log_base) < state_.log_start) {
      continue;
    }
    const std::tuple rank(status->history_fault.empty(), !status->takes_commands, status->snapshot);
    if (!best || rank > best_rank) {
      best = member;
      best_rank = rank;
    }
  }
  return best;
}

Status BaseUploader::TakeBase() {
  LOCKSTEP_RETURN_IF_ERROR(CheckStoreCluster(store_, cluster_.id));
  LOCKSTEP_ASSIGN_OR_RETURN(const auto source, ChooseSource());
  const std::string& directory = schedule_.directory;
  LOCKSTEP_RETURN_IF_ERROR(MakeDirectories(directory));
  BackupClient client(source.HttpAddress(), cluster_.credentials);
  LOCKSTEP_ASSIGN_OR_RETURN(auto manifest,
                            client.Fetch(directory, [](std::int64_t, std::int64_t) {}, "archive/"));
  // Only a round that starts after the copy shows that the copy is of the store's timeline.
  const std::int64_t proving_round = state_.rounds + 2;
  std::erase_if(manifest.files, [](const BackupFile& file) {
    return !file.name.starts_with("history/") && !file.name.starts_with("snapshots/");
  });
  StoredBase base{.position = manifest.position, .created_ns = manifest.created_ns};
  LOCKSTEP_RETURN_IF_ERROR(MakeDirectories(data_part::kSnapshots.In(directory)));
  LOCKSTEP_ASSIGN_OR_RETURN(const auto snapshots,
                            SnapshotStore(data_part::kSnapshots.In(directory), {}).Positions());
  base.snapshot = snapshots.empty() ? 0 : snapshots.front();
  LOCKSTEP_RETURN_IF_ERROR(UploadBaseParts(base, manifest, directory,
                                           std::bind_front(&BaseUploader::PutPatiently, this)));
  while (state_.rounds < proving_round || state_.log_end < base.position) {
    std::this_thread::sleep_for(std::chrono::milliseconds(50));
  }
  if (base.snapshot < state_.log_start) {
    return {StatusCode::kUnavailable, "the member's snapshot is older than the stored log"};
  }
  LOCKSTEP_RETURN_IF_ERROR(PutPatiently(base.ManifestKey(), ToJson(manifest)));
  state_.base_snapshot = base.snapshot;
  state_.base_due_ns = base.created_ns + schedule_.interval_ns;
  std::puts(fmt::format("base backup at position {}: {} files, {} bytes", base.position,
                        manifest.files.size(), manifest.TotalBytes())
                .c_str());
  std::fflush(stdout);
  return Status::Ok();
}

// An outage of the store must not discard hours of uploading.
Status BaseUploader::PutPatiently(const std::string& key, std::string_view bytes) {
  for (;;) {
    Status status = store_.Put(key, bytes);
    if (status.code() != StatusCode::kUnavailable) {
      return status;
    }
    ++state_.errors;
    LogWarning("backup", "base backup: {}", status.message());
  }
}

Status BaseUploader::RemoveExpired() {
  LOCKSTEP_RETURN_IF_ERROR(CheckStoreCluster(store_, cluster_.id));
  auto catalog = ReadStoreCatalog(store_);
  if (catalog && schedule_.keep_ns != 0) {
    // Counted from the end of the backup, so that nothing expires while the backup is stalled.
    for (const auto& key : catalog->ExpiredKeys(catalog->progress.time_ns - schedule_.keep_ns)) {
      LOCKSTEP_RETURN_IF_ERROR(store_.Remove(key));
    }
    if (!catalog->Gaps().empty()) {
      catalog = ReadStoreCatalog(store_);
    }
  }
  if (!catalog) {
    return catalog.error();
  }
  state_.gaps = std::ssize(catalog->Gaps());
  is_removal_due_ = false;
  return Status::Ok();
}

}  // namespace lockstep
