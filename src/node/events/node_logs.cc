#include "node/events/node_logs.h"

#include <cstdint>
#include <functional>
#include <string>
#include <utility>
#include <vector>

#include "node/standby/standby_log.h"
#include "sequencer/aeron/recording/log_base.h"
#include "sequencer/kept_snapshots.h"

namespace lockstep {
namespace {

RetainedLog RetainedStandbyLog(const std::string& directory,
                               std::function<RetainedLog::End()> end) {
  return {.directory = directory,
          .start = [directory] { return StandbyLogStart(directory); },
          .end = std::move(end),
          .open = [directory] { return FollowStandbyLog(directory); }};
}

}  // namespace

std::vector<RetainedLog> RetainedLogsOf(const ExchangeConfig& config,
                                        const StateMachineDriver& driver,
                                        const Sequencer& sequencer) {
  const std::string& data = config.data_directory;
  // What a node has applied is both committed and in its own files.
  const auto applied = [&driver, &sequencer] {
    const std::int64_t loaded = sequencer.applied_position();
    const StateMachineDriver::Applied last = driver.applied();
    // The driver has no position until an entry follows the snapshot.
    return last.position == 0 ? RetainedLog::End{.position = loaded}
                              : RetainedLog::End{.position = last.position, .digest = last.digest};
  };
  if (config.members.empty()) {
    return {RetainedJournal(data, applied)};
  }
  if (IsStandbyDirectory(data)) {
    return {RetainedStandbyLog(data, applied)};
  }
  std::vector<RetainedLog> logs = {RetainedRecording(data, applied)};
  const std::int64_t seed = ReadLogBase(data).value_or(0);
  if (const std::string earlier = KeptSnapshots::PredecessorIn(data, seed);
      IsStandbyDirectory(earlier)) {
    logs.push_back(
        RetainedStandbyLog(earlier, [seed] { return RetainedLog::End{.position = seed}; }));
    logs.back().is_finished = true;
  }
  return logs;
}

}  // namespace lockstep
