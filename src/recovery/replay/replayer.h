// Brings a state machine to a moment of a log: loads a snapshot, then applies the entries after it.
// Changes no file. After an error the state is undefined.
//
// Lifetime: the state machine must outlive the replayer.
// Threads: one per object.
#pragma once

#include <cstdint>
#include <functional>
#include <string>

#include "base/state_machine.h"
#include "base/status.h"
#include "recovery/replay/log_source.h"
#include "sequencer/snapshot_store.h"

namespace lockstep {

// Reads only the snapshot's header. Here and below, `directory` is a data directory or a backup.
[[nodiscard]] Result<LogMoment> MomentOfSnapshot(const std::string& directory,
                                                 std::int64_t position);

class Replayer {
 public:
  // Gets the state's and the cluster's digest at moment(), and decides what a difference means.
  using DigestJudge = std::function<void(std::uint64_t own, std::uint64_t recorded)>;

  // `state` is at `moment`.
  explicit Replayer(StateMachine& state, const LogMoment& moment = kStartOfLog)
      : state_(state), moment_(moment) {}

  // Both compare the loaded state's digest with the snapshot's: see SnapshotStore.
  [[nodiscard]] Status LoadSnapshot(const std::string& directory, std::int64_t position);
  // Returns position 0 if there is no valid snapshot.
  [[nodiscard]] Result<SnapshotMetadata> LoadNewestSnapshot(const std::string& directory,
                                                            const WarningHandler& warn);

  // Applies the entries after moment() that `until` includes. kUnimplemented: the log activates
  // unknown rules. kCorruption: the source is damaged, or a digest differs and there is no `judge`.
  [[nodiscard]] Status Replay(const LogSource& source, const LogMoment& until = {},
                              const DigestJudge& judge = {});

  // The last entry in the state. Its time never steps back.
  [[nodiscard]] const LogMoment& moment() const { return moment_; }
  [[nodiscard]] std::int64_t entries() const { return entries_; }
  // The result of the last LogSource::Read.
  [[nodiscard]] std::int64_t source_end() const { return source_end_; }

  // The digests that equalled the cluster's, including the snapshot's.
  struct EqualDigests {
    std::int64_t count = 0;
    std::int64_t last_position = 0;
  };
  [[nodiscard]] const EqualDigests& equal_digests() const { return equal_digests_; }

 private:
  [[nodiscard]] Status BeginAtSnapshot(const std::string& directory, std::int64_t position);
  [[nodiscard]] Status CompareDigest(std::uint64_t recorded, const DigestJudge& judge);

  StateMachine& state_;
  LogMoment moment_;
  std::int64_t entries_ = 0;
  std::int64_t source_end_ = 0;
  EqualDigests equal_digests_;
};

}  // namespace lockstep
