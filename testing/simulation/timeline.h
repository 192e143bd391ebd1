// The time and randomness of a simulation run. Every action is an event on one timeline, and every
// random number comes from one seed, so a run is deterministic.
//
// Threads: one.
#pragma once

#include <algorithm>
#include <cstdint>
#include <functional>
#include <random>
#include <utility>
#include <vector>

#include "base/clock.h"

namespace lockstep::simulation {

class Timeline {
 public:
  using Work = std::function<void()>;

  explicit Timeline(std::uint64_t seed) : random_(seed) {}

  [[nodiscard]] std::int64_t now_ns() const { return now_ns_; }
  [[nodiscard]] std::uint64_t events() const { return events_; }

  // Calls `work` after `delay_ns`. Work due at the same time runs in the order of scheduling.
  void After(std::int64_t delay_ns, Work work) {
    std::uint32_t slot = 0;
    if (free_.empty()) {
      slot = static_cast<std::uint32_t>(works_.size());
      works_.push_back(std::move(work));
    } else {
      slot = free_.back();
      free_.pop_back();
      works_[slot] = std::move(work);
    }
    waiting_.push_back({now_ns_ + delay_ns, ++last_number_, slot});
    std::ranges::push_heap(waiting_, IsLater());
  }

  // Advances to the next event and runs it.
  void Step() {
    std::ranges::pop_heap(waiting_, IsLater());
    const Event next = waiting_.back();
    waiting_.pop_back();
    now_ns_ = next.at_ns;
    ++events_;
    const Work work = std::move(works_[next.slot]);
    free_.push_back(next.slot);
    work();
  }

  // From 0 to `bound` − 1.
  [[nodiscard]] std::uint64_t Below(std::uint64_t bound) { return random_() % bound; }
  [[nodiscard]] std::int64_t Between(std::int64_t min, std::int64_t max) {
    return min + static_cast<std::int64_t>(Below(static_cast<std::uint64_t>(max - min + 1)));
  }
  // True with probability 1 / `cases`.
  [[nodiscard]] bool OneIn(std::uint64_t cases) { return Below(cases) == 0; }

 private:
  struct Event {
    std::int64_t at_ns;
    std::uint64_t number;
    std::uint32_t slot;  // index into works_
  };
  // A function object, so that the heap algorithms inline it.
  struct IsLater {
    bool operator()(const Event& a, const Event& b) const {
      return a.at_ns != b.at_ns ? a.at_ns > b.at_ns : a.number > b.number;
    }
  };

  std::mt19937_64 random_;
  std::vector<Event> waiting_;  // a heap
  std::vector<Work> works_;
  std::vector<std::uint32_t> free_;  // unused slots in works_
  std::int64_t now_ns_ = 0;
  std::uint64_t last_number_ = 0;
  std::uint64_t events_ = 0;
};

// The clock of one machine.
class MachineClock final : public Clock {
 public:
  // The wall time at the start of a run.
  static constexpr std::int64_t kBeginNs = 1'800'000'000'000'000'000;

  explicit MachineClock(const Timeline& timeline) : timeline_(timeline) {}

  [[nodiscard]] std::int64_t WallNs() const override {
    return kBeginNs + timeline_.now_ns() + ahead_ns_;
  }
  [[nodiscard]] std::int64_t MonotonicNs() const override { return 1 + timeline_.now_ns(); }

  // Sets the wall clock's offset.
  void SetAhead(std::int64_t ahead_ns) { ahead_ns_ = ahead_ns; }

 private:
  const Timeline& timeline_;
  std::int64_t ahead_ns_ = 0;
};

}  // namespace lockstep::simulation
