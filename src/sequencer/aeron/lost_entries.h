// Detects that this process can no longer join the leader's log, because it has executed entries
// that are missing from that log or from its own recording. The process cannot undo them, and Aeron
// retries the join forever. A new process can follow: it starts from a snapshot and replicates the
// leader's log.
//
// Threads: the sequencer thread.
#pragma once

#include <string>
#include <string_view>

namespace lockstep {

class LostEntries {
 public:
  // A log that is being closed may cause the same message once or twice.
  static constexpr int kTimes = 5;

  // Handles Aeron's report of a failed election. Returns true once Aeron has reported such entries
  // kTimes in a row.
  [[nodiscard]] bool OnFailedElection(std::string_view text);
  // Call this when the node has become a follower or the leader.
  void OnElectionOver() { times_ = 0; }

 private:
  std::string last_;
  int times_ = 0;
};

// Whether the service reports that a log closed before it had read all entries. It then rejects the
// next log, and the consensus module waits for it forever.
[[nodiscard]] bool IsMissedEntriesReport(std::string_view text);

// Whether Aeron reports that its files contradict each other. A restart would not help.
[[nodiscard]] bool IsDamageReport(std::string_view text);

}  // namespace lockstep
