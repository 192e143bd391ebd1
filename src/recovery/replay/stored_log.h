// The log in a data directory or a backup: a standalone exchange's journal, or a node's recording.
// Takes no lock and writes nothing, so the log may grow meanwhile.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "base/status.h"
#include "recovery/replay/log_source.h"
#include "sequencer/skip/skipped_entries.h"

namespace lockstep {

class StoredLog final : public LogSource {
 public:
  // Leaves out the directory's skipped entries, and the one at `skipped` unless that is 0.
  // kNotFound: there is no log.
  [[nodiscard]] static Result<StoredLog> Open(const std::string& directory,
                                              std::int64_t skipped = 0);

  // Makes Read go up to this position in a recording, whatever its node knew to be committed.
  void SetCommitted(std::int64_t position) { committed_ = position; }

  // The log before this position is gone.
  [[nodiscard]] std::int64_t start() const { return start_; }
  [[nodiscard]] bool is_replicated() const { return !is_journal_; }

  [[nodiscard]] Result<std::int64_t> Read(std::int64_t from, const LogMoment& until,
                                          const Visitor& visit) const override;

 private:
  StoredLog() = default;
  [[nodiscard]] Result<std::int64_t> ReadJournal(std::int64_t from, const LogMoment& until,
                                                 const Visitor& visit) const;
  [[nodiscard]] Result<std::int64_t> ReadRecording(std::int64_t from, const LogMoment& until,
                                                   const Visitor& visit) const;
  [[nodiscard]] Result<std::int64_t> CommittedPosition() const;

  std::string directory_;
  bool is_journal_ = false;
  std::int64_t start_ = 0;
  SkippedEntries skipped_;
  std::optional<std::int64_t> committed_;
  std::int64_t base_ = 0;
  std::int64_t recording_ = -1;  // -1: a seed, which has only a snapshot
};

}  // namespace lockstep
