#include "node/recovery/journal_seed.h"

#include <fcntl.h>

#include <cstddef>
#include <cstdint>
#include <expected>
#include <filesystem>
#include <memory>
#include <system_error>
#include <utility>

#include "base/clock.h"
#include "base/os/data_directory.h"
#include "base/os/posix_file.h"
#include "base/threads/event_ring.h"
#include "history/history_recorder.h"
#include "node/cluster/initial_rules.h"
#include "protocol/rules.h"
#include "sequencer/aeron/recording/log_base.h"
#include "sequencer/journal/journal_options.h"
#include "sequencer/journal/journal_sequencer.h"
#include "sequencer/snapshot_file.h"
#include "sequencer/snapshot_store.h"
#include "sequencer/state_machine_driver.h"

namespace lockstep {
namespace {

constexpr std::size_t kRingBytes = std::size_t{64} << 20U;
constexpr std::int64_t kNoLimitNs = INT64_MAX / 2;

// The engine and history of an exchange without clients.
struct OfflineExchange {
  explicit OfflineExchange(const EngineLimits& limits) : engine(limits, events) {}

  SystemClock clock;
  EventRing events{kRingBytes, kNoLimitNs, [] {}};
  EventRing::Reader& reader = events.Attach();
  MatchingEngine engine;
  StateMachineDriver driver{engine, events, clock};
  std::unique_ptr<HistoryRecorder> history;
};

Result<std::int64_t> ReplayToEnd(const std::string& history_directory, const SeedReplay& replay,
                                 OfflineExchange& exchange) {
  HistoryOptions history_options;
  history_options.directory = history_directory;
  history_options.stop_limit_ns = kNoLimitNs;
  LOCKSTEP_ASSIGN_OR_RETURN(exchange.history,
                            HistoryRecorder::Open(history_options, exchange.reader));
  exchange.history->Start();
  auto position = replay(exchange.driver);
  if (!position) {
    return position;
  }
  exchange.history->Recovered(*position);
  exchange.history->Stop();
  if (Status problem = exchange.history->Problem(); !problem.ok()) {
    return std::unexpected(std::move(problem));
  }
  if (exchange.history->stored_position() != *position) {
    return Error(StatusCode::kCorruption, history_directory + ": history ends at position " +
                                              std::to_string(exchange.history->stored_position()) +
                                              ", the log at " + std::to_string(*position));
  }
  return position;
}

Status WriteState(const OfflineExchange& exchange, std::int64_t position,
                  const std::string& directory) {
  const std::string snapshots = data_part::kSnapshots.In(directory);
  LOCKSTEP_RETURN_IF_ERROR(MakeDirectories(snapshots));
  const std::string path = SnapshotStore(snapshots, {}).PathOf(position);
  LOCKSTEP_ASSIGN_OR_RETURN(const auto file, OpenFile(path, O_WRONLY | O_CREAT | O_EXCL));
  const auto writer = std::make_unique<SnapshotFileWriter>();
  writer->Begin(file.get(), position, exchange.clock.WallNs());
  if (!exchange.driver.WriteSnapshot(*writer) || !writer->Finish(exchange.driver.Digest())) {
    return IoError(path, "write", writer->error_number());
  }
  const auto verified = VerifySnapshotFile(path);
  return verified ? Status::Ok() : verified.error();
}

}  // namespace

Result<BackupManifest> SeedFromJournal(const std::string& data_directory,
                                       const EngineLimits& limits, const std::string& directory) {
  std::error_code ignored;
  if (!std::filesystem::exists(data_part::kJournal.In(data_directory), ignored)) {
    return Error(StatusCode::kNotFound, data_directory + ": there is no log of an exchange");
  }
  const SystemClock clock;
  JournalOptions options;
  options.directory = data_directory;
  options.clock = &clock;
  const auto log = std::make_unique<JournalSequencer>(std::move(options));
  const auto replay = [&log](StateMachine& state) {
    const Status recovered = log->Recover(state);
    return recovered.ok() ? Result<std::int64_t>(log->applied_position())
                          : std::unexpected(recovered);
  };
  return SeedFromReplay(data_part::kHistory.In(data_directory), limits, replay,
                        "the exchange in " + data_directory, directory);
}

Result<BackupManifest> SeedFromReplay(const std::string& history_directory,
                                      const EngineLimits& limits, const SeedReplay& replay,
                                      std::string origin, const std::string& directory) {
  const auto exchange = std::make_unique<OfflineExchange>(limits);
  LOCKSTEP_ASSIGN_OR_RETURN(const std::int64_t position,
                            ReplayToEnd(history_directory, replay, *exchange));
  Status status = WriteState(*exchange, position, directory);
  if (status.ok()) {
    status = exchange->history->CopyTo(data_part::kHistory.In(directory));
  }
  if (status.ok()) {
    status = WriteLogBase(directory, position);
  }
  if (status.ok()) {
    status = WriteFirstRules(directory, kNewestRules);
  }
  if (!status.ok()) {
    return std::unexpected(status);
  }
  LOCKSTEP_ASSIGN_OR_RETURN(auto files, ListBackupFiles(directory));
  return BackupManifest{.position = position,
                        .created_ns = exchange->clock.WallNs(),
                        .origin = std::move(origin),
                        .files = std::move(files)};
}

}  // namespace lockstep
