// Gives customers turns at a thread that they share. Only a few reads of each customer run at once,
// so however many one sends, another customer's read waits behind only those few.
//
// Threads: one.
#pragma once

#include <cstddef>
#include <functional>
#include <list>
#include <string>
#include <unordered_map>
#include <utility>

namespace lockstep {

class ReadTurns {
 public:
  // One read works on the other thread while the loop responds to the previous one.
  static constexpr std::size_t kMaxRunning = 2;
  static constexpr std::size_t kMaxWaiting = 16'384;

  // Calls `start` now, or in the customer's next turn. Returns false, and never calls it, if the
  // customer has kMaxWaiting reads waiting.
  [[nodiscard]] bool Begin(const std::string& customer, std::function<void()> start) {
    Line& line = lines_[customer];
    if (line.waiting.size() == kMaxWaiting) {
      return false;
    }
    if (line.running == kMaxRunning) {
      line.waiting.push_back(std::move(start));
    } else {
      ++line.running;
      start();
    }
    return true;
  }

  // Call once for each started read, after its `start` has returned.
  void End(const std::string& customer) {
    Line& line = lines_.at(customer);
    if (!line.waiting.empty()) {
      const std::function<void()> start = std::move(line.waiting.front());
      line.waiting.pop_front();
      start();
    } else if (--line.running == 0) {
      lines_.erase(customer);
    }
  }

 private:
  struct Line {
    std::size_t running = 0;
    std::list<std::function<void()>> waiting;
  };

  std::unordered_map<std::string, Line> lines_;
};

}  // namespace lockstep
