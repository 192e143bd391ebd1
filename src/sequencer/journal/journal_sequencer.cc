#include "sequencer/journal/journal_sequencer.h"

#include <fcntl.h>

#include <algorithm>
#include <set>
#include <utility>
#include <vector>

#include "base/assert.h"
#include "base/logging.h"
#include "base/os/data_directory.h"
#include "protocol/entry.h"
#include "sequencer/directory_lock.h"
#include "sequencer/journal/log_reader.h"
#include "sequencer/journal/rules_activation.h"
#include "sequencer/journal/segment.h"
#include "sequencer/kept_snapshots.h"

namespace lockstep {
namespace {

JournalOptions WithDefaults(JournalOptions options) {
  LOCKSTEP_ASSERT(options.clock != nullptr && options.segment_bytes >= kMinSegmentBytes &&
                  options.segment_bytes % 4096 == 0 && options.ring_bytes >= kMinRingBytes);
  if (!options.warn) {
    options.warn = [](std::string_view warning) { LogWarning("journal", "{}", warning); };
  }
  return options;
}

Result<Segment> SegmentAt(const std::string& directory, std::int64_t position) {
  LOCKSTEP_ASSIGN_OR_RETURN(auto segments, ListSegments(directory));
  const auto found = std::ranges::find_if(
      segments, [position](const Segment& one) { return one.End() > position; });
  if (found == segments.end()) {
    return Error(StatusCode::kCorruption,
                 directory + ": no segment has position " + std::to_string(position));
  }
  return std::move(*found);
}

// An earlier release leaves the record of a crash in place when it executes the entry. Its own
// entries show that it has served since.
Status CheckNoLaterRun(const FatalEntry& fatal, const std::vector<Segment>& segments,
                       std::int64_t from) {
  const std::int64_t skip = fatal.NewSkip();
  if (skip == FatalEntry::kNone) {
    return Status::Ok();
  }
  std::set<std::uint64_t> runs;
  const auto end = ReadLog(segments, from, [&](const FrameView& frame) {
    if (const EntryReader reader(frame.payload);
        frame.header.kind == FrameKind::kEntry && frame.EndPosition() >= skip && reader.IsEntry()) {
      runs.insert(reader.Header().bootId());
    }
  });
  if (!end) {
    return end.error();
  }
  return runs.size() > 1 ? fatal.Refuse("a later process has executed the entry") : Status::Ok();
}

}  // namespace

JournalSequencer::JournalSequencer(JournalOptions options)
    : options_(WithDefaults(std::move(options))),
      log_directory_(data_part::kJournal.In(options_.directory)),
      snapshots_(data_part::kSnapshots.In(options_.directory), options_.warn),
      allocator_(log_directory_, options_.segment_bytes, *options_.clock, health_),
      writer_(options_, ring_, health_, allocator_),
      keeper_(
          snapshots_,
          {.log = [this](std::int64_t position) { return MakeDurable(position); },
           .other = options_.snapshot_gate},
          [this](std::int64_t position) {
            const KeptSnapshots kept(options_.directory, options_.keep_bytes);
            return RemoveSegmentsBefore(log_directory_, std::min(position, kept.Update()));
          },
          options_.warn) {}

JournalSequencer::~JournalSequencer() {
  keeper_.Stop();
  allocator_.Stop();
  writer_.Close();
}

Status JournalSequencer::Recover(StateMachine& state) {
  Status status = LockDirectory();
  if (status.ok()) {
    status = ring_.Map(options_.ring_bytes);
  }
  if (status.ok()) {
    status = LoadSnapshot(state);
  }
  if (status.ok()) {
    status = ReplayLog(state);
  }
  if (status.ok()) {
    allocator_.Start();
    keeper_.Start(recovery_.snapshot_position);
    state.OnLeadership(term(), leader_hint());
    recovery_.stored_rules = state.Rules().number;
    const Status activated = ActivateRules(*this, state, options_.rules, *options_.clock);
    if (!activated.ok()) {
      options_.warn("the next start will retry activating rules " + std::to_string(options_.rules) +
                    ": " + activated.message());
    }
  }
  return status;
}

Status JournalSequencer::LockDirectory() {
  LOCKSTEP_RETURN_IF_ERROR(MakeDirectories(log_directory_));
  if (!options_.caller_holds_lock) {
    LOCKSTEP_ASSIGN_OR_RETURN(
        lock_, LockDataDirectory(options_.directory, *options_.clock, options_.lock_wait_ns));
  }
  // Segments that were never completed.
  return RemovePositionFiles(log_directory_, kSegmentTemporaryEnding);
}

Status JournalSequencer::LoadSnapshot(StateMachine& state) {
  LOCKSTEP_RETURN_IF_ERROR(snapshots_.Prepare());
  LOCKSTEP_ASSIGN_OR_RETURN(const auto loaded, snapshots_.LoadNewest(state));
  recovery_.snapshot_position = loaded.position;
  return Status::Ok();
}

Status JournalSequencer::ReplayLog(StateMachine& state) {
  LOCKSTEP_RETURN_IF_ERROR(fatal_entry_.Watch(options_.directory, options_.skip_entry,
                                              options_.warn, options_.halt_at_entry));
  LOCKSTEP_RETURN_IF_ERROR(fatal_entry_.CheckSetting());
  FatalEntry::WatchFaults();
  LOCKSTEP_ASSIGN_OR_RETURN(auto segments, ListSegments(log_directory_));
  if (segments.empty()) {
    if (recovery_.snapshot_position != 0) {
      return {StatusCode::kCorruption, log_directory_ + ": there is a snapshot at position " +
                                           std::to_string(recovery_.snapshot_position) +
                                           ", but no log"};
    }
    const std::atomic<bool> never{false};
    LOCKSTEP_ASSIGN_OR_RETURN(auto first, CreateSegment(log_directory_, 0, options_.segment_bytes,
                                                        options_.clock->WallNs(), never));
    segments.push_back(std::move(first));
  }
  LOCKSTEP_RETURN_IF_ERROR(CheckNoLaterRun(fatal_entry_, segments, recovery_.snapshot_position));
  Status status = Status::Ok();
  std::int64_t applied = recovery_.snapshot_position;
  std::int64_t durable = recovery_.snapshot_position;
  auto end = ReadLog(segments, recovery_.snapshot_position, [&](const FrameView& frame) {
    durable = frame.header.durable_start;
    if (frame.header.kind != FrameKind::kEntry || !status.ok()) {
      return;
    }
    const auto is_skipped =
        fatal_entry_.Skips(frame.EndPosition(), frame.header.timestamp_ns, frame.payload, &state);
    if (!is_skipped) {
      status = is_skipped.error();
    } else if (!*is_skipped) {
      applied = frame.EndPosition();
      fatal_entry_.Apply(state, applied, frame.header.timestamp_ns, frame.payload);
    } else if (fatal_entry_.ApplyReplacement(state, frame.EndPosition(),
                                             frame.header.timestamp_ns)) {
      applied = frame.EndPosition();
    }
  });
  if (!end || !status.ok()) {
    return end ? status : end.error();
  }
  fatal_entry_.OnReplayEnd();
  // The last entry may be a skipped one, whose position neither the state nor history reaches.
  end->entry_position = applied;
  recovery_.replayed_entries = end->entries;
  return OpenLog(segments, *end, durable);
}

Status JournalSequencer::OpenLog(std::vector<Segment>& segments, const LogEnd& end,
                                 std::int64_t durable) {
  Segment& last = segments[end.segment];
  if (end.torn_end != end.position) {
    options_.warn(last.path + ": offset " + std::to_string(end.position - last.base) + ": " +
                  end.torn_reason + ": a torn tail of " +
                  std::to_string(end.torn_end - end.position) +
                  " bytes, never acknowledged, is cut off");
  }
  LOCKSTEP_RETURN_IF_ERROR(CutTail(segments, end, durable));
  LOCKSTEP_ASSIGN_OR_RETURN(last.file, OpenFile(last.path, O_RDWR));
  if (end.segment + 1 < end.keep_segments) {
    Segment& spare = segments[end.segment + 1];
    LOCKSTEP_ASSIGN_OR_RETURN(spare.file, OpenFile(spare.path, O_RDWR));
    allocator_.Offer(std::move(spare));
  } else {
    allocator_.Request(last.End());
  }
  apply_cursor_ = end.position;
  freed_.store(end.position);
  applied_position_.store(end.entry_position);
  writer_.Open(std::move(last), end.position, end.entry_position, end.ends_with_entry);
  return Status::Ok();
}

std::expected<std::int64_t, AppendError> JournalSequencer::Append(
    std::span<const std::byte> entry) {
  return writer_.Append(entry, freed_.load(std::memory_order_acquire));
}

std::size_t JournalSequencer::Commit() {
  // Waking the engine takes almost as long as a sync, so wake it first.
  if (engine_waker_ != nullptr && wake_engine_early_->load(std::memory_order_relaxed) &&
      writer_.appended_position() != writer_.committed_position()) {
    engine_waker_->Notify();
  }
  const std::size_t committed = writer_.Commit();
  if (committed != 0 && engine_waker_ != nullptr) {
    engine_waker_->Notify();
  }
  return committed;
}

std::size_t JournalSequencer::ApplyCommitted(StateMachine& state, std::size_t limit) {
  const std::int64_t released = writer_.released();
  std::size_t applied = 0;
  while (apply_cursor_ < released && applied < limit) {
    const FrameView frame = TrustedFrame(ring_.At(apply_cursor_));
    LOCKSTEP_ASSERT(frame.header.position == apply_cursor_);
    apply_cursor_ = frame.EndPosition();
    switch (frame.header.kind) {
      case FrameKind::kEntry:
        fatal_entry_.Apply(state, apply_cursor_, frame.header.timestamp_ns, frame.payload);
        applied_position_.store(apply_cursor_, std::memory_order_release);
        ++applied;
        break;
      case FrameKind::kSegmentEnd:
        apply_cursor_ = NextSegmentPosition(frame);
        break;
      case FrameKind::kCommitMark:
        break;
    }
    freed_.store(apply_cursor_, std::memory_order_release);
  }
  return applied;
}

Status JournalSequencer::CloseToOlderPrograms() {
  const auto current = SegmentAt(log_directory_, apply_cursor_);
  return current ? lockstep::CloseToOlderPrograms(*current) : current.error();
}

// Uses a descriptor of its own, so that no commit waits for this sync. The writer has synced every
// segment that it has left.
Result<bool> JournalSequencer::MakeDurable(std::int64_t position) {
  if (writer_.durable() >= position) {
    return true;
  }
  LOCKSTEP_ASSIGN_OR_RETURN(const auto segment, SegmentAt(log_directory_, position));
  LOCKSTEP_ASSIGN_OR_RETURN(const auto file, OpenFile(segment.path, O_WRONLY));
  if (const Status synced = SyncData(file.get(), segment.path); !synced.ok()) {
    health_.Fail(synced);
  }
  // The kernel may have reported an error only to the writer.
  return health_.failed() ? Error(StatusCode::kIoError, health_.Message()) : Result<bool>(true);
}

Status JournalSequencer::TakeSnapshot(const StateMachine& state) {
  const std::int64_t position = applied_position();
  if (position == keeper_.position()) {
    return Status::Ok();
  }
  return keeper_.Take(state, position, options_.clock->WallNs());
}

}  // namespace lockstep
