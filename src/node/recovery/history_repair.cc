#include "node/recovery/history_repair.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <system_error>
#include <vector>

#include "base/logging.h"
#include "base/os/data_directory.h"
#include "base/os/posix_file.h"
#include "base/status.h"
#include "history/store/store.h"
#include "node/config/exchange_config.h"
#include "sequencer/aeron/recording/log_base.h"
#include "sequencer/aeron/recording/log_guard.h"
#include "sequencer/journal/segment.h"
#include "sequencer/snapshot_file.h"
#include "sequencer/snapshot_store.h"

namespace lockstep {

Status SetHistoryAside(const std::string& data_directory) {
  const std::string from = data_part::kHistory.In(data_directory);
  std::string to = data_part::kOldHistory.In(data_directory);
  std::error_code error;
  for (int number = 2; std::filesystem::exists(to, error); ++number) {
    to = fmt::format("{}-{}", data_part::kOldHistory.In(data_directory), number);
  }
  Status moved = RenameFile(from, to);
  if (moved.ok()) {
    moved = SyncDirectory(data_directory);
  }
  if (moved.ok()) {
    LogWarning("history", "the earlier orders and trades are in {} and no longer shown", to);
  }
  return moved;
}

Status DiscardHistory(const std::string& data_directory) {
  LOCKSTEP_RETURN_IF_ERROR(SetHistoryAside(data_directory));
  // RocksDB lets a process lock a path only once, and this process may have the old history open.
  const std::string fresh = data_part::kNewHistory.In(data_directory);
  std::error_code ignored;
  std::filesystem::remove_all(fresh, ignored);
  if (const auto empty = HistoryStore::Open(fresh); !empty) {
    return empty.error();
  }
  const Status moved = RenameFile(fresh, data_part::kHistory.In(data_directory));
  return moved.ok() ? SyncDirectory(data_directory) : moved;
}

std::optional<std::int64_t> LogStartOf(const ExchangeConfig& config) {
  const std::string& data = config.data_directory;
  if (config.members.empty()) {
    const auto log = ListSegments(data_part::kJournal.In(data));
    return log && !log->empty() ? std::optional(log->front().base) : std::nullopt;
  }
  const auto log = FindLogRecording(data);
  const auto base = ReadLogBase(data);
  return log && base ? std::optional(*base + log->start) : std::nullopt;
}

bool MayDiscardHistory(const ExchangeConfig& config, const Status& reason) {
  return reason.code() == StatusCode::kCorruption &&
         ((config.members.size() > 1 && config.heals) || LogStartOf(config) == 0);
}

Status PrepareHistoryReplay(const ExchangeConfig& config, std::int64_t stored) {
  const SnapshotStore snapshots(data_part::kSnapshots.In(config.data_directory), nullptr);
  const auto positions = snapshots.Positions().value_or(std::vector<std::int64_t>());
  if (positions.empty() || positions.front() <= stored) {
    return Status::Ok();
  }
  const auto log_start = LogStartOf(config);
  const auto is_usable = [&](std::int64_t position) {
    return position <= stored && position >= log_start &&
           VerifySnapshotFile(snapshots.PathOf(position)).has_value();
  };
  if (!log_start || (*log_start != 0 && std::ranges::none_of(positions, is_usable))) {
    return Status::Ok();
  }
  LogInfo("history", "it ends at position {}, and the rest will be rebuilt from the log", stored);
  const SnapshotStore aside(data_part::kOldSnapshots.In(config.data_directory), nullptr);
  Status status = MakeDirectories(aside.directory());
  for (const std::int64_t position : positions) {
    if (status.ok() && position > stored) {
      status = RenameFile(snapshots.PathOf(position), aside.PathOf(position));
    }
  }
  return status;
}

}  // namespace lockstep
