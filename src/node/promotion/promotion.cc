#include "node/promotion/promotion.h"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <expected>
#include <filesystem>
#include <system_error>
#include <thread>
#include <utility>

#include "base/clock.h"
#include "base/logging.h"
#include "base/os/data_directory.h"
#include "base/os/data_owner.h"
#include "base/os/posix_file.h"
#include "base/os/text_file.h"
#include "base/state_machine.h"
#include "base/strings.h"
#include "base/time_units.h"
#include "node/config/exchange_config.h"
#include "node/promotion/fence.h"
#include "node/promotion/old_cluster.h"
#include "node/services/member_key.h"
#include "node/standby/standby_log.h"
#include "node/standby/standby_replay.h"
#include "protocol/text/json_writer.h"
#include "recovery/backup/backup_manifest.h"
#include "recovery/backup/restore.h"
#include "recovery/replay/seed_builder.h"
#include "sequencer/directory_lock.h"
#include "sequencer/kept_snapshots.h"

namespace lockstep {
namespace {

namespace fs = std::filesystem;

// An absolute path without links and without a slash at its end.
std::string PlainPath(const std::string& path) {
  std::error_code ignored;
  return fs::weakly_canonical(fs::absolute(path, ignored) / "x", ignored).parent_path().string();
}

// Links the standby's log and snapshots into the seed, for readers of events that are still behind it.
void KeepAsPredecessor(const std::string& standby, const std::string& to) {
  const auto options = fs::copy_options::recursive | fs::copy_options::create_hard_links;
  std::error_code error;
  fs::create_directories(StandbyLogDirectory(to), error);
  if (!error) {
    fs::copy(StandbyLogDirectory(standby), StandbyLogDirectory(to), options, error);
  }
  if (!error) {
    fs::copy(data_part::kSnapshots.In(standby), data_part::kSnapshots.In(to), options, error);
  }
  if (error) {
    LogWarning("promote", "the earlier events are not kept: {}", error.message());
  }
}

// Lifetime: created when the standby's directory has been locked.
class Promotion {
 public:
  Promotion(const ExchangeConfig& config, PromotionOptions options)
      : config_(config), data_(config.data_directory), options_(std::move(options)) {}

  Result<PromotionRecord> Run();

 private:
  Status PrepareSeedDirectory() const;
  Status ReplaceStandby();
  Result<std::int64_t> TakeOverLog(StateMachine& state);
  Result<Fence> Begin(const StandbyProgress& progress);
  Status UnlessForced(const Status& status) const;
  Status CheckPlanned(bool loses_nothing) const;
  Status AwaitLease() const;
  void WriteReport(const SeedSummary& summary);
  Status ExportSeed(const std::string& from, const BackupManifest& manifest) const;

