// Polls the other nodes for their status a few times a second. Each peer has its own thread, so
// that an unresponsive peer does not delay the others.
//
// Threads: the owner calls Start and Stop. Any thread may call the other methods.
#pragma once

#include <atomic>
#include <condition_variable>
#include <cstdint>
#include <deque>
#include <mutex>
#include <optional>
#include <string>
#include <thread>
#include <vector>

#include "base/clock.h"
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

  void Start();
  void Stop();
  // Polls many times a second from now on, because this node is waiting for the next leader.
  void PollFaster();

  // The status of each node that has responded within `max_age_ns`.
  [[nodiscard]] std::vector<NodeStatus> Fresh(std::int64_t max_age_ns) const;
  // This node's clock minus the clock of each of these nodes.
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
    std::thread thread;
  };
  void Watch(Peer& peer);
  // False: Stop was called.
  bool Pause();

  const Clock& clock_;
  mutable std::mutex mutex_;
  std::condition_variable changed_;
  bool stopping_ = false;
  bool is_hurried_ = false;
  std::vector<Peer> peers_;
};

}  // namespace lockstep
