// The time and the chance of a simulated world. Everything that happens is an event on one timeline,
// and every random number comes from one seed, so a world repeats exactly.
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

  // Calls `work` in `delay_ns`. Work for the same moment happens in the order of the calls.
  void After(std::int64_t delay_ns, Work work) {
    std::uint32_t place = 0;
    if (free_.empty()) {
      place = static_cast<std::uint32_t>(works_.size());
      works_.push_back(std::move(work));
    } else {
      place = free_.back();
      free_.pop_back();
      works_[place] = std::move(work);
    }
    waiting_.push_back({now_ns_ + delay_ns, ++last_number_, place});
    std::ranges::push_heap(waiting_, IsLater());
  }

  // Goes to the next event and lets it happen.
  void Step() {
    std::ranges::pop_heap(waiting_, IsLater());
    const Event next = waiting_.back();
    waiting_.pop_back();
    now_ns_ = next.at_ns;
    ++events_;
    const Work work = std::move(works_[next.place]);
    free_.push_back(next.place);
    work();
  }

  // From 0 to `bound` − 1.
  [[nodiscard]] std::uint64_t Below(std::uint64_t bound) { return random_() % bound; }
  [[nodiscard]] std::int64_t Between(std::int64_t least, std::int64_t most) {
    return least + static_cast<std::int64_t>(Below(static_cast<std::uint64_t>(most - least + 1)));
  }
  // True in one of `cases` cases.
  [[nodiscard]] bool OneIn(std::uint64_t cases) { return Below(cases) == 0; }

 private:
  struct Event {
    std::int64_t at_ns;
    std::uint64_t number;
    std::uint32_t place;  // of its work
  };
  // An object, so that the heap's functions inline it.
  struct IsLater {
    bool operator()(const Event& a, const Event& b) const {
      return a.at_ns != b.at_ns ? a.at_ns > b.at_ns : a.number > b.number;
    }
  };

  std::mt19937_64 random_;
  std::vector<Event> waiting_;  // a heap
  std::vector<Work> works_;
  std::vector<std::uint32_t> free_;  // places in works_
  std::int64_t now_ns_ = 0;
  std::uint64_t last_number_ = 0;
  std::uint64_t events_ = 0;
};

// The clock of one machine.
class MachineClock final : public Clock {
 public:
  // The world begins at this time.
  static constexpr std::int64_t kBeginNs = 1'800'000'000'000'000'000;

  explicit MachineClock(const Timeline& timeline) : timeline_(timeline) {}

  [[nodiscard]] std::int64_t WallNs() const override {
    return kBeginNs + timeline_.now_ns() + ahead_ns_;
  }
  [[nodiscard]] std::int64_t MonotonicNs() const override { return 1 + timeline_.now_ns(); }

  // Sets the wall clock.
  void SetAhead(std::int64_t ahead_ns) { ahead_ns_ = ahead_ns; }

 private:
  const Timeline& timeline_;
  std::int64_t ahead_ns_ = 0;
};

}  // namespace lockstep::simulation
