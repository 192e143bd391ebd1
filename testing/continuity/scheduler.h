// Simulated time, processes and threads. A thread is a coroutine that runs until it blocks, so a
// run depends only on its seed.
//
// Lifetime: one scheduler exists at a time, and the functions of platform.cc use it.
// Threads: the test's only real thread.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <random>
#include <string>
#include <string_view>
#include <vector>

namespace lockstep::continuity {

// One run of a program, from its start until it is killed.
struct Process {
  struct Ring {
    std::function<void()> drain;
    std::function<bool()> is_empty;
  };

  std::string host;
  bool is_alive = true;
  bool has_loop = false;                            // the event loop has started
  std::vector<std::function<void()>> early_work{};  // waits for the loop to start
  std::vector<Ring> rings{};                        // drained whenever the process has run
};

class Scheduler {
 public:
  static constexpr std::int64_t kForever = INT64_MAX / 2;
  using ThreadId = std::size_t;

  Scheduler(std::uint64_t seed, bool is_traced);
  ~Scheduler();
  Scheduler(const Scheduler&) = delete;
  Scheduler& operator=(const Scheduler&) = delete;

  // Null outside a run.
  [[nodiscard]] static Scheduler* Current();

  // Returns when `main` has ended. It must join all other threads.
  void Run(std::function<void()> main);

  [[nodiscard]] std::int64_t now_ns() const { return now_ns_; }
  [[nodiscard]] std::int64_t wall_ns() const;
  // Stalls every process for that long.
  void Skip(std::int64_t duration_ns) { now_ns_ += duration_ns; }
  [[nodiscard]] std::int64_t Between(std::int64_t min, std::int64_t max);
  [[nodiscard]] bool OneIn(std::int64_t count) { return Between(1, count) == 1; }
  // The product's random numbers.
  [[nodiscard]] std::uint64_t Entropy() { return entropy_(); }
  // Polling timers fire late, as on a busy machine. That varies their order, and saves most polls.
  [[nodiscard]] std::int64_t Lateness() { return Between(0, max_lateness_ns_); }
  void SetMaxLateness(std::int64_t lateness_ns) { max_lateness_ns_ = lateness_ns; }

  [[nodiscard]] bool is_traced() const { return is_traced_; }
  void Trace(std::string_view text) const;

  [[nodiscard]] Process& NewProcess(std::string host);
  [[nodiscard]] Process& process() const { return *process_; }
  // Discards the process's timers. Its threads go on, so that they can free its memory.
  void Kill(Process& process);
  // Runs `work`, which must not block, unless the process has been killed by then.
  void After(std::int64_t delay_ns, Process& process, std::function<void()> work);

  ThreadId Spawn(Process& process, std::function<void()> work);
  void Join(ThreadId id);
  // Blocks this thread until Notify(key). Returns false after the timeout.
  bool Wait(const void* key, std::int64_t timeout_ns = kForever);
  void Notify(const void* key);

 private:
  struct Thread;
  struct Event {
    Process* process;
    Thread* thread;  // to resume; null: `work` runs
    std::function<void()> work;
  };
  using Events = std::multimap<std::int64_t, Event>;

  static void ThreadMain();
  void ResumeAfter(std::int64_t delay_ns, Thread& thread);
  void DrainRings();

  const bool is_traced_;
  std::mt19937_64 random_;
  std::mt19937_64 entropy_;
  std::int64_t now_ns_ = 1;
  std::int64_t max_lateness_ns_ = 0;
  std::deque<Process> processes_;
  std::vector<std::unique_ptr<Thread>> threads_;
  std::vector<Thread*> waiting_;
  Events events_;
  Process* process_ = nullptr;
  Thread* thread_ = nullptr;  // null: an event loop runs
};

[[nodiscard]] inline Scheduler& Sim() { return *Scheduler::Current(); }
void SleepMs(std::int64_t duration_ms);

// Requires a container that is not empty.
template <class Container>
auto& AnyOf(Container& all) {
  return all[static_cast<std::size_t>(Sim().Between(1, static_cast<std::int64_t>(all.size()))) - 1];
}

}  // namespace lockstep::continuity
