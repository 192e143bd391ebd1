// Whether this process can no longer join the leader's log, because it has executed entries that are
// not in that log, or not in its own recording. It cannot undo them, and Aeron tries to join for ever.
// A new process can follow: it starts from a snapshot and takes the leader's log.
//
// Threads: the sequencer's.
#pragma once

#include <string>
#include <string_view>

namespace lockstep {

class LostEntries {
 public:
  // A log that is being closed may cause the same message once or twice.
  static constexpr int kTimes = 5;

  // Takes what Aeron reports about a failed election. True: it has reported such entries kTimes in a
  // row.
  [[nodiscard]] bool OnFailedElection(std::string_view text);
  // This node follows a leader, or leads.
  void OnElectionOver() { times_ = 0; }

 private:
  std::string last_;
  int times_ = 0;
};

// Whether Aeron reports that its files contradict each other. A restart would not help.
[[nodiscard]] bool IsDamageReport(std::string_view text);

}  // namespace lockstep
