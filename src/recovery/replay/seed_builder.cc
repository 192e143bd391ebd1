#include "recovery/replay/seed_builder.h"

#include <fcntl.h>
#include <fmt/format.h>

#include <cstddef>
#include <cstdint>
#include <expected>
#include <filesystem>
#include <memory>
#include <string_view>
#include <system_error>
#include <utility>

#include "base/clock.h"
#include "base/logging.h"
#include "base/os/data_directory.h"
#include "base/os/posix_file.h"
#include "base/threads/event_ring.h"
#include "engine/matching_engine.h"
#include "history/history_recorder.h"
#include "recovery/replay/initial_rules.h"
#include "recovery/replay/loss_file.h"
#include "recovery/replay/lost_tail.h"
#include "recovery/replay/replayer.h"
#include "recovery/replay/stored_log.h"
#include "sequencer/aeron/recording/log_base.h"
#include "sequencer/journal/journal_options.h"
#include "sequencer/journal/journal_sequencer.h"
#include "sequencer/skip/skipped_entries.h"
#include "sequencer/snapshot_file.h"
#include "sequencer/snapshot_store.h"
#include "sequencer/state_machine_driver.h"

namespace lockstep {
namespace {

constexpr std::size_t kRingBytes = std::size_t{64} << 20U;
constexpr std::int64_t kNoLimitNs = INT64_MAX / 2;

}  // namespace

// The engine and history of an exchange without clients.
struct SeedBuilder::OfflineExchange {
  explicit OfflineExchange(const EngineLimits& limits) : engine(limits, events) {}

