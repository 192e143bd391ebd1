#include "node/events/stream/event_service.h"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <list>
#include <mutex>
#include <optional>
#include <ranges>
#include <string>
#include <string_view>
#include <thread>
#include <utility>

#include "base/logging.h"
#include "base/threads/thread_kind.h"
#include "base/time_units.h"
#include "protocol/events/event_json.h"
#include "protocol/events/event_sbe.h"

namespace lockstep {
namespace {

constexpr std::size_t kMaxOpenRequests = 64;
constexpr std::chrono::milliseconds kEntryPollInterval(10);
// A replay that is still far from its cursor responds after this time, so that no request times out.
constexpr std::int64_t kMinWorkNs = kNsPerSecond;
// When an idle replay gives way to another reader, and when it is freed.
constexpr std::int64_t kYieldAfterNs = 5 * kNsPerSecond;
constexpr std::int64_t kFreeAfterNs = 60 * kNsPerSecond;

EventPage UnavailablePage(std::string reason) {
  return {.outcome = EventPage::Outcome::kUnavailable, .text = std::move(reason)};
}

std::string LinesOf(std::string_view frames) {
  std::string lines;
  lines.reserve(4 * frames.size());
  sdk::events::Event event;
  while (!frames.empty() && TakeEventFrame(frames, event)) {
    AppendEventLine(event, lines);
  }
  return lines;
}

}  // namespace

EventService::EventService(Options options, const Clock& clock)
    : options_(std::move(options)), clock_(clock) {}

EventService::~EventService() {
  {
    const std::scoped_lock lock(mutex_);
    is_stopping_ = true;
  }
  changed_.NotifyOne();
  if (thread_.joinable()) {
    thread_.join();
  }
}

void EventService::Read(Request request) {
  std::unique_lock lock(mutex_);
  if (open_requests_ == kMaxOpenRequests) {
    lock.unlock();
    return request.done(UnavailablePage("This node has too many readers of its events."));
  }
  ++open_requests_;
  arrived_.push_back({.request = std::move(request), .received_ns = clock_.MonotonicNs()});
  if (!thread_.joinable()) {
    thread_ = std::thread([this] { Run(); });
  }
  changed_.NotifyOne();
}

void EventService::Run() {
  ConfigureThread("events", ThreadKind::kBackground);
  std::list<Reading> readings;
  std::unique_lock lock(mutex_);
  while (!is_stopping_) {
    readings.splice(readings.end(), arrived_);
    lock.unlock();
    has_worked_ = false;
    const std::size_t responses = readings.remove_if([this](Reading& reading) {
      std::optional<EventPage> page = Step(reading);
      if (page) {
        reading.request.done(std::move(*page));
      }
      return page.has_value();
    });
    FreeReplays();
    lock.lock();
    open_requests_ -= responses;
    if (!has_worked_ || readings.empty()) {
      changed_.WaitFor(lock, readings.empty() ? std::chrono::seconds(1) : kEntryPollInterval,
                       [this] { return is_stopping_ || !arrived_.empty(); });
    }
  }
  readings.splice(readings.end(), arrived_);
  lock.unlock();
  for (const Reading& reading : readings) {
    reading.request.done(UnavailablePage("This node is stopping."));
  }
}

std::optional<EventPage> EventService::Step(Reading& reading) {
  if (!reading.cursor) {
    const auto resolved = Resolve(reading.request.cursor);
    if (!resolved) {
      const bool is_invalid = resolved.error().code() == StatusCode::kInvalidArgument;
      return EventPage{
          .outcome = is_invalid ? EventPage::Outcome::kInvalid : EventPage::Outcome::kUnavailable,
          .text = resolved.error().message()};
    }
    reading.cursor = *resolved;
  }
  const auto replay = ReplayFor(*reading.cursor);
  if (replay) {
    return Continue(reading, **replay);
  }
  if (!reading.frames.empty()) {
    return PageOf(reading, false);
  }
  // A break of older rules has no time before it, which the cursor of its state would need.
  const bool is_too_old = replay.error().code() == StatusCode::kNotFound;
  const LogMoment& last = reading.cursor->entry;
  if (const auto loss = options_.find_loss(last.position, last.time_ns);
      loss && (is_too_old || loss->before_ns != 0)) {
    return Forked(*reading.cursor, {.position = loss->position, .time_ns = loss->before_ns});
  }
  if (!is_too_old) {
    return UnavailablePage(replay.error().message());
  }
  return Refuse(*reading.cursor,
                {.outcome = EventPage::Outcome::kTooOld,
                 .text = "This node no longer has the events after this cursor. Ask the cluster's "
                         "other nodes, or accept the gap: the cursor 'oldest' begins with a state.",
                 .cursor = "oldest"});
}

std::optional<EventPage> EventService::Continue(Reading& reading, EventReplay& replay) {
  using enum EventReplay::Finding;
  EventCursor& cursor = *reading.cursor;
  const EventReplay::Place place = replay.Locate(cursor);
  if (place.finding == kOtherLog) {
    return Refuse(cursor,
                  UnavailablePage("This cursor is from a newer timeline than this node's."));
  }
  if (place.finding == kForked) {
    return Forked(cursor, place.fork);
  }
  if (place.finding == kFound && !replay.Fill(cursor, reading.frames)) {
    return PageOf(reading, false);
  }
  const auto advanced = replay.Advance();
  if (!advanced) {
    LogWarning("events", "a replay has failed: {}", advanced.error().message());
    std::erase_if(replays_, [&](const Replay& one) { return one.replay.get() == &replay; });
    return UnavailablePage("The replay has failed: " + advanced.error().message());
  }
  has_worked_ = has_worked_ || *advanced;
  if (place.finding == kAhead && !*advanced) {
    return Refuse(cursor, UnavailablePage("This node has not reached the cursor yet."));
  }
  if (place.finding == kFound && !replay.Fill(cursor, reading.frames)) {
    return PageOf(reading, false);
  }
  const bool is_caught_up =
      place.finding == kFound && replay.is_at_end() && !replay.log().is_finished;
  if (is_caught_up && IsStalled() && reading.frames.empty()) {
    return UnavailablePage("This node receives no log entries from its cluster.");
  }
  const std::int64_t waited_ns = clock_.MonotonicNs() - reading.received_ns;
  const bool is_due = is_caught_up ? !reading.frames.empty() || waited_ns >= reading.request.wait_ns
                                   : waited_ns >= std::max(kMinWorkNs, reading.request.wait_ns);
  return is_due ? std::optional(PageOf(reading, is_caught_up)) : std::nullopt;
}

Result<EventCursor> EventService::Resolve(const std::string& cursor) const {
  const bool is_newest = cursor == "newest";
  if (!is_newest && cursor != "oldest") {
    if (const auto parsed = EventCursor::Parse(cursor)) {
      return *parsed;
    }
    return Error(StatusCode::kInvalidArgument,
                 "The cursor must be 'newest', 'oldest', or one that a page has ended with.");
  }
  Result<EventCursor> found = Error(StatusCode::kUnavailable, "This node has no snapshot yet.");
  for (const RetainedLog& log : options_.logs | std::views::take(is_newest ? 1 : 2)) {
    if (const auto bases = log.Bases(); bases && !bases->empty()) {
      found = EventCursor{.entry = (is_newest ? bases->front() : bases->back()).last_entry,
                          .cluster = ClusterTag(options_.cluster),
                          .state_part = EventCursor::kFirstStatePart};
    }
  }
  return found;
}

Result<EventReplay*> EventService::ReplayFor(const EventCursor& cursor) {
  // Readers gather at the most advanced replay, so that the others become idle.
  Replay* best = nullptr;
  for (Replay& one : replays_) {
    if (one.replay->Locate(cursor).finding != EventReplay::Finding::kElsewhere &&
        (best == nullptr || one.replay->position() > best->replay->position())) {
      best = &one;
    }
  }
  if (best != nullptr) {
    best->used_ns = clock_.MonotonicNs();
    return best->replay.get();
  }
  LOCKSTEP_RETURN_IF_ERROR(MakeRoom(cursor));
  Result<std::unique_ptr<EventReplay>> opened =
      EventReplay::Open(options_.logs.front(), options_.engine_limits, cursor);
  if (!opened && opened.error().code() == StatusCode::kNotFound && options_.logs.size() > 1) {
    if (auto earlier = EventReplay::Open(options_.logs.back(), options_.engine_limits, cursor)) {
      opened = std::move(earlier);
    }
  }
  LOCKSTEP_ASSIGN_OR_RETURN(auto replay, std::move(opened));
  replays_.push_back({.replay = std::move(replay), .used_ns = clock_.MonotonicNs()});
  return replays_.back().replay.get();
}

Status EventService::MakeRoom(const EventCursor& cursor) {
  const auto has_room = [this] {
    return replays_.size() < options_.max_replays &&
           options_.has_memory(replays_.size(), replays_.size() + 1);
  };
  // A cursor beyond the log has nothing to read here, so it comes last.
  const std::int64_t end = options_.logs.front().end().position;
  const auto progress = [end](const EventCursor& one) {
    return one.entry.position > end ? 0 : one.entry.position;
  };
  const auto claim = [&, now_ns = clock_.MonotonicNs()](const Replay& one) -> std::int64_t {
    const bool is_seeking = one.replay->position() < one.replay->target().entry.position;
    return now_ns - one.used_ns >= kYieldAfterNs ? -1
           : is_seeking                          ? progress(one.replay->target())
                                                 : one.replay->position();
  };
  while (!has_room() && !replays_.empty()) {
    const auto weakest = std::ranges::min_element(replays_, {}, claim);
    if (claim(*weakest) >= progress(cursor)) {
      return {StatusCode::kUnavailable,
              "This node's replays serve readers that are further ahead: see [events] replays."};
    }
    replays_.erase(weakest);
  }
  if (has_room()) {
    return Status::Ok();
  }
  return {StatusCode::kUnavailable, options_.max_replays == 0
                                        ? "This node serves no events: see [events] replays."
                                        : "This node has too little memory for a replay."};
}

void EventService::FreeReplays() {
  constexpr std::int64_t kCheckEveryNs = 100 * kNsPerMs;
  const std::int64_t now_ns = clock_.MonotonicNs();
  if (replays_.empty() || now_ns - checked_ns_ < kCheckEveryNs) {
    return;
  }
  checked_ns_ = now_ns;
  std::erase_if(replays_, [&](const Replay& one) { return now_ns - one.used_ns > kFreeAfterNs; });
  if (!replays_.empty() && !options_.has_memory(replays_.size(), replays_.size())) {
    LogWarning("events", "a replay ends, because memory is short");
    replays_.pop_back();
  }
}

bool EventService::IsStalled() {
  const std::int64_t position = options_.logs.front().end().position;
  if (std::exchange(seen_position_, position) != position) {
    seen_ns_ = clock_.MonotonicNs();
  }
  return options_.stall_ns != 0 && clock_.MonotonicNs() - seen_ns_ > options_.stall_ns;
}

EventPage EventService::PageOf(Reading& reading, bool is_caught_up) const {
  EventCursor cursor = reading.cursor.value_or(EventCursor());
  if (is_caught_up || !reading.frames.empty()) {
    cursor.cluster = ClusterTag(options_.cluster);  // the cluster may have been renamed
  }
  AppendEventFrame({.position = cursor.entry.position,
                    .time_ns = cursor.entry.time_ns,
                    .body = sdk::events::Cursor{.is_complete = cursor.IsComplete(),
                                                .is_caught_up = is_caught_up,
                                                .cursor = cursor.Text(),
                                                .cluster = options_.cluster}},
                   reading.frames);
  return {.text = reading.request.is_json ? LinesOf(reading.frames) : std::move(reading.frames),
          .cursor = cursor.Text()};
}

EventPage EventService::Forked(const EventCursor& cursor, const LogMoment& fork) const {
  const EventCursor resume{.entry = fork,
                           .cluster = ClusterTag(options_.cluster),
                           .state_part = EventCursor::kFirstStatePart};
  return Refuse(cursor, {.outcome = EventPage::Outcome::kForked,
                         .text = fmt::format("The cluster has lost the events after {}. Undo "
                                             "them, and go on from the state at the cursor {}.",
                                             MomentText(fork), resume.Text()),
                         .cursor = resume.Text(),
                         .fork_position = fork.position});
}

// Another cluster's cursor must not pass for a fork, which makes a reader undo events.
EventPage EventService::Refuse(const EventCursor& cursor, EventPage refusal) const {
  if (cursor.cluster == ClusterTag(options_.cluster)) {
    return refusal;
  }
  return {.outcome = EventPage::Outcome::kInvalid,
          .text = "This cursor is not from the cluster " + options_.cluster + "."};
}

}  // namespace lockstep
