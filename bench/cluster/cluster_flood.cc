#include "bench/cluster/cluster_flood.h"

#include <unistd.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <expected>
#include <map>
#include <memory>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "base/clock.h"
#include "base/status.h"
#include "base/time_units.h"
#include "bench/common/bench_cluster.h"
#include "bench/common/cpu_time.h"
#include "bench/common/window_load.h"
#include "client/credentials.h"
#include "client/sbe_client.h"
#include "testing/launch/local_cluster.h"

namespace lockstep {
namespace {

class ClusterFlood {
 public:
  ClusterFlood(const LocalCluster& cluster, const KeysFile& keys, const FloodOptions& options)
      : cluster_(cluster), keys_(keys), options_(options) {}

  Status Run() {
    std::vector<CpuSeconds> before;
    before.reserve(static_cast<std::size_t>(cluster_.size()));
    for (int member = 0; member < cluster_.size(); ++member) {
      before.push_back(ReadCpuSeconds(member));
    }
    const double own_before = SumOf(CpuSecondsByThread(getpid()));
    start_ns_ = clock_.MonotonicNs();
    figures_.progress.push_back(Sample());
    LOCKSTEP_RETURN_IF_ERROR(SendAll());
    figures_.acknowledged = Sample();
    LOCKSTEP_RETURN_IF_ERROR(AwaitHistory());
    figures_.stored = Sample();

    const double us_per_order = 1e6 / static_cast<double>(options_.orders);
    for (int member = 0; member < cluster_.size(); ++member) {
      CpuSeconds used =
          UsedBetween(before[static_cast<std::size_t>(member)], ReadCpuSeconds(member));
      for (auto& [name, seconds] : used) {
        seconds *= us_per_order;
      }
      figures_.node_us.push_back(std::move(used));
    }
    figures_.client_us = (SumOf(CpuSecondsByThread(getpid())) - own_before) * us_per_order;
    return Status::Ok();
  }

  FloodFigures& figures() { return figures_; }

 private:
  using CpuSeconds = std::map<std::string, double>;

  static constexpr std::uint32_t kBtcUsdt = 1;  // created by --dev
  static constexpr std::uint64_t kFirstOrders = 500'000;
  static constexpr std::uint64_t kSteps = 10;
  // A longer flood reports its progress on stderr.
  static constexpr double kSilentSeconds = 10;
  static constexpr std::int64_t kStallLimitNs = 60 * kNsPerSecond;
  static constexpr std::int64_t kPollNs = 25 * kNsPerMs;

  // Orders in flight during an election have an unknown outcome. They do not count, and new orders
  // take their place.
  Status SendAll() {
    std::int64_t answered_ns = start_ns_;
    while (Answered() < options_.orders) {
      const std::uint64_t before = Answered();
      const Status status = SendToLeader();
      if (status.ok()) {
        break;
      }
      if (Answered() > before) {
        answered_ns = clock_.MonotonicNs();
        std::fprintf(stderr, "the flood was interrupted after %.1f s: %s\n", Seconds(),
                     status.message().c_str());
      }
      LOCKSTEP_RETURN_IF_ERROR(CheckNodesRun(cluster_));
      if (clock_.MonotonicNs() - answered_ns > kStallLimitNs) {
        return {StatusCode::kUnavailable, status.message()};
      }
      SleepNs(kPollNs);
    }
    figures_.leader_changes = CountLeaderChanges(cluster_, first_line_);
    return Status::Ok();
  }

  Status SendToLeader() {
    LOCKSTEP_ASSIGN_OR_RETURN(const auto leader, cluster_.AwaitLeader());
    std::vector<std::unique_ptr<SbeClient>> clients;
    LOCKSTEP_RETURN_IF_ERROR(ConnectTraders(cluster_.sbe_address(leader), keys_, clients));
    const std::array<SbeClient*, 2> both = {clients[0].get(), clients[1].get()};
    const std::uint64_t accepted_before = accepted_;
    const std::uint64_t rejected_before = figures_.rejected;
    auto sent = RunWindow(std::span(both).first(options_.trades ? 2 : 1), kBtcUsdt,
                          options_.orders - Answered(), options_.in_flight,
                          [&](const WindowFigures& so_far) {
                            accepted_ = accepted_before + so_far.accepted;
                            figures_.rejected = rejected_before + so_far.rejected;
                            SampleIfDue();
                          });
    if (!sent) {
      return sent.error();
    }
    figures_.round_trip_ns = std::move(sent->round_trip_ns);
    return Status::Ok();
  }

  void SampleIfDue() {
    if (figures_.first.seconds == 0 && Answered() >= std::min(kFirstOrders, options_.orders)) {
      figures_.first = Sample();
    }
    if (const std::uint64_t step = Answered() * kSteps / options_.orders; step > sampled_step_) {
      sampled_step_ = step;
      figures_.progress.push_back(Sample());
      if (Seconds() > kSilentSeconds) {
        std::fprintf(stderr, "%d %% acknowledged after %.1f s\n",
                     static_cast<int>(step * 100 / kSteps), Seconds());
      }
    }
  }

  Status AwaitHistory() {
    LOCKSTEP_ASSIGN_OR_RETURN(const double end, CommittedPosition(cluster_));
    LOCKSTEP_RETURN_IF_ERROR(AwaitOnAllNodes(cluster_, "lockstep_log_applied_position", end));
    figures_.applied_seconds = Seconds();
    return AwaitOnAllNodes(cluster_, "lockstep_history_stored_position", end);
  }

  [[nodiscard]] CpuSeconds ReadCpuSeconds(int member) const {
    CpuSeconds seconds = CpuSecondsByThread(cluster_.pid(member));
    const double in_threads = SumOf(seconds);
    // A child process writes each snapshot.
    seconds["(snapshots, other)"] = CpuSecondsWithChildren(cluster_.pid(member)) - in_threads;
    return seconds;
  }

  [[nodiscard]] FloodSample Sample() const {
    FloodSample sample = {.seconds = Seconds(), .accepted = accepted_};
    for (int member = 0; member < cluster_.size(); ++member) {
      sample.resident_bytes.push_back(ResidentBytes(cluster_.pid(member)));
    }
    return sample;
  }

  [[nodiscard]] std::uint64_t Answered() const { return accepted_ + figures_.rejected; }
  [[nodiscard]] double Seconds() const {
    return static_cast<double>(clock_.MonotonicNs() - start_ns_) / 1e9;
  }

  const LocalCluster& cluster_;
  const KeysFile& keys_;
  const FloodOptions& options_;
  const std::size_t first_line_ = cluster_.LineCount();
  SystemClock clock_;
  std::int64_t start_ns_ = 0;
  std::uint64_t accepted_ = 0;
  std::uint64_t sampled_step_ = 0;
  FloodFigures figures_;
};

}  // namespace

Result<FloodFigures> FloodCluster(const LocalCluster& cluster, const KeysFile& keys,
                                  const FloodOptions& options) {
  ClusterFlood flood(cluster, keys, options);
  if (Status status = flood.Run(); !status.ok()) {
    return std::unexpected(status);
  }
  return std::move(flood.figures());
}

}  // namespace lockstep
