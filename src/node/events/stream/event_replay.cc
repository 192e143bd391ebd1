#include "node/events/stream/event_replay.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <utility>

#include "base/os/fork_memory.h"
#include "engine/engine_view.h"
#include "protocol/events/event_sbe.h"
#include "sequencer/snapshot_store.h"

namespace lockstep {
namespace {

constexpr std::int64_t kSliceBytes = std::int64_t{64} << 10;  // of the log
constexpr std::size_t kWindowBytes = std::size_t{16} << 20U;

// Appends the frames after the first `taken` until the page is full, and counts them. Returns true and
// resets the count once none is left.
bool TakeFrames(std::string_view frames, std::uint64_t& taken, std::string& page) {
  for (std::uint64_t skipped = 0; skipped < taken && !frames.empty(); ++skipped) {
    frames.remove_prefix(FirstEventFrameBytes(frames));
  }
  std::size_t bytes = 0;
  for (; bytes < frames.size() && page.size() + bytes < EventReplay::kPageBytes; ++taken) {
    bytes += FirstEventFrameBytes(frames.substr(bytes));
  }
  page.append(frames.substr(0, bytes));
  if (bytes == frames.size()) {
    taken = 0;
  }
  return bytes == frames.size();
}

}  // namespace

EventReplay::EventReplay(const RetainedLog& log, const EngineLimits& engine_limits,
                         const EventCursor& cursor)
    : log_(log), target_(cursor), source_(log.open()), engine_(engine_limits) {}

Result<std::unique_ptr<EventReplay>> EventReplay::Open(const RetainedLog& log,
                                                       const EngineLimits& engine_limits,
                                                       const EventCursor& cursor) {
  Status failure(StatusCode::kNotFound, "no snapshot precedes the cursor");
  if (log.is_finished && cursor.Passed().position >= log.end().position) {
    return std::unexpected(failure);
  }
  LOCKSTEP_ASSIGN_OR_RETURN(const auto bases, log.Bases());
  for (const RetainedLog::Base& base : bases) {
    if (!cursor.Passed().Includes(base.last_entry)) {
      continue;
    }
    std::unique_ptr<EventReplay> replay(new EventReplay(log, engine_limits, cursor));
    failure = replay->Load(base);
    if (failure.ok()) {
      return replay;
    }
  }
  return std::unexpected(failure);
}

Status EventReplay::Load(const RetainedLog::Base& base) {
  if (!base.snapshots.empty()) {
    const auto loaded = SnapshotStore(base.snapshots, {}).LoadOne(base.position, engine_.engine());
    if (!loaded) {
      return loaded.error();
    }
  }
  read_from_ = base.position;
  marks_ = {{.entry = engine_.moment(), .end = 0}};
  AfterEntries();
  return Status::Ok();
}

std::size_t EventReplay::MarksUpTo(const EventCursor& cursor) const {
  const auto is_passed = [&](const Mark& mark) { return cursor.entry.Includes(mark.entry); };
  return static_cast<std::size_t>(std::ranges::partition_point(marks_, is_passed) - marks_.begin());
}

EventReplay::Place EventReplay::Locate(const EventCursor& cursor) const {
  const std::size_t count = MarksUpTo(cursor);
  if (count == 0) {
    return {};
  }
  const LogMoment& last = marks_[count - 1].entry;
  const bool is_newest = count == marks_.size();
  if (cursor.IsAt(last)) {
    const bool has_passed = (cursor.state_part != 0 && !is_newest) ||
                            (cursor.IsWithinEntry() && count == 1) || !engine_.is_started();
    const bool continues_elsewhere =
        log_.is_finished && is_newest && is_at_end_ && !cursor.IsWithinEntry();
    return {.finding = has_passed || continues_elsewhere ? Finding::kElsewhere : Finding::kFound};
  }
  if (is_newest) {
    return {.finding = cursor.IsAt(target_.entry) ? Finding::kAhead : Finding::kElsewhere};
  }
  // A cluster loses an entry only after a reader has seen it, so the new entries are later.
  return marks_[count].entry.time_ns > cursor.entry.time_ns
             ? Place{.finding = Finding::kForked, .fork = last}
             : Place{.finding = Finding::kOtherLog};
}

bool EventReplay::Fill(EventCursor& cursor, std::string& page) {
  if (!FillState(cursor, page)) {
    return false;
  }
  for (std::size_t at = MarksUpTo(cursor) - (cursor.IsWithinEntry() ? 1 : 0); at < marks_.size();
       ++at) {
    const std::size_t begin = marks_[at - 1].end;
    const std::string_view frames = std::string_view(window_).substr(begin, marks_[at].end - begin);
    // Only an entry that is larger than a page is split.
    if (!page.empty() && page.size() + frames.size() > kPageBytes) {
      return false;
    }
    cursor.entry = marks_[at].entry;
    if (!TakeFrames(frames, cursor.events, page)) {
      return false;
    }
  }
  return true;
}

bool EventReplay::FillState(EventCursor& cursor, std::string& page) {
  while (cursor.state_part != 0) {
    if (std::exchange(state_part_, cursor.state_part) != cursor.state_part) {
      state_frames_.clear();
      has_next_part_ = engine_.WriteStatePart(state_part_, state_frames_);
    }
    if (!TakeFrames(state_frames_, cursor.events, page)) {
      return false;
    }
    cursor.state_part = has_next_part_ ? cursor.state_part + 1 : 0;
  }
  return true;
}

Result<bool> EventReplay::Advance() {
  const RetainedLog::End end = log_.end();
  const std::int64_t before = read_from_;
  if (end.position > before) {
    TrimWindow();
    LOCKSTEP_RETURN_IF_ERROR(ReadSlice(end.position));
    AfterEntries();
  }
  is_at_end_ = read_from_ >= end.position;
  if (read_from_ == end.position && read_from_ != before && end.digest &&
      engine_.engine().Digest() != end.digest) {
    return Error(StatusCode::kCorruption,
                 fmt::format("the replay differs from this node's state at {}", end.position));
  }
  return read_from_ != before;
}

// Reads more than a slice only if that has no entry. Stops at the target, whose state may be wanted.
Status EventReplay::ReadSlice(std::int64_t log_end) {
  const std::int64_t from = read_from_;
  const std::int64_t target = target_.entry.position;
  std::int64_t limit = from;
  for (std::int64_t bytes = kSliceBytes; read_from_ == from && limit < log_end; bytes *= 2) {
    limit = std::min({log_end, from + bytes, limit < target ? target : log_end});
    const auto read = source_->Read(
        from, {.position = limit},
        [this](const LogMoment& at, std::span<const std::byte> entry) { Apply(at, entry); });
    if (!read) {
      return read.error();
    }
  }
  if (read_from_ == from) {
    read_from_ = log_end;  // an operator has skipped the last entries
  }
  return Status::Ok();
}

void EventReplay::Apply(const LogMoment& at, std::span<const std::byte> entry) {
  if (!engine_.is_started() && !target_.Passed().Includes(at)) {
    engine_.Start();
  }
  if (engine_.is_started()) {
    engine_.Apply(at, entry, window_);
    marks_.push_back({.entry = engine_.moment(), .end = window_.size()});
  } else {
    engine_.engine().Apply(at.position, at.time_ns, entry);
    marks_.back().entry = engine_.moment();
  }
  read_from_ = at.position;
  state_part_ = 0;
}

void EventReplay::AfterEntries() {
  if (!engine_.is_started() && position() >= target_.Passed().position) {
    engine_.Start();
  }
  // Otherwise the fork for each of the node's snapshots would pause trading for longer.
  const std::span<std::byte> memory = engine_.engine().View().memory();
  if (std::exchange(memory_, memory.data()) != memory.data()) {
    KeepOutOfForks(memory);
  }
}

void EventReplay::TrimWindow() {
  if (window_.size() + marks_.size() * sizeof(Mark) <= kWindowBytes) {
    return;
  }
  const auto is_old = [&](const Mark& mark) {
    const auto later_marks = static_cast<std::size_t>(&marks_.back() - &mark);
    return window_.size() - mark.end + later_marks * sizeof(Mark) > kWindowBytes / 2;
  };
  marks_.erase(marks_.begin(), std::ranges::partition_point(marks_, is_old));
  const std::size_t dropped = marks_.front().end;
  window_.erase(0, dropped);
  for (Mark& mark : marks_) {
    mark.end -= dropped;
  }
}

}  // namespace lockstep
