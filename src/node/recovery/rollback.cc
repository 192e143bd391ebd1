#include "node/recovery/rollback.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <filesystem>
#include <sstream>
#include <system_error>
#include <utility>

#include "backup/restore.h"
#include "base/os/data_directory.h"
#include "base/os/posix_file.h"
#include "base/os/text_file.h"
#include "log_replay/seed_builder.h"
#include "node/cluster/cluster_identity.h"
#include "sequencer/aeron/recording/log_base.h"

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

}  // namespace

Status RestoreMember(const std::string& backup, BackupManifest manifest,
                     const std::string& data_directory, bool replace) {
  // A seed has no log, and its builder has decided about the guards.
  if (manifest.position <= ReadLogBase(backup).value_or(0)) {
    return RestoreFromCopy(backup, manifest, data_directory, replace);
  }
  LOCKSTEP_ASSIGN_OR_RETURN(const auto incoming, PrepareIncoming(data_directory, replace));
  const AcceptedLoss loss{.stage = AcceptedLoss::Stage::kRestored,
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
      number > std::to_underlying(Stage::kGuardingBackup)) {
    return Error(StatusCode::kCorruption, path + " is damaged");
  }
  loss.stage = static_cast<Stage>(number);
  for (std::int32_t member = 0; numbers >> member;) {
    loss.given_up.push_back(member);
  }
  return loss;
}

Status AcceptedLoss::Write(const std::string& data_directory) const {
  return ReplaceTextFile(AcceptedLossPath(data_directory),
                         fmt::format("{} {} {} {}\n", std::to_underlying(stage), end.term,
                                     end.position, fmt::join(given_up, " ")));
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
  LOCKSTEP_ASSIGN_OR_RETURN(auto seed,
                            SeedForRollback(data, loss.end.position, config.engine, incoming));
  // A recovery always begins a new log. Otherwise a slower member could follow this one past the end.
  if (is_backup && !seed.summary.is_guarded()) {
    DropIncoming(data);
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