  SystemClock clock;
  EventRing events{kRingBytes, kNoLimitNs, [] {}};
  EventRing::Reader& reader = events.Attach();
  MatchingEngine engine;
  StateMachineDriver driver{engine, events, clock};
  std::unique_ptr<HistoryRecorder> history;
};

SeedBuilder::SeedBuilder(const EngineLimits& limits)
    : limits_(limits), exchange_(std::make_unique<OfflineExchange>(limits)) {}

SeedBuilder::~SeedBuilder() = default;

StateMachine& SeedBuilder::state() { return exchange_->driver; }
MatchingEngine& SeedBuilder::engine() { return exchange_->engine; }

Status SeedBuilder::Open(const std::string& history_directory) {
  HistoryOptions options;
  options.directory = history_directory;
  options.stop_limit_ns = kNoLimitNs;
  LOCKSTEP_ASSIGN_OR_RETURN(exchange_->history, HistoryRecorder::Open(options, exchange_->reader));
  exchange_->history->Start();
  return Status::Ok();
}

Result<BuiltSeed> SeedBuilder::Finish(std::int64_t position, TimelineCause loss, std::string origin,
                                      const std::string& directory) {
  LOCKSTEP_RETURN_IF_ERROR(WriteHistory(position, directory));
  LOCKSTEP_RETURN_IF_ERROR(WriteState(position, directory));
  LOCKSTEP_RETURN_IF_ERROR(WriteLogBase(directory, position));
  LOCKSTEP_RETURN_IF_ERROR(WriteFirstRules(directory, first_rules_));
  const LogTail tail = loss == TimelineCause::kNone ? LogTail::kComplete : LogTail::kMayBeLost;
  const bool begins_timeline =
      tail == LogTail::kMayBeLost && exchange_->driver.rules() >= kRulesOfTimelines;
  if (begins_timeline) {
    LOCKSTEP_RETURN_IF_ERROR(WriteLossNote(directory, {.cause = loss, .position = position}));
  }
  exchange_.reset();  // the next step needs as much memory again
  LOCKSTEP_ASSIGN_OR_RETURN(auto summary, EndLogAtSnapshot(directory, position, tail, limits_));
  summary.begins_timeline = begins_timeline;
  LOCKSTEP_ASSIGN_OR_RETURN(auto files, ListBackupFiles(directory));
  return BuiltSeed{.manifest = {.position = position,
                                .created_ns = SystemClock().WallNs(),
                                .origin = std::move(origin),
                                .files = std::move(files)},
                   .summary = std::move(summary)};
}

Status SeedBuilder::WriteHistory(std::int64_t position, const std::string& directory) const {
  HistoryRecorder& history = *exchange_->history;
  history.Recovered(position);
  history.Stop();
  LOCKSTEP_RETURN_IF_ERROR(history.Problem());
  if (history.stored_position() != position) {
    return {StatusCode::kCorruption, fmt::format("history ends at position {}, the log at {}",
                                                 history.stored_position(), position)};
  }
  return history.CopyTo(data_part::kHistory.In(directory));
}

Status SeedBuilder::WriteState(std::int64_t position, const std::string& directory) const {
  const std::string snapshots = data_part::kSnapshots.In(directory);
  LOCKSTEP_RETURN_IF_ERROR(MakeDirectories(snapshots));
  const std::string path = SnapshotStore(snapshots, {}).PathOf(position);
  LOCKSTEP_ASSIGN_OR_RETURN(const auto file, OpenFile(path, O_WRONLY | O_CREAT | O_EXCL));
  const auto writer = std::make_unique<SnapshotFileWriter>();
  writer->Begin(file.get(), position, exchange_->clock.WallNs());
  if (!exchange_->driver.WriteSnapshot(*writer) || !writer->Finish(exchange_->driver.Digest())) {
    return IoError(path, "write", writer->error_number());
  }
  const auto verified = VerifySnapshotFile(path);
  return verified ? Status::Ok() : verified.error();
}

Result<BackupManifest> SeedFromJournal(const std::string& data_directory,
                                       const EngineLimits& limits, const std::string& directory,
                                       const std::function<Status(MatchingEngine&)>& add_records) {
  std::error_code ignored;
  if (!std::filesystem::exists(data_part::kJournal.In(data_directory), ignored)) {
    return Error(StatusCode::kNotFound, data_directory + ": there is no log of an exchange");
  }
  const SystemClock clock;
  JournalOptions options;
  options.directory = data_directory;
  options.clock = &clock;
  const auto log = std::make_unique<JournalSequencer>(std::move(options));
  SeedBuilder builder(limits);
  LOCKSTEP_RETURN_IF_ERROR(builder.Open(data_part::kHistory.In(data_directory)));
  LOCKSTEP_RETURN_IF_ERROR(log->Recover(builder.state()));
  LOCKSTEP_RETURN_IF_ERROR(add_records ? add_records(builder.engine()) : Status::Ok());
  LOCKSTEP_ASSIGN_OR_RETURN(auto seed,
                            builder.Finish(log->applied_position(), TimelineCause::kNone,
                                           "the exchange in " + data_directory, directory));
  return std::move(seed.manifest);
}

Result<BuiltSeed> SeedForRollback(const std::string& source, std::int64_t position,
                                  TimelineCause cause, const EngineLimits& limits,
                                  const std::string& directory) {
  LOCKSTEP_ASSIGN_OR_RETURN(auto log, StoredLog::Open(source));
  log.SetCommitted(position);
  SeedBuilder builder(limits);
  builder.SetFirstRules(ReadFirstRules(source));
  LOCKSTEP_RETURN_IF_ERROR(builder.Open(data_part::kHistory.In(source)));
  Replayer replayer(builder.state());
  const auto warn = [](std::string_view text) { LogWarning("cluster", "{}", text); };
  const auto snapshot = replayer.LoadNewestSnapshot(source, warn);
  LOCKSTEP_RETURN_IF_ERROR(snapshot ? replayer.Replay(log, {.position = position})
                                    : snapshot.error());
  // The settings may still name one of these entries.
  LOCKSTEP_ASSIGN_OR_RETURN(const auto skipped, SkippedEntries::Read(source));
  LOCKSTEP_RETURN_IF_ERROR(skipped.Write(directory));
  return builder.Finish(position, cause, "the log in " + source, directory);
}

}  // namespace lockstep
