#include "testing/continuity/scheduler.h"

#include <fmt/format.h>
#include <ucontext.h>

#include <cstdio>
#include <utility>

#include "base/assert.h"
#include "base/os/large_buffer.h"
#include "base/time_units.h"

namespace lockstep::continuity {
namespace {

constexpr std::size_t kStackBytes = std::size_t{1} << 20U;
constexpr std::int64_t kFirstWallNs = 1'800'000'000 * kNsPerSecond;

Scheduler* current_scheduler = nullptr;
ucontext_t scheduler_context;
std::vector<LargeBuffer> spare_stacks;  // reused, because page faults are slow

}  // namespace

struct Scheduler::Thread {
  Process* process = nullptr;
  std::function<void()> work;  // null: the thread has ended
  LargeBuffer stack;
  ucontext_t context{};
  const void* key = nullptr;  // for which it waits
  Events::iterator resumption;
};

Scheduler::Scheduler(std::uint64_t seed, bool is_traced)
    : is_traced_(is_traced), random_(seed), entropy_(~seed) {
  current_scheduler = this;
}

Scheduler::~Scheduler() { current_scheduler = nullptr; }

Scheduler* Scheduler::Current() { return current_scheduler; }

std::int64_t Scheduler::wall_ns() const { return kFirstWallNs + now_ns_; }

std::int64_t Scheduler::Between(std::int64_t min, std::int64_t max) {
  return min + static_cast<std::int64_t>(random_() % static_cast<std::uint64_t>(max - min + 1));
}

void Scheduler::Trace(std::string_view text) const {
  if (is_traced_) {
    fmt::print(stderr, "{:6} {}: {}\n", now_ns_ / kNsPerMs, process_->host, text);
  }
}

void Scheduler::Run(std::function<void()> main) {
  const ThreadId first = Spawn(NewProcess("world"), std::move(main));
  while (threads_[first]->work != nullptr) {
    const auto due = events_.extract(events_.begin());
    LOCKSTEP_ASSERT(due.key() < kForever);  // a deadlock
    // Each event takes time, so that no two requests have the same timestamp.
    now_ns_ = (due.key() > now_ns_ ? due.key() : now_ns_) + kNsPerUs;
    process_ = due.mapped().process;
    thread_ = due.mapped().thread;
    if (thread_ == nullptr) {
      due.mapped().work();
    } else {
      swapcontext(&scheduler_context, &thread_->context);
      if (thread_->work == nullptr) {
        spare_stacks.push_back(std::move(thread_->stack));
      }
      thread_ = nullptr;
    }
    DrainRings();
  }
}

void Scheduler::DrainRings() {
  for (bool has_work = process_->has_loop && process_->is_alive; std::exchange(has_work, false);) {
    for (const Process::Ring& ring : process_->rings) {
      if (!ring.is_empty()) {
        ring.drain();
        has_work = true;
      }
    }
  }
}

Process& Scheduler::NewProcess(std::string host) {
  return processes_.emplace_back(Process{.host = std::move(host)});
}

void Scheduler::Kill(Process& process) {
  process.is_alive = false;
  process.early_work.clear();
  for (auto& [due_ns, event] : events_) {
    if (event.process == &process) {
      event.work = [] {};
    }
  }
  Notify(&process);
}

void Scheduler::After(std::int64_t delay_ns, Process& process, std::function<void()> work) {
  if (process.is_alive) {
    events_.emplace(now_ns_ + delay_ns, Event{&process, nullptr, std::move(work)});
  }
}

void Scheduler::ResumeAfter(std::int64_t delay_ns, Thread& thread) {
  thread.resumption = events_.emplace(now_ns_ + delay_ns, Event{thread.process, &thread, nullptr});
}

void Scheduler::ThreadMain() {
  Thread& thread = *Sim().thread_;
  thread.work();
  thread.work = nullptr;
  Sim().Notify(&thread);
}

Scheduler::ThreadId Scheduler::Spawn(Process& process, std::function<void()> work) {
  if (spare_stacks.empty()) {
    spare_stacks.push_back(MakeLargeBuffer(kStackBytes));
  }
  Thread& thread = *threads_.emplace_back(std::make_unique<Thread>());
  thread.process = &process;
  thread.work = std::move(work);
  thread.stack = std::move(spare_stacks.back());
  spare_stacks.pop_back();
  getcontext(&thread.context);
  thread.context.uc_stack.ss_sp = thread.stack.get();
  thread.context.uc_stack.ss_size = kStackBytes;
  thread.context.uc_link = &scheduler_context;
  makecontext(&thread.context, ThreadMain, 0);
  ResumeAfter(0, thread);
  return threads_.size() - 1;
}

void Scheduler::Join(ThreadId id) {
  while (threads_[id]->work != nullptr) {
    Wait(threads_[id].get());
  }
}

bool Scheduler::Wait(const void* key, std::int64_t timeout_ns) {
  LOCKSTEP_ASSERT(thread_ != nullptr);  // an event loop must not block
  Thread& thread = *thread_;
  thread.key = key;
  waiting_.push_back(&thread);
  ResumeAfter(timeout_ns, thread);
  swapcontext(&thread.context, &scheduler_context);
  std::erase(waiting_, &thread);
  return thread.key != key;
}

void Scheduler::Notify(const void* key) {
  for (Thread* const thread : waiting_) {
    if (thread->key == key) {
      thread->key = nullptr;
      events_.erase(thread->resumption);
      ResumeAfter(0, *thread);
    }
  }
}

void SleepMs(std::int64_t duration_ms) { Sim().Wait(nullptr, duration_ms * kNsPerMs); }

}  // namespace lockstep::continuity
