#include "sequencer/members/peer_watcher.h"

#include <algorithm>
#include <cstddef>
#include <memory>
#include <utility>

#include "base/logging.h"
#include "base/os/smooth_clock.h"
#include "base/threads/thread_kind.h"
#include "client/rest/rest_client.h"
#include "client/rest/rest_request.h"
#include "sequencer/members/exit_watch.h"

namespace lockstep {
namespace {

constexpr std::int64_t kIntervalMs = 250;
constexpr std::int64_t kHurriedIntervalMs = 20;
constexpr std::int64_t kTimeoutMs = 1'000;
// A response that took longer than this says too little about the peer's clock.
constexpr std::int64_t kMaxClockSampleNs = 200'000'000;
constexpr std::size_t kRoundTripSamples = 8;

}  // namespace

PeerWatcher::PeerWatcher(const std::vector<MemberAddresses>& peers, const Clock& clock)
    : clock_(clock), peers_(peers.size()) {
  for (std::size_t i = 0; i < peers.size(); ++i) {
    peers_[i].addresses = peers[i];
  }
}

void PeerWatcher::Start(std::function<void(std::int32_t)> on_exit) {
  on_exit_ = std::move(on_exit);
  for (Peer& peer : peers_) {
    peer.heard_ns = clock_.MonotonicNs();
    peer.thread = std::thread([this, &peer] {
      ConfigureThread("peer-watch", ThreadKind::kLowLatency);
      Watch(peer);
    });
  }
}

void PeerWatcher::Stop() {
  stopping_ = true;
  WakeAll();
  for (Peer& peer : peers_) {
    if (peer.thread.joinable()) {
      peer.thread.join();
    }
  }
}

void PeerWatcher::PollFaster() {
  is_hurried_ = true;
  WakeAll();
}

void PeerWatcher::WakeAll() {
  for (Peer& peer : peers_) {
    peer.waker.Notify();
  }
}

bool PeerWatcher::Pause(Peer& peer, int connection) {
  // A proxy that exits looks like the node behind it. Only this thread writes `last`.
  const bool is_direct = peer.last && (peer.last->is_direct || !peer.addresses.peer.empty());
  const int watched = is_direct ? connection : -1;
  peer.waker.Arm();
  if (!stopping_ &&
      AwaitExit(watched, peer.waker.fd(), is_hurried_ ? kHurriedIntervalMs : kIntervalMs) &&
      on_exit_) {
    on_exit_(peer.addresses.id);
  }
  peer.waker.Disarm();
  return !stopping_;
}

// Two connections take turns. A process that dies with an unread request resets that connection,
// which proves nothing (exit_watch.h), so the other one must be idle.
void PeerWatcher::Watch(Peer& peer) {
  auto active = std::make_unique<RestClient>(peer.addresses.HttpAddress());
  auto idle = std::make_unique<RestClient>(peer.addresses.HttpAddress());
  RestRequest request = MakePublicRequest("/cluster/v1/status");
  request.api_key = peer.addresses.token;
  bool is_reported = false;
  do {
    std::swap(active, idle);
    const std::int64_t sent_ns = clock_.MonotonicNs();
    const auto response = active->Send(request, kTimeoutMs);
    const std::int64_t took_ns = clock_.MonotonicNs() - sent_ns;
    const std::int64_t machine_ns = MachineNsOf(clock_);
    // Often a typo in the settings. But the name may resolve later, so the node continues.
    const bool is_unknown = !response && response.error().code() == StatusCode::kInvalidArgument;
    if (is_unknown && !std::exchange(is_reported, true)) {
      LogWarning("cluster", "member {}: {}", peer.addresses.id, response.error().message());
    }
    if (!response || response->status != 200) {
      continue;
    }
    auto status = ParseNodeStatus(response->body);
    if (status && status->is_public_part) {
      if (!std::exchange(is_reported, true)) {
        LogWarning("cluster", "member {} has another secret, and {}", peer.addresses.id,
                   kOnlyPublicStatus);
      }
    } else if (status && status->member == peer.addresses.id) {
      const std::lock_guard lock(mutex_);
      peer.heard_ns = clock_.MonotonicNs();
      // The peer read its clock at some moment between request and response.
      if (took_ns <= kMaxClockSampleNs) {
        peer.clock_offset_ns = machine_ns - took_ns / 2 - status->wall_ns;
        peer.clock_read_ns = peer.heard_ns;
      }
      peer.round_trips_ns.push_back(took_ns);
      if (peer.round_trips_ns.size() > kRoundTripSamples) {
        peer.round_trips_ns.pop_front();
      }
      peer.last = std::move(*status);
    }
  } while (Pause(peer, (idle->connection() >= 0 ? idle : active)->connection()));
}

std::vector<NodeStatus> PeerWatcher::Fresh(std::int64_t max_age_ns) const {
  const std::lock_guard lock(mutex_);
  const std::int64_t now_ns = clock_.MonotonicNs();
  std::vector<NodeStatus> fresh;
  for (const Peer& peer : peers_) {
    if (peer.last && now_ns - peer.heard_ns <= max_age_ns) {
      fresh.push_back(*peer.last);
    }
  }
  return fresh;
}

std::vector<std::int64_t> PeerWatcher::ClockOffsetsNs(std::int64_t max_age_ns) const {
  const std::scoped_lock lock(mutex_);
  const std::int64_t oldest_ns = clock_.MonotonicNs() - max_age_ns;
  std::vector<std::int64_t> offsets;
  for (const Peer& peer : peers_) {
    if (peer.clock_read_ns >= oldest_ns) {
      offsets.push_back(peer.clock_offset_ns);
    }
  }
  return offsets;
}

std::int64_t PeerWatcher::LongestRoundTripNs(std::int64_t max_age_ns) const {
  const std::scoped_lock lock(mutex_);
  const std::int64_t oldest_ns = clock_.MonotonicNs() - max_age_ns;
  std::int64_t longest_ns = 0;
  for (const Peer& peer : peers_) {
    // The first response on each connection includes the time to connect.
    if (peer.heard_ns >= oldest_ns && peer.round_trips_ns.size() > 2) {
      longest_ns = std::max(longest_ns, std::ranges::min(peer.round_trips_ns));
    }
  }
  return longest_ns;
}

std::vector<LogNeed> PeerWatcher::LogNeeds() const {
  const std::scoped_lock lock(mutex_);
  const std::int64_t now_ns = clock_.MonotonicNs();
  std::vector<LogNeed> needs;
  needs.reserve(peers_.size());
  for (const Peer& peer : peers_) {
    needs.push_back({.older_snapshot = peer.last ? peer.last->older_snapshot : 0,
                     .silent_ns = now_ns - peer.heard_ns});
  }
  return needs;
}

}  // namespace lockstep
