// Counts silence from other members only while this process is listening.
//
// Aeron starts an election when the leader, or the followers, have been silent for too long. It
// checks the clock before it reads pending messages. So a node whose threads were starved of CPU,
// or whose machine stalled, would replace a leader whose heartbeats are waiting in its sockets.
// With this class, a time-out advances only after the I/O thread has read the sockets and the
// consensus module has read the messages. Real silence is detected a few duty cycles later.
//
// Threads: OnIoCycle runs on the I/O thread, all other methods on the consensus module's thread.
// All times are monotonic.
#pragma once

#include <algorithm>
#include <array>
#include <atomic>
#include <cstddef>
#include <cstdint>

namespace lockstep {

class ListeningClock {
 public:
  // A shorter gap between two duty cycles has no effect.
  static constexpr std::int64_t kUsualLagNs = 30'000'000;
  // A duty cycle may read only one packet from each socket. A heartbeat waits behind fewer packets
  // than this, and a steady stream of other packets must not stop the clock.
  static constexpr std::size_t kMaxBacklogCycles = 16;

  // Call this when the I/O thread starts a duty cycle. `has_packets`: a socket is readable.
  void OnIoCycle(std::int64_t now_ns, bool has_packets) {
    if (!has_packets) {
      io_cycles_began_ns_.fill(now_ns);
    }
    std::int64_t& oldest_ns = io_cycles_began_ns_[io_cycles_++ % kMaxBacklogCycles];
    read_until_ns_.store(oldest_ns, std::memory_order_release);
    oldest_ns = now_ns;
  }

  // Call this after a wait that any packet would have ended: such a wait is listening too.
  // `waited_ns` must exclude the time by which the wait overran its time-out.
  void OnWait(std::int64_t waited_ns) { heard_until_ns_ += waited_ns; }

  // Call this when the consensus module starts a duty cycle. Returns how much of the elapsed time
  // does not count yet.
  [[nodiscard]] std::int64_t OnDutyCycle(std::int64_t now_ns) {
    if (counted_ns_ == 0) {
      counted_ns_ = now_ns;  // the first cycle
    }
    const std::int64_t heard_until_ns = heard_until_ns_;
    heard_until_ns_ = std::max(heard_until_ns, read_until_ns_.load(std::memory_order_acquire));
    counted_ns_ = std::max(counted_ns_, std::min(now_ns, heard_until_ns + kUsualLagNs));
    return now_ns - counted_ns_;
  }

 private:
  // Used only by the I/O thread.
  std::array<std::int64_t, kMaxBacklogCycles> io_cycles_began_ns_{};
  std::size_t io_cycles_ = 0;
  // The I/O thread has read all messages that arrived before read_until_ns_, and the consensus
  // module all that arrived before heard_until_ns_.
  std::atomic<std::int64_t> read_until_ns_{0};
  std::int64_t heard_until_ns_ = 0;
  std::int64_t counted_ns_ = 0;
};

}  // namespace lockstep
