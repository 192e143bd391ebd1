// Builds log entries from the commands in the ingress ring: all waiting commands, up to the batch
// limit, go into ONE entry.
//
// Back pressure: when the sequencer rejects an entry, the batcher keeps it and retries it first.
// Later commands stay in the ring, and the gateway notices when the ring is full.
// Time: when log time reaches the state machine's next deadline, the batcher puts a Tick before the
// commands. It logs no further Tick until that one has been applied.
// History: while history's backlog is too large, IntakePace throttles commands, but not Ticks.
// Readers: while event readers lag, ReaderPace holds back commands and Ticks for continued work.
// Leadership: while this node accepts no commands, the batcher drops them all and logs nothing.
//
// Threads: the sequencer thread; any thread may read the counters.
#pragma once

#include <array>
#include <atomic>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <span>

#include "base/clock.h"
#include "base/leadership.h"
#include "base/limits.h"
#include "base/threads/event_ring.h"
#include "base/threads/ingress_ring.h"
#include "protocol/entry.h"
#include "sequencer/intake_pace.h"
#include "sequencer/reader_pace.h"
#include "sequencer/sequencer.h"
#include "sequencer/state_machine_driver.h"

namespace lockstep {

struct BatcherOptions {
  std::uint16_t origin_node = 0;
  // Differs for each run of the process. Together with batch_sequence, which counts from 1, it
  // identifies an entry of this process.
  std::uint64_t boot_id = 0;
  // Max size of an entry before rules 10, from limits::kMinBatchBytes to limits::kMaxBatchBytes.
  std::size_t batch_limit_bytes = limits::kMaxBatchBytes;
  // Logs a Tick at least this often; each one extends the lease by `lease_ns`. 0: only when a
  // deadline is due.
  std::int64_t tick_interval_ns = 0;
  std::int64_t lease_ns = 0;
  // Null: this node is always the leader.
  Leadership* leadership = nullptr;
  // Unset: commands are never throttled.
  std::function<HistoryProgress()> history{};
  // Null: entries never wait for the readers of the event ring.
  const EventRing* events = nullptr;
  // Adds the commands that must precede all others of an ingress epoch, even its first Tick.
  std::function<void(std::uint64_t epoch, EntryBuilder& entry)> open_epoch{};
};

class Batcher {
 public:
  // All references must outlive the batcher. `driver` provides the deadlines and the applied
  // batches; its origin must be this node and process. `clock.WallNs()` is log time (LogClock).
  Batcher(const BatcherOptions& options, IngressRing& ring, Sequencer& sequencer,
          const StateMachineDriver& driver, const Clock& clock);

  // Appends up to `entry_limit` entries and returns their number. Stops early if the ring is empty
  // or the sequencer rejects an entry.
  std::size_t AppendWaiting(std::size_t entry_limit);

  // True if the ring is empty and no rejected entry awaits a retry.
  [[nodiscard]] bool Empty() const { return pending_.empty() && ring_.Empty(); }
  // True if the sequencer rejected the last entry (back pressure or failed storage).
  [[nodiscard]] bool IsHeldBack() const { return !pending_.empty(); }
  // True if commands remain in the ring because history or a reader is behind.
  [[nodiscard]] bool IsPaced() const { return is_paced_; }
  // True if the next entry waits for the engine or a reader, neither of which wakes this thread.
  [[nodiscard]] bool NeedsPolling() const {
    return (is_paced_ && waits_for_readers_) || (ContinuesWork() && !Drops());
  }
  // True while this node accepts no commands: AppendWaiting then drops all waiting commands.
  [[nodiscard]] bool Drops() const {
    return options_.leadership != nullptr &&
           options_.leadership->ingress_epoch() == Leadership::kNoIngressEpoch;
  }
  // Time until a Tick must be logged; 0 or less: now. INT64_MAX: no deadline, or a Tick has been
  // logged but not yet applied, or the Tick waits for a reader.
  [[nodiscard]] std::int64_t TickDueInNs() const;

  // ---- any thread ----
  // Max commands per second while history is far behind; 0: no limit.
  [[nodiscard]] std::uint64_t limit_per_second() const { return pace_.limit_per_second(); }
  [[nodiscard]] std::uint64_t commands_appended() const {
    return commands_appended_.load(std::memory_order_relaxed);
  }
  [[nodiscard]] std::uint64_t entries_appended() const {
    return entries_appended_.load(std::memory_order_relaxed);
  }
  // Commands that were in the ring while this node accepted none.
  [[nodiscard]] std::uint64_t commands_dropped() const {
    return commands_dropped_.load(std::memory_order_relaxed);
  }
  [[nodiscard]] std::uint64_t times_refused() const {
    return times_refused_.load(std::memory_order_relaxed);
  }

 private:
  // True if the last entry has left work for the next one.
  [[nodiscard]] bool ContinuesWork() const {
    return driver_.next_deadline_ns() <= driver_.time_ns();
  }
  // Fills pending_ from the ring. Leaves it empty if there is nothing to log.
  void BuildEntry();
  [[nodiscard]] std::size_t AllowedCommands();
  [[nodiscard]] bool AddTick();
  void DropWaiting();
  // True: pending_ was appended and is now empty.
  [[nodiscard]] bool AppendPending();

  const BatcherOptions options_;
  IngressRing& ring_;
  Sequencer& sequencer_;
  const StateMachineDriver& driver_;
  const Clock& clock_;
  std::array<std::byte, limits::kMaxBatchBytes> buffer_;
  EntryBuilder builder_;
  std::span<const std::byte> pending_;  // a finished entry in buffer_, not yet appended
  bool pending_has_tick_ = false;
  std::uint32_t pending_commands_ = 0;
  IntakePace pace_;
  ReaderPace reader_pace_{options_.events, clock_};
  bool waits_for_readers_ = false;
  bool is_paced_ = false;
  std::uint64_t batch_sequence_ = 0;
  std::uint64_t opened_epoch_ = Leadership::kNoIngressEpoch;
  // The batch with the last Tick; 0: all Ticks have been applied.
  std::uint64_t tick_batch_ = 0;
  std::int64_t next_regular_tick_ns_ = 0;  // monotonic: leases depend on it
  std::atomic<std::uint64_t> commands_appended_{0};
  std::atomic<std::uint64_t> entries_appended_{0};
  std::atomic<std::uint64_t> commands_dropped_{0};
  std::atomic<std::uint64_t> times_refused_{0};
};

}  // namespace lockstep
