#include "node/recovery/rollback.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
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
#include "node/cluster/cluster_survey.h"
#include "sequencer/aeron/recording/log_base.h"
#include "sequencer/members/recovery_rule.h"

namespace lockstep {
namespace {

std::string AcceptedLossPath(const std::string& data_directory) {
  return data_part::kCluster.In(data_directory) + "/accepted-loss";
}

}  // namespace

bool IsRollback(const ExchangeConfig& config, const std::string& backup,
                const BackupManifest& manifest) {
  const std::int64_t base = ReadLogBase(backup).value_or(0);
  const auto has_the_log = [&](const MemberAddresses& member) {
    const auto status = QueryNode(member).status;
    return status && status->log_base == base && status->log_doubt.empty() &&
           LogOf(*status).value_or(LogState()).end.position >= manifest.position;
  };
  return manifest.position > base && std::ranges::none_of(MembersOf(config, false), has_the_log);
}

Result<SeedSummary> RollBackTo(const ExchangeConfig& config, const std::string& backup,
                               const BackupManifest& manifest, bool replace) {
  const std::string& data = config.data_directory;
  LOCKSTEP_ASSIGN_OR_RETURN(const auto incoming, PrepareIncoming(data, replace));
  const std::string copy = data_part::kRollback.In(data);
  std::error_code ignored;
  std::filesystem::remove_all(copy, ignored);
  const Status copied = CopyBackup(backup, manifest, copy);
  const auto seed = copied.ok() ? SeedForRollback(copy, manifest.position, config.engine, incoming)
                                : std::unexpected(copied);
  std::filesystem::remove_all(copy, ignored);
  if (!seed) {
    DropIncoming(data);
    return std::unexpected(seed.error());
  }
  LOCKSTEP_RETURN_IF_ERROR(seed->summary.is_guarded()
                               ? InstallBackup(data, seed->manifest)
                               : RestoreFromCopy(backup, manifest, data, replace));
  return seed->summary;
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
      number > std::to_underlying(Stage::kRejoining)) {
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
  if (loss.stage != AcceptedLoss::Stage::kGuarding) {
    return Status::Ok();
  }
  loss.stage = AcceptedLoss::Stage::kRejoining;
  LOCKSTEP_ASSIGN_OR_RETURN(const auto incoming, PrepareIncoming(data, true));
  LOCKSTEP_ASSIGN_OR_RETURN(auto seed,
                            SeedForRollback(data, loss.end.position, config.engine, incoming));
  if (!seed.summary.is_guarded()) {
    DropIncoming(data);
    return loss.Write(data);
  }
  LogGuards("cluster", seed.summary);
  LOCKSTEP_RETURN_IF_ERROR(MakeDirectories(data_part::kCluster.In(incoming)));
  LOCKSTEP_RETURN_IF_ERROR(ClusterIdentity(incoming).Set(ClusterIdentity(data).id()));
  LOCKSTEP_RETURN_IF_ERROR(loss.Write(incoming));
  LOCKSTEP_ASSIGN_OR_RETURN(seed.manifest.files, ListBackupFiles(incoming));
  return InstallBackup(data, seed.manifest);
}

}  // namespace lockstep
