#include "node/recovery/skip_gate.h"

#include <algorithm>
#include <functional>
#include <string_view>

#include "sequencer/aeron/recording/mount_id.h"
#include "sequencer/members/skip_vote.h"
#include "sequencer/skip/executed_mark.h"
#include "sequencer/skip/skipped_entries.h"

namespace lockstep {

void SkipGate::Vote(std::int64_t log_end, bool is_log_in_doubt) {
  // The sequencer has opened both files, and has reported any error.
  const auto skipped = SkippedEntries::Read(config_.data_directory).value_or(SkippedEntries());
  ExecutedMark mark;
  const bool has_mark = mark.Open(config_.data_directory).ok();
  const MountId mount = MountIdOf(config_.data_directory);
  mark.NoteMount(std::hash<std::string_view>()(mount.boot.data()) ^ mount.superblock, log_end);

  const std::scoped_lock lock(mutex_);
  for (const SkippedEntries::Entry& entry : skipped.entries()) {
    votes_.push_back({.position = entry.position, .halts = entry.halts, .answer = kVoteAgreed});
  }
  const std::int64_t position = std::max(config_.aeron.skip_entry, config_.aeron.halt_at_entry);
  if (position < 0 || skipped.Contains(position, SkippedEntries::kAnyTime)) {
    return;
  }
  const char* answer = kVoteUnexecuted;
  if (position <= mark.executed_to()) {
    answer = kVoteExecuted;
  } else if (position <= mark.begun_to() || is_log_in_doubt || !has_mark) {
    answer = kVoteUnsure;
  }
  votes_.push_back(
      {.position = position, .halts = position == config_.aeron.halt_at_entry, .answer = answer});
}

std::string SkipGate::Admit(std::vector<NodeStatus> nodes) {
  const std::scoped_lock lock(mutex_);
  if (votes_.empty() || votes_.back().answer == kVoteAgreed) {
    return {};
  }
  NodeStatus& own = nodes.emplace_back();
  own.member = config_.member;
  own.skips = votes_;
  std::vector<std::int32_t> members(config_.members.size());
  std::ranges::transform(config_.members, members.begin(), &ClusterMember::id);
  std::string why = WhyNotSkip(votes_.back(), nodes, members, config_.skip_without);
  if (why.empty()) {
    votes_.back().answer = kVoteAgreed;
  }
  return why;
}

std::vector<SkipVote> SkipGate::votes() const {
  const std::scoped_lock lock(mutex_);
  return votes_;
}

}  // namespace lockstep
