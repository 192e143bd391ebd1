#include "apps/store/log_uploader.h"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <expected>
#include <thread>
#include <utility>
#include <vector>

#include "base/digest_trail.h"
#include "base/logging.h"
#include "node/cluster/cluster_survey.h"
#include "recovery/backup/store/store_identity.h"
#include "recovery/backup/store/store_transfer.h"

namespace lockstep {
namespace {

std::vector<std::string> HttpAddressesOf(const BackedUpCluster& cluster) {
  std::vector<std::string> addresses(cluster.members.size());
  std::ranges::transform(cluster.members, addresses.begin(), &MemberAddresses::HttpAddress);
  return addresses;
}

}  // namespace

LogUploader::LogUploader(ObjectStore& store, BackedUpCluster cluster, const std::string& reader,
                         BackupState& state)
    : store_(store),
      cluster_(std::move(cluster)),
      state_(state),
      follower_(HttpAddressesOf(cluster_), cluster_.credentials, reader),
      checker_(HttpAddressesOf(cluster_), cluster_.credentials, reader + "-check") {}

Status LogUploader::TrackEntries(const LogChunk& chunk, LastEntry& last, std::int64_t& time_ns) {
  return chunk.Visit([&](const LogEntry& entry) {
    last = {.after = std::max(last.position, chunk.header().from),
            .position = entry.position,
            .time_ns = entry.time_ns,
            .hash = HashOfEntry(entry.position, entry.time_ns, entry.bytes)};
    time_ns = std::max(time_ns, entry.time_ns);
  });
}

Status LogUploader::CheckAccess() {
  const auto chunk = checker_.Read(0);
  return chunk || chunk.error().code() == StatusCode::kNotFound ? Status::Ok() : chunk.error();
}

Status LogUploader::Resume(StoreCatalog catalog) {
  // Continue after the last readable entry, which replaces a damaged tail.
  while (last_.position == 0 && !catalog.segments.empty()) {
    const auto newest = std::ranges::max_element(catalog.segments, {}, &StoredSegment::to);
    const auto chunks = ReadStoredSegment(store_, *newest, cluster_.id);
    if (chunks) {
      for (const LogChunk& chunk : *chunks) {
        LOCKSTEP_RETURN_IF_ERROR(TrackEntries(chunk, last_, newest->time_ns));
      }
    } else if (chunks.error().code() == StatusCode::kCorruption) {
      LogWarning("backup", "{}", chunks.error().message());
    } else {
      return chunks.error();
    }
    if (last_.position == 0) {
      catalog.segments.erase(newest);
    }
  }
  for (const StoredSegment& segment : catalog.segments) {
    if (state_.log_end == 0 || segment.from > state_.log_end) {
      state_.log_start = segment.from;
    }
    state_.log_end = std::max(state_.log_end.load(), segment.to);
  }
  return Status::Ok();
}

Result<NodeStatus> LogUploader::FindLeader() {
  for (MemberAddresses& member : cluster_.members) {
    SurveyedNode seen = QueryNode(member);
    if (seen.status && seen.status->takes_commands && !seen.status->cluster_id.empty()) {
      std::swap(member, cluster_.members.front());
      return std::move(*seen.status);
    }
  }
  return Error(StatusCode::kUnavailable, "no leader responds");
}

// The leader has more log, but the member that serves it may be a little behind.
Result<LogChunk> LogUploader::ReadNext(LogFollower& follower, std::int64_t from) const {
  constexpr int kReadAttempts = 100;
  for (int attempt = 0; attempt < kReadAttempts; ++attempt) {
    auto chunk = follower.Read(from);
    if (chunk && !IsChunkOfCluster(*chunk, cluster_.id)) {
      return Error(StatusCode::kUnavailable, follower.source() + " belongs to another cluster");
    }
    if (!chunk || chunk->header().to > from) {
      return chunk;
    }
    std::this_thread::sleep_for(std::chrono::milliseconds(20));
  }
  return Error(StatusCode::kUnavailable,
               fmt::format("no member supplies the log after position {}", from));
}

// A cluster whose disks were all rolled back keeps its id, but writes other entries.
Status LogUploader::CheckTimeline() {
  bool is_found = last_.position == 0;
  for (std::int64_t from = last_.after; from < last_.position;) {
    const auto chunk = ReadNext(checker_, from);
    if (!chunk) {
      return chunk.error().code() == StatusCode::kNotFound ? Status::Ok() : chunk.error();
    }
    LOCKSTEP_RETURN_IF_ERROR(chunk->Visit([&](const LogEntry& entry) {
      is_found = is_found || HashOfEntry(entry.position, entry.time_ns, entry.bytes) == last_.hash;
    }));
    from = chunk->header().to;
  }
  if (!is_found) {
    return {StatusCode::kInvalidArgument,
            fmt::format("the cluster's log differs from the store's at position {}; a cluster that "
                        "was rolled back needs a new store",
                        last_.position)};
  }
  return Status::Ok();
}

Status LogUploader::UploadSegment(std::int64_t from, std::int64_t wanted) {
  StoredSegment segment{.from = from, .to = from};
  LastEntry last = last_;
  std::string bytes;
  while (segment.to < wanted && bytes.size() < kStorePartBytes) {
    LOCKSTEP_ASSIGN_OR_RETURN(const auto chunk, ReadNext(follower_, segment.to));
    LOCKSTEP_RETURN_IF_ERROR(TrackEntries(chunk, last, segment.time_ns));
    bytes += chunk.bytes();
    segment.to = chunk.header().to;
  }
  if (bytes.empty()) {
    return Status::Ok();
  }
  if (const Status stored = store_.Put(segment.Key(), bytes); !stored.ok()) {
    return {StatusCode::kUnavailable, stored.message()};  // kNotFound would mean a purged log
  }
  if (state_.log_end == 0) {
    state_.log_start = from;
  } else if (from != state_.log_end) {
    state_.log_start = from;
    LogError("backup", "{}: the cluster has purged it", StoreGap{state_.log_end, from}.Text());
  }
  state_.log_end = segment.to;
  last_ = last;
  return Status::Ok();
}

Result<bool> LogUploader::Round() {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto leader, FindLeader());
  // Also notices a store that was emptied or unmounted.
  LOCKSTEP_RETURN_IF_ERROR(CheckStoreCluster(store_, leader.cluster_id));
  if (leader.applied < state_.log_end) {
    return Error(
        StatusCode::kUnavailable,
        "the leader is behind the store; a cluster that was rolled back needs a new store");
  }
  LOCKSTEP_RETURN_IF_ERROR(CheckTimeline());
  Status status = UploadSegment(std::max(state_.log_end.load(), leader.log_base), leader.applied);
  for (const std::int64_t snapshot : {leader.older_snapshot, leader.snapshot}) {
    if (status.code() == StatusCode::kNotFound && snapshot > state_.log_end) {
      status = UploadSegment(snapshot, leader.applied);
    }
  }
  LOCKSTEP_RETURN_IF_ERROR(status);
  ++state_.rounds;
  const bool has_caught_up = state_.log_end >= leader.applied;
  if (has_caught_up && state_.HasBaseForLog()) {
    state_.restorable_ns = leader.wall_ns;
    unsaved_ = {.position = state_.log_end, .time_ns = leader.wall_ns};
  }
  return has_caught_up;
}

Status LogUploader::ConfirmTo(StoreReporter& reporter) {
  if (!reporter.is_named() || !state_.HasBaseForLog()) {
    return Status::Ok();
  }
  LOCKSTEP_ASSIGN_OR_RETURN(const bool is_fenced, IsStoreFenced(store_));
  if (is_fenced) {
    return {StatusCode::kUnavailable, "the standby was promoted, so the store confirms no payment"};
  }
  reporter.Confirm(last_.position, last_.time_ns);
  return Status::Ok();
}

Status LogUploader::SaveProgress() {
  return unsaved_ ? WriteStoreProgress(store_, *std::exchange(unsaved_, std::nullopt))
                  : Status::Ok();
}

}  // namespace lockstep