  const ExchangeConfig& config_;
  const std::string& data_;
  const PromotionOptions options_;
  // The standby has granted no lease after this time.
  const std::chrono::steady_clock::time_point locked_at_ = std::chrono::steady_clock::now();
  PromotionRecord record_;
  std::size_t fenced_members_ = 0;
  bool is_complete_ = false;
};

Result<PromotionRecord> Promotion::Run() {
  const auto finished = FinishRestore(data_);
  const auto earlier = ReadPromotionRecord(data_);
  if (!finished || !earlier) {
    return std::unexpected(finished ? earlier.error() : finished.error());
  }
  record_ = earlier->value_or(PromotionRecord());
  // Once a seed may exist, another kind of promotion would create a second cluster.
  if (record_.position != 0 && record_.seed != options_.seed) {
    return Error(StatusCode::kInvalidArgument,
                 "this standby was promoted " +
                     (record_.seed.empty() ? "without --seed" : "with --seed " + record_.seed));
  }
  if (IsStandbyDirectory(data_)) {
    LOCKSTEP_RETURN_IF_ERROR(PrepareSeedDirectory());
    LOCKSTEP_RETURN_IF_ERROR(ReplaceStandby());
  } else if (record_.position == 0) {
    return Error(StatusCode::kInvalidArgument, data_ + " does not hold a standby's data");
  }
  record_.is_done = true;
  LOCKSTEP_RETURN_IF_ERROR(WritePromotionRecord(data_, record_));
  return record_;
}

Status Promotion::PrepareSeedDirectory() const {
  const std::string& seed = options_.seed;
  if (seed.empty()) {
    return Status::Ok();
  }
  if (IsAtOrBelow(seed, PlainPath(data_))) {
    return {StatusCode::kInvalidArgument, "--seed must be outside the data directory"};
  }
  std::error_code error;
  if (record_.position != 0) {
    fs::remove(fs::path(seed) / kBackupManifestName, error);  // of the interrupted attempt
    for (const data_part::Part part : data_part::kReplacedByRestore) {
      fs::remove_all(part.In(seed), error);
    }
  } else if (fs::exists(seed, error) && !fs::is_empty(seed, error)) {
    return {StatusCode::kInvalidArgument, seed + " exists and is not empty"};
  }
  return MakeDirectories(seed);
}

Status Promotion::ReplaceStandby() {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto incoming, PrepareIncoming(data_, true));
  SeedBuilder builder(config_.engine);
  LOCKSTEP_RETURN_IF_ERROR(builder.Open(data_part::kHistory.In(data_)));
  LOCKSTEP_ASSIGN_OR_RETURN(const std::int64_t position, TakeOverLog(builder.state()));
  LOCKSTEP_ASSIGN_OR_RETURN(
      const BuiltSeed seed,
      builder.Finish(position, is_complete_ ? TimelineCause::kNone : TimelineCause::kPromotion,
                     "the promoted standby at " + config_.standby->rest, incoming));
  LOCKSTEP_RETURN_IF_ERROR(AwaitLease());
  WriteReport(seed.summary);
  LOCKSTEP_RETURN_IF_ERROR(WritePromotionRecord(data_, record_));
  LOCKSTEP_RETURN_IF_ERROR(ExportSeed(incoming, seed.manifest));
  KeepAsPredecessor(data_, KeptSnapshots::PredecessorIn(incoming, position));
  return InstallBackup(data_, seed.manifest);
}

// The replay comes first, so that a broken standby never stops a working cluster.
Result<std::int64_t> Promotion::TakeOverLog(StateMachine& state) {
  const auto credentials = MemberCredentials(config_);
  const auto channel = FenceChannel::Open(config_);
  if (!credentials || !channel) {
    return std::unexpected(channel ? credentials.error() : channel.error());
  }
  LogInfo("promote", "replaying the standby's log");
  LOCKSTEP_ASSIGN_OR_RETURN(const auto replayed, ReplayStandby(data_, state));
  OldCluster old(config_, *channel, *credentials, state, replayed);
  const auto check_state = [&]() -> Status {
    if (old.progress().position == 0 || !state.Rules().is_known) {
      return {StatusCode::kUnavailable, "the standby's log is empty, or needs a newer program"};
    }
    return old.progress().mismatches == 0
               ? Status::Ok()
               : UnlessForced({StatusCode::kCorruption, "the digest differs from a member's"});
  };
  LOCKSTEP_RETURN_IF_ERROR(UnlessForced(old.CatchUp()));
  LOCKSTEP_RETURN_IF_ERROR(check_state());
  LOCKSTEP_RETURN_IF_ERROR(CheckPlanned(old.MajorityResponds()));
  LOCKSTEP_ASSIGN_OR_RETURN(const auto fence, Begin(old.progress()));
  LogInfo("promote", "fencing the old cluster");
  LOCKSTEP_RETURN_IF_ERROR(UnlessForced(old.FenceAndDrain(fence)));
  LOCKSTEP_RETURN_IF_ERROR(CheckPlanned(old.is_drained()));
  if (!old.is_drained() && !config_.offsite_store.empty()) {
    LogInfo("promote", "fencing the backup store, and fetching its log");
    LOCKSTEP_RETURN_IF_ERROR(
        UnlessForced(old.FenceAndDrainStore({.location = config_.offsite_store,
                                             .s3_settings = options_.s3_settings,
                                             .key_file = config_.backup_key,
                                             .is_patient = true})));
  }
  LOCKSTEP_RETURN_IF_ERROR(check_state());
  fenced_members_ = old.fenced_members();
  is_complete_ = old.is_drained();
  return old.progress().position;
}

Result<Fence> Promotion::Begin(const StandbyProgress& progress) {
  Fence fence{.cluster_id = fmt::format("{:016x}", progress.cluster_id),
              .position = progress.position,
              .standby = config_.standby->rest,
              .members = PeerAddressesOf(config_)};
  record_.seed = options_.seed;
  LOCKSTEP_RETURN_IF_ERROR(WritePromotionRecord(data_, record_));
  LOCKSTEP_RETURN_IF_ERROR(ReplaceTextFile(data_part::kPredecessorFence.In(data_), ToJson(fence)));
  return fence;
}

Status Promotion::UnlessForced(const Status& status) const {
  if (status.ok()) {
    return status;
  }
  if (options_.force) {
    LogWarning("promote", "going on, although {}", status.message());
    return Status::Ok();
  }
  return {status.code(), status.message() + ". Remove the cause and repeat, or add --force"};
}

Status Promotion::CheckPlanned(bool loses_nothing) const {
  if (loses_nothing || !options_.is_planned) {
    return Status::Ok();
  }
  return {StatusCode::kUnavailable,
          "no majority of the old cluster responds, so orders could be lost. Repeat this command "
          "when it does, or promote without --planned"};
}

Status Promotion::AwaitLease() const {
  if (fenced_members_ == config_.members.size()) {
    return Status::Ok();
  }
  const auto granted = ReadGrantedLease(data_);
  LOCKSTEP_RETURN_IF_ERROR(UnlessForced(granted ? Status::Ok() : granted.error()));
  const std::int64_t seconds = std::max(
      {granted.value_or(0), config_.standby_lease_seconds, kFenceCheckValidNs / kNsPerSecond});
  // NTP may slew one clock by a twelfth.
  const std::chrono::milliseconds wait(seconds * 1'100);
  LogInfo("promote", "waiting up to {:.1f} s for the members that are not fenced",
          std::chrono::duration<double>(wait).count());
  std::this_thread::sleep_until(locked_at_ + wait);
  return Status::Ok();
}

void Promotion::WriteReport(const SeedSummary& summary) {
  const std::size_t members = config_.members.size();
  record_.position = summary.position;
  record_.report = fmt::format(
      "fenced {} of {} old members{}\n{}{}", fenced_members_, members,
      fenced_members_ == members ? "" : "; the new cluster will keep trying", Describe(summary),
      is_complete_ ? "Nothing is missing.\n"
                   : "MISSING: all that the old cluster did after that time, including its orders "
                     "and trades with higher ids.\n");
  const bool needs_manual_repair = !is_complete_ && !summary.begins_timeline;
  if (summary.begins_timeline && config_.timelines.closes_markets.value_or(true)) {
    record_.report += "The markets accept only cancels until you reconcile.\n";
  }
  if (needs_manual_repair) {
    record_.report +=
        "The new cluster reuses those ids, so clients must look up their orders by client order "
        "id.\n";
  }
  if (needs_manual_repair && !config_.coordinator.service.empty()) {
    record_.report +=
        "Reconcile the transfers before you change the Coordinator's map: see "
        "docs/recover/standby.md.\n";
  }
  record_.report_json = JsonObject([&](JsonWriter& json) {
    json.Field("complete", is_complete_);
    json.Field("fencedMembers", fenced_members_);
    WriteSeedSummary(summary, json);
  });
}

Status Promotion::ExportSeed(const std::string& from, const BackupManifest& manifest) const {
  if (options_.seed.empty()) {
    return Status::Ok();
  }
  std::error_code error;
  fs::copy(from, options_.seed, fs::copy_options::recursive, error);
  return error ? Status(StatusCode::kIoError, options_.seed + ": " + error.message())
               : WriteBackupManifest(options_.seed, manifest);
}

}  // namespace

Result<PromotionRecord> Promote(const ExchangeConfig& config, PromotionOptions options) {
  const std::string& data = config.data_directory;
  if (!config.is_standby || data.empty()) {
    return Error(StatusCode::kInvalidArgument,
                 "these are not a standby's settings, with [exchange] data and [cluster] member = "
                 "\"standby\"");
  }
  options.seed = options.seed.empty() ? "" : PlainPath(options.seed);
  const auto lock = LockDataDirectory(data, SystemClock(), kNsPerSecond);
  if (!lock && lock.error().code() == StatusCode::kAlreadyExists) {
    // The promoted node may be running.
    if (const auto done = ReadPromotionRecord(data);
        done && *done && (*done)->is_done && (*done)->seed == options.seed) {
      return **done;
    }
    return Error(StatusCode::kAlreadyExists, lock.error().message() + ": stop the standby first");
  }
  if (!lock) {
    return std::unexpected(lock.error());
  }
  auto record = Promotion(config, std::move(options)).Run();
  DropIncoming(data);
  if (const Status owned = ChownTreeToOwner(data); record && !owned.ok()) {
    return std::unexpected(owned);
  }
  return record;
}

}  // namespace lockstep
