// Serves pages of the event stream from a node's own files.
//
// All work runs on one background thread, which polls for new entries: the trading threads neither
// wake it nor wait for it. Readers take turns, a slice of the log at a time. An idle reader does
// not keep the log from being purged, and its replay is freed after a minute. If there are too few
// replays, the readers nearest to the end of the log get them.
// Threads: any.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <list>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <thread>
#include <vector>

#include "base/clock.h"
#include "base/status.h"
#include "base/threads/condition.h"
#include "engine/config/engine_limits.h"
#include "node/events/stream/event_cursor.h"
#include "node/events/stream/event_replay.h"
#include "node/events/stream/retained_log.h"
#include "protocol/timeline/timeline.h"

namespace lockstep {

struct EventPage {
  enum class Outcome : std::uint8_t { kDone, kInvalid, kUnavailable, kTooOld, kForked };

  Outcome outcome = Outcome::kDone;
  std::string text{};              // the events, or else the reason for the outcome
  std::string cursor{};            // where to go on; set for kDone, kTooOld and kForked
  std::int64_t fork_position = 0;  // for kForked
};

class EventService {
 public:
  struct Options {
    std::vector<RetainedLog> logs;  // the node's own log, then any earlier log that it continues
    EngineLimits engine_limits;
    std::string cluster;
    std::size_t max_replays = 0;
    // If the log does not grow for this long, the node counts as cut off. 0: the log may be idle.
    std::int64_t stall_ns = 0;
    // Whether memory suffices for `wanted` replays, of which `running` exist.
    std::function<bool(std::size_t running, std::size_t wanted)> has_memory;
    // TimelineKeeper::FindLoss, for cursors that no replay reaches.
    std::function<std::optional<LogBreak>(std::int64_t position, std::int64_t time_ns)> find_loss;
  };
  struct Request {
    std::string cursor;  // or "oldest" or "newest"
    bool is_json = true;
    std::int64_t wait_ns = 0;  // for the first event
    std::function<void(EventPage)> done;
  };

  // `clock` must outlive the service.
  EventService(Options options, const Clock& clock);
  // Responds to the open requests.
  ~EventService();
  EventService(const EventService&) = delete;
  EventService& operator=(const EventService&) = delete;

  // Calls `done` once, on any thread.
  void Read(Request request);

 private:
  struct Reading {
    Request request;
    std::int64_t received_ns;
    std::optional<EventCursor> cursor{};  // the place after `frames`
    std::string frames{};
  };
  struct Replay {
    std::unique_ptr<EventReplay> replay;
    std::int64_t used_ns;
  };

  void Run();
  // Does a slice of work. Returns the response once it is due.
  [[nodiscard]] std::optional<EventPage> Step(Reading& reading);
  [[nodiscard]] std::optional<EventPage> Continue(Reading& reading, EventReplay& replay);
  [[nodiscard]] Result<EventCursor> Resolve(const std::string& cursor) const;
  // kNotFound: the cursor is too old. kUnavailable: there is no room for another replay.
  [[nodiscard]] Result<EventReplay*> ReplayFor(const EventCursor& cursor);
  [[nodiscard]] Status MakeRoom(const EventCursor& cursor);
  void FreeReplays();
  [[nodiscard]] bool IsStalled();
  [[nodiscard]] EventPage PageOf(Reading& reading, bool is_caught_up) const;
  [[nodiscard]] EventPage Forked(const EventCursor& cursor, const LogMoment& fork) const;
  [[nodiscard]] EventPage Refuse(const EventCursor& cursor, EventPage refusal) const;

  const Options options_;
  const Clock& clock_;
  // Only the service's thread uses these.
  std::vector<Replay> replays_;
  bool has_worked_ = false;  // in this round
  std::int64_t seen_position_ = -1;
  std::int64_t seen_ns_ = 0;
  std::int64_t checked_ns_ = 0;

  std::mutex mutex_;  // guards the following
  Condition changed_;
  std::list<Reading> arrived_;
  std::size_t open_requests_ = 0;
  bool is_stopping_ = false;
  std::thread thread_;  // starts with the first request
};

}  // namespace lockstep
