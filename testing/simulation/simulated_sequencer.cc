#include "testing/simulation/simulated_sequencer.h"

#include <algorithm>
#include <cstring>
#include <iterator>
#include <memory>
#include <utility>

#include "base/assert.h"

namespace lockstep {
namespace {

// What Aeron adds to each message in its log.
constexpr std::size_t kFrameBytes = 32;

// A slow follower gets this many entries at a time.
constexpr std::size_t kEntriesPerMessage = 64;

std::int64_t BytesInLog(const SimulatedEntry& entry) {
  return static_cast<std::int64_t>((entry.bytes.size() + 2 * kFrameBytes - 1) / kFrameBytes *
                                   kFrameBytes);
}

class BytesWriter final : public SnapshotWriter {
 public:
  explicit BytesWriter(std::vector<std::byte>& bytes) : bytes_(bytes) {}
  [[nodiscard]] bool Write(std::span<const std::byte> bytes) override {
    bytes_.insert(bytes_.end(), bytes.begin(), bytes.end());
    return true;
  }

 private:
  std::vector<std::byte>& bytes_;
};

class BytesReader final : public SnapshotReader {
 public:
  explicit BytesReader(std::span<const std::byte> bytes) : rest_(bytes) {}
  [[nodiscard]] Status Read(std::span<std::byte> bytes) override {
    if (bytes.size() > rest_.size()) {
      return {StatusCode::kCorruption, "the snapshot ends too early"};
    }
    std::ranges::copy(rest_.first(bytes.size()), bytes.begin());
    rest_ = rest_.subspan(bytes.size());
    return Status::Ok();
  }

