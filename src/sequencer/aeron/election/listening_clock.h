// How much of a silence counts: only the time in which this process listened.
//
// Aeron begins an election when a leader, or the followers, were silent for too long. It looks at the
// clock before it reads the messages that have arrived. So a node whose threads got no core for that
// long, or whose machine stood still, would replace a leader whose heartbeats wait in its sockets.
// With this class, a time-out goes on only after the I/O thread has read the sockets and the
// consensus module has read the messages. A real silence is noticed a few turns later.
//
// Threads: OnIoTurn: I/O thread. OnTurn: the consensus module's thread. All times are monotonic.
#pragma once

#include <algorithm>
#include <atomic>
#include <cstdint>

namespace lockstep {

class ListeningClock {
 public:
  // Idle threads sleep for less. Shorter gaps make no difference.
  static constexpr std::int64_t kUsualLagNs = 30'000'000;

  // Call this when the I/O thread begins a turn, in which it reads its sockets.
  void OnIoTurn(std::int64_t now_ns) {
    read_until_ns_.store(io_turn_began_ns_, std::memory_order_release);
    io_turn_began_ns_ = now_ns;
  }

  // Call this when the consensus module begins a turn. Returns how much of the time until now does
  // not count yet.
  [[nodiscard]] std::int64_t OnTurn(std::int64_t now_ns) {
    if (counted_ns_ == 0) {
      counted_ns_ = now_ns;  // the first turn
    }
    const std::int64_t heard_until_ns = heard_until_ns_;
    heard_until_ns_ = read_until_ns_.load(std::memory_order_acquire);
    counted_ns_ = std::max(counted_ns_, std::min(now_ns, heard_until_ns + kUsualLagNs));
    return now_ns - counted_ns_;
  }

 private:
  std::int64_t io_turn_began_ns_ = 0;  // the I/O thread's
  // The I/O thread has read all messages that arrived before the first time, and the consensus module
  // all that arrived before the second one.
  std::atomic<std::int64_t> read_until_ns_{0};
  std::int64_t heard_until_ns_ = 0;
  std::int64_t counted_ns_ = 0;
};

}  // namespace lockstep
