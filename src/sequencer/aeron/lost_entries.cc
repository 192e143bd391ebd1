#include "sequencer/aeron/lost_entries.h"

#include <algorithm>
#include <array>

namespace lockstep {

bool IsMissedEntriesReport(std::string_view text) {
  // From ClusteredServiceAgent.joinActiveLog.
  return text.starts_with("service: ") && text.contains("Cluster log must be contiguous");
}

bool IsDamageReport(std::string_view text) {
  static constexpr std::array<std::string_view, 5> kReports = {
      "no usable snapshot reaches", "the snapshot's record ", "unknown recording id",
      "catalog file", "no matching term for snapshot"};
  return std::ranges::any_of(kReports,
                             [text](std::string_view report) { return text.contains(report); });
}

bool LostEntries::OnFailedElection(std::string_view text) {
  // From Election.verifyLogJoinPosition: the position at which the node must join the leader's log,
  // and the position up to which it has executed entries.
  const bool is_ahead = text.contains("joinPosition=") && text.contains(" less than logPosition=");
  // From ArchiveConductor.extendRecording: the same position, and the end of the recording.
  const bool has_gap = text.contains("cannot extend recording ") &&
                       text.contains("joinPosition=") && text.contains(" != rec.stopPosition=");
  if (!is_ahead && !has_gap) {
    return false;
  }
  if (text != last_) {
    last_ = text;
    times_ = 0;
  }
  return ++times_ >= kTimes;
}

}  // namespace lockstep
