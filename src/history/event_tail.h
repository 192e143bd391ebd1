// Takes events from the ring at once and puts those that history needs into the backlog, so that
// history never delays the engine.
//
// History needs ExecutionReports (except answers to queries), Trades, BatchEnds, and the
// definitions of an image, which show that a snapshot was loaded, and what happens to symbols that
// move between clusters; all only after `start_position`.
// Threads: one of its own. Start, Recovered, Stop: the owner's. The rest: any.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <span>
#include <thread>
#include <vector>

#include "base/status.h"
#include "base/threads/event_ring.h"
#include "history/backlog.h"

namespace lockstep {

class EventTail {
 public:
  struct Callbacks {
    std::function<void()> pushed;  // the backlog has more events
    // Events are dropped from now on, because there is no room for them or they do not follow the
    // stored ones. Called at most once.
    std::function<void(const Status&)> lost;
  };

  // All must outlive this object. Everything up to `start_position` is already stored.
  EventTail(EventRing::Reader& reader, Backlog& backlog, std::int64_t start_position,
            Callbacks callbacks);
  ~EventTail() { Stop(); }
  EventTail(const EventTail&) = delete;
  EventTail& operator=(const EventTail&) = delete;

  void Start();
  // Reads the events that are on the ring, then ends the thread. Idempotent.
  void Stop();

  // Call it after Start, when the log has been replayed up to `position`, all resulting events are
  // on the ring, and the engine has not continued yet. Returns when the backlog has these events
  // too.
  void Recovered(std::int64_t position);

  // Position of the newest complete entry that was read.
  [[nodiscard]] std::int64_t seen_position() const { return seen_position_.load(); }
  [[nodiscard]] std::size_t LagBytes() const { return reader_.LagBytes(); }

 private:
  static constexpr std::int64_t kNothing = -1;

  void Run();
  std::size_t DoWork();
  void OnEvent(std::span<const std::byte> event);
  void OnBatchEnd(std::span<const std::byte> event);
  void PassRecovered(std::int64_t position);
  void PushBlock();
  void Lose(const Status& status);
  void LoseForOtherLog(std::int64_t log_position);

  EventRing::Reader& reader_;
  Backlog& backlog_;
  const std::int64_t start_position_;
  const Callbacks callbacks_;
  std::thread thread_;
  std::atomic<bool> stopping_{false};
  std::atomic<std::int64_t> recovered_position_{kNothing};
  std::atomic<std::int64_t> seen_position_{0};
  // Used only by this object's thread:
  std::vector<std::byte> block_;
  bool lost_ = false;
};

}  // namespace lockstep
