// Drains the event ring promptly and copies the events that history needs into the backlog, so that
// history never delays the engine.
//
// History needs ExecutionReports (except query responses), Trades, order list, transfer, position
// and mark price events, postings, payments, BatchEnds, and migration events. Such events up to
// `start_position` are skipped. Definitions and RulesActivated pass at any log position: the ledger
// needs them all, and the definitions of an image show that a snapshot was loaded.
// For durable sessions, sequenced BalanceUpdates pass too, and SessionEvents at any log position.
// Threads: runs its own thread. The owner calls Start, Recovered and Stop; any thread may call the
// other methods.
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
#include "base/threads/waker.h"
#include "history/backlog.h"

namespace lockstep {

class EventTail {
 public:
  struct Callbacks {
    std::function<void()> pushed;  // the backlog has more events
    // Events are dropped from now on, because the backlog is full or they do not follow the stored
    // events. Called at most once.
    std::function<void(const Status&)> lost;
  };

  // The arguments must outlive this object. Everything up to `start_position` is already stored.
  EventTail(EventRing::Reader& reader, Backlog& backlog, std::int64_t start_position,
            Callbacks callbacks);
  ~EventTail() { Stop(); }
  EventTail(const EventTail&) = delete;
  EventTail& operator=(const EventTail&) = delete;

  void Start();
  // Drains the ring, then stops the thread. Idempotent.
  void Stop();

  // Call after Start, once the log has been replayed up to `log_position` and all its events are on
  // the ring, but before the engine continues. Blocks until those events are in the backlog.
  void Recovered(std::int64_t log_position);

  // Makes the thread read the ring now, unless it has read `log_position` already.
  void Hurry(std::int64_t log_position);

  // The log position of the newest complete entry read.
  [[nodiscard]] std::int64_t seen_position() const { return seen_position_.load(); }
  [[nodiscard]] std::size_t LagBytes() const { return reader_.LagBytes(); }

 private:
  static constexpr std::int64_t kNothing = -1;

  void Run();
  void Doze();
  std::size_t DoWork();
  void OnEvent(std::span<const std::byte> event);
  void Forward(std::span<const std::byte> event);
  void OnBatchEnd(std::span<const std::byte> event);
  void ForwardRecovered(std::int64_t log_position);
  void PushBlock();
  void StopRecording(const Status& status);
  void StopForForeignLog(std::int64_t log_position);

  EventRing::Reader& reader_;
  Backlog& backlog_;
  const std::int64_t start_position_;
  const Callbacks callbacks_;
  std::thread thread_;
  Waker dozer_;
  std::atomic<bool> is_hurried_{false};
  std::atomic<bool> stopping_{false};
  std::atomic<std::int64_t> recovered_position_{kNothing};
  std::atomic<std::int64_t> seen_position_{0};
  // Used only by this object's thread:
  std::vector<std::byte> block_;
  bool lost_ = false;
};

}  // namespace lockstep
