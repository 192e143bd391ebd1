#include "recovery/replay/replayer.h"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <system_error>

#include "base/os/data_directory.h"
#include "engine/snapshot/snapshot_header.h"
#include "sequencer/snapshot_file.h"

namespace lockstep {

Result<LogMoment> MomentOfSnapshot(const std::string& directory, std::int64_t position) {
  const SnapshotStore snapshots(data_part::kSnapshots.In(directory), {});
  LOCKSTEP_ASSIGN_OR_RETURN(auto reader, SnapshotFileReader::Open(snapshots.PathOf(position)));
  SnapshotHeader header{};
  LOCKSTEP_RETURN_IF_ERROR(ReadSnapshotHeader(reader, UINT32_MAX, header));
  return LogMoment{.position = position, .time_ns = header.now_ns};
}

Status Replayer::LoadSnapshot(const std::string& directory, std::int64_t position) {
  const SnapshotStore snapshots(data_part::kSnapshots.In(directory), {});
  const auto loaded = snapshots.LoadOne(position, state_);
  return loaded ? BeginAtSnapshot(directory, position) : loaded.error();
}

Result<SnapshotMetadata> Replayer::LoadNewestSnapshot(const std::string& directory,
                                                      const WarningHandler& warn) {
  const SnapshotStore snapshots(data_part::kSnapshots.In(directory), warn);
  if (std::error_code ignored; !std::filesystem::exists(snapshots.directory(), ignored)) {
    return SnapshotMetadata{};
  }
  auto loaded = snapshots.LoadNewest(state_);
  if (loaded && loaded->position != 0) {
    LOCKSTEP_RETURN_IF_ERROR(BeginAtSnapshot(directory, loaded->position));
  }
  return loaded;
}

Status Replayer::BeginAtSnapshot(const std::string& directory, std::int64_t position) {
  LOCKSTEP_ASSIGN_OR_RETURN(moment_, MomentOfSnapshot(directory, position));
  equal_digests_ = {.count = 1, .last_position = position};
  return Status::Ok();
}

Status Replayer::Replay(const LogSource& source, const LogMoment& until, const DigestJudge& judge) {
  Status verdict;
  const auto apply = [&](const LogMoment& at, std::span<const std::byte> entry) {
    state_.Apply(at.position, at.time_ns, entry);
    moment_ = {.position = at.position, .time_ns = std::max(at.time_ns, moment_.time_ns)};
    ++entries_;
    if (const auto recorded = source.DigestAfter(at.position); recorded && verdict.ok()) {
      verdict = CompareDigest(*recorded, judge);
    }
  };
  LOCKSTEP_ASSIGN_OR_RETURN(source_end_, source.Read(moment_.position, until, apply));
  // Unknown rules come first, because they also make the digests differ.
  if (const RulesInForce rules = state_.Rules(); !rules.is_known) {
    return {StatusCode::kUnimplemented,
            fmt::format("the log activates rules {}, which this program does not know: use a newer "
                        "program",
                        rules.number)};
  }
  return verdict;
}

Status Replayer::CompareDigest(std::uint64_t recorded, const DigestJudge& judge) {
  const std::uint64_t own = state_.Digest();
  if (own == recorded) {
    equal_digests_ = {.count = equal_digests_.count + 1, .last_position = moment_.position};
  } else if (!judge) {
    return {StatusCode::kCorruption,
            fmt::format("the digest DIFFERS at position {}: {:016x}, but the cluster had {:016x}",
                        moment_.position, own, recorded)};
  }
  if (judge) {
    judge(own, recorded);
  }
  return Status::Ok();
}

}  // namespace lockstep
