// Decides when the threads of a cluster member sleep, wakes them, and sets their priorities.
//
// Waking a thread takes longer than replicating an entry. So unless the I/O thread has a core of
// its own, it also runs the sequencer's loop, and the two are one *shared thread*. The loop moves
// to the I/O thread, not the reverse, because the archive's sessions reject every other thread.
//
// Threads: see the headings here and in AeronThreadHost.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <functional>

#include "base/threads/waker.h"
#include "sequencer/aeron/election/listening_clock.h"
#include "sequencer/aeron/jvm/aeron_natives.h"
#include "sequencer/aeron/jvm/aeron_options.h"
#include "sequencer/aeron/socket_waiter.h"
#include "sequencer/aeron/traffic_watch.h"
#include "sequencer/sequencer.h"

namespace lockstep {

class AeronThreads final : public AeronThreadHost {
 public:
  // `options` must outlive this object.
  explicit AeronThreads(const AeronOptions& options) : options_(options) {}

  // ---- before the threads start ----
  void SetSequencerWaker(Waker& waker) { sequencer_waker_ = &waker; }
  void SetEngineWaker(Waker& waker) { engine_waker_ = &waker; }
  void SetEngineWork(const EngineWork& work) { engine_work_ = work; }
  [[nodiscard]] bool has_wakers() const {
    return engine_waker_ != nullptr && sequencer_waker_ != nullptr;
  }

  // See Sequencer::RunLoop. The I/O thread must be running.
  void RunSequencerLoop(const std::function<void()>& loop);

  // ---- sequencer thread ----
  // Call this at the start of each duty cycle of the consensus module.
  void BeginConsensusCycle();
  [[nodiscard]] bool HasConsensusWork() const;
  // Call this after each duty cycle, and when one was skipped. The shared thread runs the driver
  // and the archive here, and returns their work count.
  std::size_t EndConsensusCycle(bool has_worked);
  // Tells when the module will next send or expect a heartbeat. Monotonic.
  void SetHeartbeatDue(std::int64_t due_ns) { heartbeat_due_ns_ = due_ns; }
  [[nodiscard]] std::int64_t MaxConsensusSleepNs() const;
  void WaitInSequencerLoop(Waker& waker, std::int64_t timeout_ns);
  [[nodiscard]] ListeningClock& listening_clock() { return listening_clock_; }
  void SetInElection(bool in_election) {
    in_election_.store(in_election, std::memory_order_relaxed);
  }
  void SetInSnapshot(bool in_snapshot) {
    in_snapshot_.store(in_snapshot, std::memory_order_relaxed);
  }
  void SetJoined() { has_joined_.store(true, std::memory_order_relaxed); }
  [[nodiscard]] bool has_joined() const { return has_joined_.load(std::memory_order_relaxed); }

  // ---- any thread ----
  [[nodiscard]] const EngineWork& engine_work() const { return engine_work_; }
  [[nodiscard]] TrafficWatch& traffic() { return traffic_; }
  void WakeService();

  // AeronThreadHost
  void OnIoThread() override;
  void WaitForIo() override;
  void WatchSocket(int fd, std::uint16_t port) override { sockets_.Watch(fd, port); }
  std::uint64_t ReadablePorts() override;
  void OnServiceThread() override;
  void WaitForCommits() override;
  void WakeIo() override;
  void WakeConsensus() override;

 private:
  [[nodiscard]] bool IsShared() const { return options_.cores.driver == kNoCore; }
  // The current max sleep of a thread that sleeps for `usual_ns` outside elections and snapshots.
  [[nodiscard]] std::int64_t MaxSleepNs(std::int64_t usual_ns) const;
  // Threads do not spin during a replay: it takes long, and other nodes on the same machine may
  // need the cores for their own replay.
  [[nodiscard]] bool StaysAwake() const {
    return !in_election_.load(std::memory_order_relaxed) &&
           traffic_.StaysAwake(options_.clock->MonotonicNs());
  }
  // Sets the priority of a thread that sends or receives heartbeats. Such a thread outranks the
  // others, except under heavy traffic.
  void SetUrgency(const char* thread, bool& is_urgent) const;

  const AeronOptions& options_;
  EngineWork engine_work_;
  Waker* engine_waker_ = nullptr;
  Waker* sequencer_waker_ = nullptr;
  Waker io_waker_;
  SocketWaiter sockets_;
  // Set while the I/O thread runs the sequencer's loop, or is about to.
  std::atomic<const std::function<void()>*> shared_loop_{nullptr};

  ListeningClock listening_clock_;
  TrafficWatch traffic_;
  bool io_is_urgent_ = false;          // used only by the I/O thread
  bool consensus_is_urgent_ = false;   // used only by the sequencer thread
  std::int64_t heartbeat_due_ns_ = 0;  // used only by the sequencer thread

  // Any thread increments `*_work_` to give the owning thread work. Only the owning thread uses
  // `*_work_seen_`.
  std::atomic<std::uint64_t> service_work_{0};
  std::uint64_t service_work_seen_ = 0;
  std::atomic<std::uint64_t> consensus_work_{0};
  std::uint64_t consensus_work_seen_ = 0;
  std::atomic<std::uint64_t> io_work_{0};
  std::uint64_t io_work_seen_ = 0;

  std::atomic<bool> in_election_{true};
  std::atomic<bool> in_snapshot_{false};
  std::atomic<bool> has_joined_{false};  // the first election is over
};

}  // namespace lockstep
