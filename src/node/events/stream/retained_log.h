// The part of a cluster's committed log that a data directory still has, with the snapshots from
// which it can be replayed. The node goes on writing and trimming both.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "base/status.h"
#include "recovery/replay/log_source.h"

namespace lockstep {

struct RetainedLog {
  struct End {
    std::int64_t position = 0;
    std::optional<std::uint64_t> digest{};  // of the node's own state there
  };
  // A state from which a replay can begin.
  struct Base {
    std::string snapshots;      // the snapshot's directory; empty: the state before the first entry
    std::int64_t position = 0;  // where the log continues
    LogMoment last_entry = kStartOfLog;
  };

  std::string directory;
  // The log before this position is gone.
  std::function<Result<std::int64_t>()> start;
  // The last committed entry.
  std::function<End()> end;
  // Returns a source for reads in ascending order, none of them beyond `end`.
  std::function<std::unique_ptr<LogSource>()> open;
  // Whether another log continues this one.
  bool is_finished = false;

  // Newest first.
  [[nodiscard]] Result<std::vector<Base>> Bases() const;
};

// The logs of a standalone exchange and of a cluster member.
[[nodiscard]] RetainedLog RetainedJournal(const std::string& directory,
                                          std::function<RetainedLog::End()> end);
[[nodiscard]] RetainedLog RetainedRecording(const std::string& directory,
                                            const std::function<RetainedLog::End()>& end);

}  // namespace lockstep