 private:
  std::span<const std::byte> rest_;
};

}  // namespace

SimulatedSequencer::SimulatedSequencer(SimulatedMember member, Leadership& leadership)
    : member_(std::move(member)),
      leadership_(leadership),
      random_(static_cast<std::uint32_t>(member_.seed)),
      peers_(static_cast<std::size_t>(member_.members)),
      // A leader from before this restart may still hold its lease.
      leader_heard_ns_(NowNs()) {
  SetElectionTime();
}

Status SimulatedSequencer::Recover(StateMachine& state) {
  if (disk().snapshots.empty()) {
    return Status::Ok();
  }
  const auto& [position, bytes] = *disk().snapshots.rbegin();
  BytesReader reader(bytes);
  Status loaded = state.LoadSnapshot(reader);
  const auto after = std::ranges::upper_bound(disk().log, position, {},
                                              [](const auto& entry) { return entry->position; });
  committed_ = applied_ = static_cast<std::size_t>(std::distance(disk().log.begin(), after));
  if (loaded.ok() && applied_position() != position) {
    return {StatusCode::kCorruption, "the log does not have the entry before the snapshot"};
  }
  return loaded;
}

void SimulatedSequencer::Receive(const MemberMessage& message) {
  if (!is_held()) {
    received_.push_back(message);
  }
}

LogState SimulatedSequencer::log_state() const {
  const std::size_t count = disk().log.size();
  return {.end = {.term = count == 0 ? -1 : disk().TermAfter(count),
                  .position = static_cast<std::int64_t>(count)},
          .newest_term = disk().term};
}

void SimulatedSequencer::SetVoteFloor(const LogState& floor) {
  floor_ = floor;
  // The member may have voted in the newest term.
  disk().term = std::max(disk().term, floor.newest_term);
  disk().voted_for = member_.member;
}

// ---- sequencer thread ----

void SimulatedSequencer::AddToLog(SimulatedEntry entry) {
  entry.term = disk().term;
  entry.timestamp_ns = member_.clock->WallNs();
  entry.position = appended_position() + BytesInLog(entry);
  disk().log.push_back(std::make_shared<const SimulatedEntry>(std::move(entry)));
}

std::expected<std::int64_t, AppendError> SimulatedSequencer::Append(
    std::span<const std::byte> entry) {
  if (leadership_.ingress_epoch() == Leadership::kNoIngressEpoch) {
    return std::unexpected(AppendError::kNotLeader);
  }
  AddToLog({.bytes = {entry.begin(), entry.end()}});
  return appended_position();
}

std::size_t SimulatedSequencer::Commit() {
  const std::size_t committed_before = committed_;
  FinishSnapshot();
  while (!received_.empty()) {
    const MemberMessage message = std::move(received_.front());
    received_.pop_front();
    Handle(message);
  }
  const std::int64_t now_ns = NowNs();
  if (role_ == Role::kLeader) {
    const bool is_followed = HasMajority(
        [&](const Peer& peer) { return now_ns - peer.heard_ns < member_.heartbeat_timeout_ns; });
    if (!is_followed) {
      Follow(disk().term, Leadership::kNoLeader);
    } else if (now_ns >= heartbeat_ns_ || disk().synced < disk().log.size()) {
      disk().synced = disk().log.size();
      CountStored();
      SendEntries();
    }
  } else if (now_ns >= election_ns_ && !HearsLeader()) {
    ReachesFloor(log_state().end) ? Canvass() : Follow(disk().term, Leadership::kNoLeader);
  }
  UpdateLeadership();
  return committed_ - committed_before;
}

std::int64_t SimulatedSequencer::MaxSleepNs() const {
  const std::int64_t next_ns =
      role_ == Role::kLeader
          ? heartbeat_ns_
          : std::max(election_ns_, leader_heard_ns_ + member_.heartbeat_timeout_ns);
  return std::max<std::int64_t>(std::min(next_ns, snapshot_done_ns_) - NowNs(), 0);
}

void SimulatedSequencer::UpdateLeadership() {
  const bool takes_commands = role_ == Role::kLeader && committed_ >= term_began_;
  const bool is_open = leadership_.ingress_epoch() != Leadership::kNoIngressEpoch;
  if (is_open && !takes_commands) {
    leadership_.Close();
  } else if (!is_open && takes_commands) {
    leadership_.Open(disk().term);
  }
  // Gateways announce a new leader to their clients, which send immediately. So this member is
  // announced only when it accepts commands.
  const bool is_early = leader_ == member_.member && !takes_commands;
  leadership_.SetLeader(is_early ? Leadership::kNoLeader : leader_, disk().term);
}

// ---- the log ----

template <class Condition>
bool SimulatedSequencer::HasMajority(Condition condition) const {
  std::int32_t count = 1;
  for (std::int32_t member = 0; member < member_.members; ++member) {
    if (member != member_.member && condition(peers_[static_cast<std::size_t>(member)])) {
      ++count;
    }
  }
  return 2 * count > member_.members;
}

void SimulatedSequencer::SendEntries() {
  heartbeat_ns_ = NowNs() + member_.heartbeat_interval_ns;
  const SimulatedLog& log = disk().log;
  for (std::int32_t member = 0; member < member_.members; ++member) {
    if (member == member_.member) {
      continue;
    }
    Peer& peer = peers_[static_cast<std::size_t>(member)];
    const std::size_t end = std::min(peer.sent + kEntriesPerMessage, log.size());
    member_.send(member, {.kind = MemberMessage::Kind::kEntries,
                          .from = member_.member,
                          .term = disk().term,
                          .count = peer.sent,
                          .last_term = disk().TermAfter(peer.sent),
                          .committed = committed_,
                          .entries = {log.begin() + static_cast<std::ptrdiff_t>(peer.sent),
                                      log.begin() + static_cast<std::ptrdiff_t>(end)}});
    peer.sent = end;
  }
}

void SimulatedSequencer::CountStored() {
  std::size_t committed = member_.waits_for_majority ? committed_ : disk().log.size();
  for (std::size_t count = disk().log.size(); count > committed_; --count) {
    // Entries of earlier terms are committed together with the first one of this term.
    if (disk().TermAfter(count) != disk().term) {
      break;
    }
    if (HasMajority([count](const Peer& peer) { return peer.stored >= count; })) {
      committed = count;
      break;
    }
  }
  committed_ = committed;
}

void SimulatedSequencer::Handle(const MemberMessage& message) {
  using Kind = MemberMessage::Kind;
  const bool is_election = message.kind == Kind::kCanvass;
  if (message.term > disk().term && !(is_election && HearsLeader())) {
    Follow(message.term, Leadership::kNoLeader);
  }
  switch (message.kind) {
    case Kind::kEntries:
      return OnEntries(message);
    case Kind::kStored:
      return OnStored(message);
    case Kind::kCanvass:
      return OnCanvass(message);
    case Kind::kVote:
      return OnVote(message);
  }
}

void SimulatedSequencer::OnEntries(const MemberMessage& message) {
  MemberMessage response = {
      .kind = MemberMessage::Kind::kStored, .from = member_.member, .term = disk().term};
  SimulatedLog& log = disk().log;
  if (message.term == disk().term) {
    LOCKSTEP_ASSERT(role_ != Role::kLeader);  // a term has one leader
    Follow(message.term, message.from);
    leader_heard_ns_ = NowNs();
    if (message.count > log.size() || disk().TermAfter(message.count) != message.last_term) {
      response.count = std::min(log.size(), message.count - 1);
    } else {
      std::size_t end = message.count;
      for (const auto& entry : message.entries) {
        if (end < log.size() && log[end]->term != entry->term) {
          if (end < committed_) {
            member_.on_lost_entry();
            return;
          }
          log.resize(end);
        }
        if (end == log.size()) {
          log.push_back(entry);
        }
        ++end;
      }
      disk().synced = log.size();
      committed_ = std::max(committed_, std::min(message.committed, end));
      if (end >= message.committed && disk().TermAfter(end) == disk().term &&
          ReachesFloor(log_state().end)) {
        disk().is_in_doubt = false;
      }
      response.is_granted = true;
      response.count = end;
    }
  }
  member_.send(message.from, response);
}

void SimulatedSequencer::OnStored(const MemberMessage& message) {
  if (role_ != Role::kLeader || message.term != disk().term) {
    return;
  }
  Peer& peer = peers_[static_cast<std::size_t>(message.from)];
  peer.heard_ns = NowNs();
  if (message.is_granted) {
    peer.stored = std::max(peer.stored, message.count);
    peer.sent = std::max(peer.sent, peer.stored);
    CountStored();
  } else {
    // The follower may have lost its disk.
    peer.stored = std::min(peer.stored, message.count);
    peer.sent = message.count;
  }
  if (!message.is_granted || peer.sent < disk().log.size()) {
    heartbeat_ns_ = NowNs();  // the follower lacks entries: send them now
  }
}

// ---- elections ----

bool SimulatedSequencer::HearsLeader() const {
  return role_ == Role::kLeader || NowNs() - leader_heard_ns_ < member_.heartbeat_timeout_ns;
}

void SimulatedSequencer::SetElectionTime() {
  const auto random = static_cast<std::int64_t>(random_());
  election_ns_ =
      NowNs() + member_.heartbeat_timeout_ns + random % (member_.heartbeat_timeout_ns / 2);
}

void SimulatedSequencer::Follow(std::int64_t term, std::int32_t leader) {
  if (term > disk().term) {
    disk().term = term;
    disk().voted_for = Leadership::kNoLeader;
  }
  role_ = leader == Leadership::kNoLeader ? Role::kCandidate : Role::kFollower;
  leader_ = leader;
  SetElectionTime();
}

void SimulatedSequencer::Canvass() {
  Follow(disk().term + 1, Leadership::kNoLeader);
  disk().voted_for = member_.member;
  for (std::int32_t member = 0; member < member_.members; ++member) {
    peers_[static_cast<std::size_t>(member)].votes = false;
    if (member != member_.member) {
      member_.send(member, {.kind = MemberMessage::Kind::kCanvass,
                            .from = member_.member,
                            .term = disk().term,
                            .count = disk().log.size(),
                            .last_term = disk().TermAfter(disk().log.size())});
    }
  }
  if (member_.members == 1) {
    Lead();
  }
}

void SimulatedSequencer::OnCanvass(const MemberMessage& message) {
  if (message.term != disk().term) {
    return;
  }
  const std::size_t count = disk().log.size();
  const bool has_all =
      std::pair(message.last_term, message.count) >= std::pair(disk().TermAfter(count), count);
  const bool is_free =
      disk().voted_for == Leadership::kNoLeader || disk().voted_for == message.from;
  const LastEntry end = {.term = message.count == 0 ? -1 : message.last_term,
                         .position = static_cast<std::int64_t>(message.count)};
  if (!has_all || !ReachesFloor(end) || !is_free || role_ == Role::kLeader) {
    return;
  }
  disk().voted_for = message.from;
  SetElectionTime();
  member_.send(message.from, {.kind = MemberMessage::Kind::kVote,
                              .from = member_.member,
                              .term = disk().term,
                              .is_granted = true});
}

void SimulatedSequencer::OnVote(const MemberMessage& message) {
  if (role_ != Role::kCandidate || message.term != disk().term ||
      disk().voted_for != member_.member) {
    return;
  }
  peers_[static_cast<std::size_t>(message.from)].votes = true;
  if (HasMajority([](const Peer& peer) { return peer.votes; })) {
    Lead();
  }
}

void SimulatedSequencer::Lead() {
  role_ = Role::kLeader;
  disk().is_in_doubt = false;
  leader_ = member_.member;
  for (Peer& peer : peers_) {
    peer = {.sent = disk().log.size(), .heard_ns = NowNs()};
  }
  AddToLog({.leader = member_.member});
  term_began_ = disk().log.size();
}

// ---- engine thread ----

std::size_t SimulatedSequencer::ApplyCommitted(StateMachine& state, std::size_t limit) {
  std::size_t count = 0;
  for (; applied_ < committed_ && count < limit; ++count) {
    const SimulatedEntry& entry = *disk().log[applied_];
    if (entry.leader == SimulatedEntry::kNoLeader) {
      state.Apply(entry.position, entry.timestamp_ns, entry.bytes);
    } else {
      state.OnLeadership(entry.term, entry.leader);
    }
    ++applied_;
  }
  return count;
}

Status SimulatedSequencer::TakeSnapshot(const StateMachine& state) {
  if (snapshot_done_ns_ != INT64_MAX) {
    return {StatusCode::kUnavailable, "another snapshot is being written"};
  }
  if (applied_position() == snapshot_position()) {
    return Status::Ok();
  }
  snapshot_.clear();
  BytesWriter writer(snapshot_);
  LOCKSTEP_ASSERT(state.WriteSnapshot(writer));
  snapshot_position_ = applied_position();
  snapshot_done_ns_ = NowNs() + member_.snapshot_ns;
  return Status::Ok();
}

void SimulatedSequencer::FinishSnapshot() {
  if (NowNs() >= snapshot_done_ns_) {
    disk().snapshots[snapshot_position_] = std::move(snapshot_);
    snapshot_done_ns_ = INT64_MAX;
  }
}

}  // namespace lockstep
