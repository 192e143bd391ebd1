#include "node/recovery/skip_setting.h"

#include <fmt/format.h>

#include <algorithm>
#include <fstream>
#include <string>
#include <vector>

#include "auth/audit/audit_file.h"
#include "base/os/data_directory.h"
#include "sequencer/skip/skipped_entries.h"
#include "sequencer/snapshot_store.h"

namespace lockstep {
namespace {

// Earlier releases obeyed the setting unchecked, and recorded that only in the audit log.
bool WasSkippedUnchecked(const std::string& directory, std::int64_t position) {
  const std::string note = fmt::format(R"("act":"SKIP_ENTRY","position":{},)", position);
  std::ifstream lines(AuditFilesOf(data_part::kAuditLog.In(directory)).front());
  for (std::string line; std::getline(lines, line);) {
    if (line.contains(note)) {
      return true;
    }
  }
  return false;
}

std::int64_t NewestSnapshotIn(const std::string& directory) {
  const SnapshotStore snapshots(data_part::kSnapshots.In(directory), nullptr);
  const auto positions = snapshots.Positions().value_or(std::vector<std::int64_t>());
  return positions.empty() ? 0 : positions.front();
}

}  // namespace

Status AdmitSkipSetting(const ExchangeConfig& config, std::int64_t history_position,
                        AuditLog& audit) {
  const bool is_node = !config.members.empty();
  if (is_node && std::max(config.journal.skip_entry, config.journal.halt_at_entry) >= 0) {
    return {StatusCode::kInvalidArgument,
            fmt::format("journal.{0} is for a standalone exchange: a node has cluster.{0}",
                        config.journal.skip_entry >= 0 ? "skip_entry" : "halt_at_entry")};
  }
  const std::int64_t halt_at = is_node ? config.aeron.halt_at_entry : config.journal.halt_at_entry;
  const std::int64_t position =
      std::max(halt_at, is_node ? config.aeron.skip_entry : config.journal.skip_entry);
  const bool halts = position == halt_at;
  // A standby receives only the entries that the cluster has executed.
  if (position < 0 || config.is_standby) {
    return Status::Ok();
  }
  const std::string& directory = config.data_directory;
  LOCKSTEP_ASSIGN_OR_RETURN(auto skipped, SkippedEntries::Read(directory));
  if (!skipped.Contains(position, SkippedEntries::kAnyTime)) {
    if (is_node && WasSkippedUnchecked(directory, position)) {
      skipped.Add(position, SkippedEntries::kAnyTime);
      LOCKSTEP_RETURN_IF_ERROR(skipped.Write(directory));
    } else if (const std::int64_t executed =
                   std::max(history_position, NewestSnapshotIn(directory));
               position <= executed) {
      return {StatusCode::kInvalidArgument,
              fmt::format("{} = {} is refused: the log has been executed up to position "
                          "{}, and clients may have seen the results",
                          halts ? "halt_at_entry" : "skip_entry", position, executed)};
    }
  }
  audit.Append(AuditLog::Kind::kNote,
               fmt::format(R"("kind":"SETTING","act":"SKIP_ENTRY","checked":true,"position":{}{})",
                           position, halts ? R"(,"halts":true)" : ""),
               nullptr);
  return Status::Ok();
}

}  // namespace lockstep
