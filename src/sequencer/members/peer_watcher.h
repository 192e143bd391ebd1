// Polls the other nodes for their status a few times a second. Each peer has its own thread, so
// that an unresponsive peer does not delay the others.
//
// Threads: the owner calls Start and Stop. Any thread may call the other methods.
#pragma once

#include <atomic>
#include <cstdint>
#include <deque>
#include <functional>
#include <mutex>
#include <optional>
#include <thread>
#include <vector>

#include "base/clock.h"
#include "base/threads/waker.h"
#include "sequencer/members/node_status.h"
#include "sequencer/members/purge_rule.h"

namespace lockstep {

class PeerWatcher {
 public:
  // `peers` are the other nodes. `clock` must outlive the watcher.
  PeerWatcher(const std::vector<MemberAddresses>& peers, const Clock& clock);
  ~PeerWatcher() { Stop(); }
  PeerWatcher(const PeerWatcher&) = delete;
  PeerWatcher& operator=(const PeerWatcher&) = delete;

  // Calls `on_exit(member)` on the peer's thread when its process exits (exit_watch.h).
  void Start(std::function<void(std::int32_t)> on_exit = nullptr);
  void Stop();
  // Polls many times a second from now on, because this node is waiting for the next leader.
  void PollFaster();

  // The status of each node that has responded within `max_age_ns`.
  [[nodiscard]] std::vector<NodeStatus> Fresh(std::int64_t max_age_ns) const;
  // This node's clock minus the clock of each node that has responded within `max_age_ns`.
  [[nodiscard]] std::vector<std::int64_t> ClockOffsetsNs(std::int64_t max_age_ns) const;
  // The round trip to the farthest of these nodes; 0: there is none.
  [[nodiscard]] std::int64_t LongestRoundTripNs(std::int64_t max_age_ns) const;
  // The part of the log that each peer needs; all of it if the peer has not responded since Start.
  [[nodiscard]] std::vector<LogNeed> LogNeeds() const;

 private:
  struct Peer {
    MemberAddresses addresses;
    std::optional<NodeStatus> last;
    std::int64_t heard_ns = 0;  // monotonic; before the first response: the time of Start
    std::int64_t clock_offset_ns = 0;
    std::int64_t clock_read_ns = INT64_MIN;  // monotonic; when the offset was measured
    // Of the latest responses. The shortest is the best estimate of pure network time.
    std::deque<std::int64_t> round_trips_ns;
    Waker waker;  // ends a pause
    std::thread thread;
  };
  void Watch(Peer& peer);
  // Waits until the next poll is due. False: Stop was called.
  bool Pause(Peer& peer, int connection);
  void WakeAll();

  const Clock& clock_;
  std::function<void(std::int32_t)> on_exit_;
  std::atomic<bool> stopping_{false};
  std::atomic<bool> is_hurried_{false};
  mutable std::mutex mutex_;  // guards what the peers have reported
  std::vector<Peer> peers_;
};

}  // namespace lockstep
