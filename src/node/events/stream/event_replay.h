// One replay of a log, which serves every reader whose cursor is among its recent entries.
//
// Shape: it is opened for one cursor, and applies the log silently up to there. After that it
// advances only on demand, and keeps the frames of the last entries in a window of bounded size.
// Lifetime: the log must outlive the replay. After an error, discard the replay.
// Threads: one.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/status.h"
#include "engine/config/engine_limits.h"
#include "node/events/stream/event_cursor.h"
#include "node/events/stream/retained_log.h"
#include "node/events/stream/stream_engine.h"
#include "recovery/replay/log_source.h"

namespace lockstep {

class EventReplay {
 public:
  static constexpr std::size_t kPageBytes = std::size_t{256} << 10U;

  enum class Finding : std::uint8_t {
    kElsewhere,  // this replay cannot serve the cursor
    kAhead,      // the replay has not reached the cursor yet
    kFound,
    kForked,    // the log has lost the cursor's entry
    kOtherLog,  // the cursor is newer than this log's entries at its position
  };
  struct Place {
    Finding finding = Finding::kElsewhere;
    LogMoment fork = kStartOfLog;  // for kForked: the last entry that has survived
  };

  // Loads the newest usable snapshot before the cursor. kNotFound: there is none.
  [[nodiscard]] static Result<std::unique_ptr<EventReplay>> Open(const RetainedLog& log,
                                                                 const EngineLimits& engine_limits,
                                                                 const EventCursor& cursor);

  [[nodiscard]] Place Locate(const EventCursor& cursor) const;
  // Appends the events after a cursor that was found, and moves the cursor past them. Returns false
  // if the page is full before the end of the window.
  bool Fill(EventCursor& cursor, std::string& page);
  // Applies the next few entries, which takes milliseconds. Returns false if the log has no more.
  // kCorruption: the state differs from the node's. Also the errors of LogSource::Read.
  [[nodiscard]] Result<bool> Advance();

  [[nodiscard]] std::int64_t position() const { return marks_.back().entry.position; }
  [[nodiscard]] const EventCursor& target() const { return target_; }
  [[nodiscard]] bool is_at_end() const { return is_at_end_; }
  [[nodiscard]] const RetainedLog& log() const { return log_; }

 private:
  // An entry, and where its frames end in the window.
  struct Mark {
    LogMoment entry;
    std::size_t end;
  };

  EventReplay(const RetainedLog& log, const EngineLimits& engine_limits, const EventCursor& cursor);
  [[nodiscard]] Status Load(const RetainedLog::Base& base);
  [[nodiscard]] Status ReadSlice(std::int64_t log_end);
  void Apply(const LogMoment& at, std::span<const std::byte> entry);
  void AfterEntries();
  void TrimWindow();
  // The number of marks that are not after the cursor's entry.
  [[nodiscard]] std::size_t MarksUpTo(const EventCursor& cursor) const;
  [[nodiscard]] bool FillState(EventCursor& cursor, std::string& page);

  const RetainedLog& log_;
  const EventCursor target_;
  const std::unique_ptr<LogSource> source_;
  StreamEngine engine_;
  std::int64_t read_from_ = 0;
  bool is_at_end_ = false;
  const std::byte* memory_ = nullptr;  // the engine's memory, which moves when its pools grow
  std::string window_;
  std::vector<Mark> marks_;  // never empty; the window lacks the frames of the first
  // The last part of the state that a reader has asked for; 0: none.
  std::uint32_t state_part_ = 0;
  bool has_next_part_ = false;
  std::string state_frames_;
};

}  // namespace lockstep
