#include "node/recovery/rollback.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <filesystem>
#include <sstream>
#include <system_error>
#include <utility>

#include "base/clock.h"
#include "base/os/data_directory.h"
#include "base/os/posix_file.h"
#include "base/os/text_file.h"
#include "base/time_units.h"
#include "node/cluster/cluster_identity.h"
#include "node/recovery/start_marks.h"
#include "protocol/timeline/timeline.h"
#include "recovery/backup/restore.h"
#include "recovery/replay/loss_file.h"
#include "recovery/replay/seed_builder.h"
#include "sequencer/aeron/recording/log_base.h"
#include "sequencer/aeron/recording/log_marker.h"
#include "sequencer/aeron/recording/recorded_end.h"

namespace lockstep {
namespace {

std::string AcceptedLossPath(const std::string& data_directory) {
  return data_part::kCluster.In(data_directory) + "/accepted-loss";
}

// Installs the staged files together with the stage, so that no crash separates them.
Status InstallWith(const AcceptedLoss& loss, BackupManifest manifest,
                   const std::string& data_directory, OldData old_data) {
  const std::string incoming = data_part::kIncoming.In(data_directory);
  LOCKSTEP_RETURN_IF_ERROR(loss.Write(incoming));
  LOCKSTEP_ASSIGN_OR_RETURN(manifest.files, ListBackupFiles(incoming));
  return InstallBackup(data_directory, std::move(manifest), old_data);
}

// A seed that lacks nothing is a rollback all the same if a cluster has already continued it.
bool MayHaveRunFrom(const BackupManifest& seed, const std::string& mark,
                    const ExchangeConfig& config) {
  // A switch takes minutes. The other evidence may have been lost with the machine.
  constexpr std::int64_t kFreshSeedNs = 3'600 * kNsPerSecond;
  const std::string& data = config.data_directory;
  if (config.timelines.detects_copies && SystemClock().WallNs() - seed.created_ns > kFreshSeedNs) {
    return true;
  }
  if (ReadLogBase(data).value_or(0) >= seed.position) {
    return RecordedEnd(data).value_or(INT64_MAX) > seed.position ||
           AcceptedLoss::Read(data).value_or(AcceptedLoss()).stage != AcceptedLoss::Stage::kNone;
  }
  return ReadWholeTextFile(mark).has_value();
}

}  // namespace

Status RestoreMember(const std::string& backup, BackupManifest manifest,
                     const ExchangeConfig& config, bool replace) {
  using enum AcceptedLoss::Stage;
  const std::string& data_directory = config.data_directory;
  // A seed has no log, and its builder has decided about the guards.
  const bool is_seed = manifest.position <= ReadLogBase(backup).value_or(0);
  const std::string mark = fmt::format("{}/restored-by-{}", backup, config.member);
  LOCKSTEP_ASSIGN_OR_RETURN(const auto incoming, PrepareIncoming(data_directory, replace));
  if (is_seed && !MayHaveRunFrom(manifest, mark, config)) {
    LOCKSTEP_RETURN_IF_ERROR(RestoreFromCopy(backup, manifest, data_directory, replace));
    [[maybe_unused]] const Status ignored = ReplaceTextFile(mark, "");  // it may be read-only
    return Status::Ok();
  }
  const AcceptedLoss loss{.stage = is_seed ? kReusedSeed : kRestored,
                          .end = {.position = manifest.position}};
  Status status = CopyBackup(backup, manifest, incoming);
  if (status.ok()) {
    status = InstallWith(loss, std::move(manifest), data_directory, OldData::kRemove);
  }
  if (!status.ok()) {
    DropIncoming(data_directory);
  }
  return status;
}

Result<AcceptedLoss> AcceptedLoss::Read(const std::string& data_directory) {
  const std::string path = AcceptedLossPath(data_directory);
  AcceptedLoss loss;
  if (std::error_code error; !std::filesystem::exists(path, error) && !error) {
    return loss;
  }
  LOCKSTEP_ASSIGN_OR_RETURN(const auto text, ReadWholeTextFile(path));
  std::istringstream numbers(text);
  unsigned number = 0;
  if (!(numbers >> number >> loss.end.term >> loss.end.position) ||
      number > std::to_underlying(Stage::kJoining)) {
    return Error(StatusCode::kCorruption, path + " is damaged");
  }
  loss.stage = static_cast<Stage>(number);
  for (std::int32_t member = 0; numbers >> member;) {
    loss.given_up.push_back(member);
  }
  return loss;
}

Status AcceptedLoss::Write(const std::string& data_directory) const {
  LOCKSTEP_RETURN_IF_ERROR(MakeDirectories(data_part::kCluster.In(data_directory)));
  return ReplaceTextFile(AcceptedLossPath(data_directory),
                         fmt::format("{} {} {} {}\n", std::to_underlying(stage), end.term,
                                     end.position, fmt::join(given_up, " ")));
}

Status DoubtIfCopied(const ExchangeConfig& config) {
  const std::string& data = config.data_directory;
  if (!config.timelines.detects_copies) {
    return Status::Ok();
  }
  // Without a valid marker, the log is new or in doubt already.
  if (auto marker = ReadLogMarker(data); marker && IsCopiedDirectory(data)) {
    LOCKSTEP_ASSIGN_OR_RETURN(auto loss, AcceptedLoss::Read(data));
    if (loss.stage == AcceptedLoss::Stage::kNone) {
      loss.stage = AcceptedLoss::Stage::kCopiedBack;
      LOCKSTEP_RETURN_IF_ERROR(loss.Write(data));
    }
    marker->doubt = LogDoubt::kNewData;
    LOCKSTEP_RETURN_IF_ERROR(WriteLogMarker(data, *marker, MarkerSync::kYes));
  }
  return MarkAsOriginal(data);
}

Status GuardAcceptedLoss(const ExchangeConfig& config) {
  const std::string& data = config.data_directory;
  LOCKSTEP_ASSIGN_OR_RETURN(auto loss, AcceptedLoss::Read(data));
  const bool is_backup = loss.stage == AcceptedLoss::Stage::kGuardingBackup;
  if (!is_backup && loss.stage != AcceptedLoss::Stage::kGuarding) {
    return Status::Ok();
  }
  loss.stage = is_backup ? AcceptedLoss::Stage::kNone : AcceptedLoss::Stage::kRejoining;
  LOCKSTEP_ASSIGN_OR_RETURN(const auto incoming, PrepareIncoming(data, true));
  const TimelineCause cause = is_backup ? TimelineCause::kRestore : TimelineCause::kRecovery;
  LOCKSTEP_ASSIGN_OR_RETURN(
      auto seed, SeedForRollback(data, loss.end.position, cause, config.engine, incoming));
  // A recovery always begins a new log. Otherwise a slower member could follow this one past the end.
  if (is_backup && !seed.summary.is_guarded()) {
    DropIncoming(data);
    LOCKSTEP_RETURN_IF_ERROR(WriteLossNote(data, {.cause = cause, .position = loss.end.position}));
    return loss.Write(data);
  }
  LogGuards("cluster", seed.summary);
  LOCKSTEP_RETURN_IF_ERROR(MakeDirectories(data_part::kCluster.In(incoming)));
  if (const std::string id = ClusterIdentity(data).id(); !id.empty()) {
    LOCKSTEP_RETURN_IF_ERROR(ClusterIdentity(incoming).Set(id));
  }
  return InstallWith(loss, std::move(seed.manifest), data,
                     is_backup ? OldData::kRemove : OldData::kKeepAsEvidence);
}

}  // namespace lockstep
