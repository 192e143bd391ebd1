#include "bench/cluster/cluster_orders.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <expected>
#include <filesystem>
#include <memory>
#include <string>
#include <system_error>
#include <utility>
#include <vector>

#include "base/clock.h"
#include "base/status.h"
#include "base/time_units.h"
#include "bench/cluster/cluster_flood.h"
#include "bench/common/bench_cluster.h"
#include "bench/common/cpu_time.h"
#include "bench/common/open_loop.h"
#include "bench/common/window_load.h"
#include "client/credentials.h"
#include "client/rest/rest_client.h"
#include "client/rest/rest_request.h"
#include "client/sbe_client.h"
#include "sequencer/members/node_status.h"
#include "testing/launch/local_cluster.h"

namespace lockstep {
namespace {

constexpr std::uint32_t kClusterSymbol = 1;  // BTCUSDT, created by --dev
constexpr std::int64_t kTimeoutNs = 60'000 * kNsPerMs;
// The warm-up sends at most this many orders at full speed, so that Java compiles its hot code.
constexpr std::uint64_t kWarmUpOrders = 200'000;
constexpr double kWarmUpOrdersPerSecond = 20'000;
constexpr double kQuietCores = 0.2;

class ClusterOrders {
 public:
  explicit ClusterOrders(const ClusterOrdersOptions& options) : options_(options) {}
  ~ClusterOrders() {
    clients_.clear();
    cluster_.reset();
    std::error_code ignored;
    std::filesystem::remove_all(options_.directory, ignored);
  }
  ClusterOrders(const ClusterOrders&) = delete;
  ClusterOrders& operator=(const ClusterOrders&) = delete;

  Status Run() {
    Status status = Prepare();
    for (const auto step :
         {&ClusterOrders::WarmUp, &ClusterOrders::RoundTrips, &ClusterOrders::Idle,
          &ClusterOrders::Flood, &ClusterOrders::Restarts}) {
      status = status.ok() ? (this->*step)() : status;
    }
    if (!status.ok() && cluster_ != nullptr) {
      return {status.code(), status.message() + "\n" + cluster_->Tail()};
    }
    return status;
  }

  ClusterOrdersFigures& figures() { return figures_; }

 private:
  // Without a flood, which takes its own snapshots, one falls in the middle of the round trips.
  [[nodiscard]] std::string SnapshotSettings() const {
    if (options_.flood.orders > 0 || options_.seconds <= 0) {
      return {};
    }
    const int after_seconds = static_cast<int>(options_.warm_up_seconds + options_.seconds / 2) + 1;
    return "[snapshot]\ninterval_seconds = " + std::to_string(after_seconds) + "\n";
  }

  Status Prepare() {
    Status status = StartBenchCluster({.program = options_.program,
                                       .directory = options_.directory,
                                       .members = options_.members,
                                       .cluster_settings = options_.cluster_settings,
                                       .more_settings = SnapshotSettings(),
                                       .hosts = options_.hosts,
                                       .uses_wireguard = options_.uses_wireguard},
                                      cluster_, keys_);
    if (status.ok()) {
      status = Connect();
    }
    status = status.ok() ? AwaitMarket() : status;
    clients_.clear();
    return status;
  }

  Status Connect() {
    clients_.clear();
    LOCKSTEP_ASSIGN_OR_RETURN(const auto leader, cluster_->AwaitLeader());
    return ConnectTraders(cluster_->sbe_address(leader), keys_, clients_);
  }

  // The first leader creates the market shortly after its election, and rejects orders until then.
  // A new leader may reject a few too.
  Status AwaitMarket() {
    for (const std::int64_t start_ns = clock_.MonotonicNs();;) {
      const std::array<SbeClient*, 1> one = {clients_[0].get()};
      const auto responses = RunWindow(one, kClusterSymbol, 2, 1);
      if (responses && responses->rejected == 0) {
        return Status::Ok();
      }
      if (clock_.MonotonicNs() - start_ns > kTimeoutNs) {
        return responses ? Status(StatusCode::kUnavailable, "the market was not created")
                         : responses.error();
      }
      SleepNs(10 * kNsPerMs);
      if (Status status = responses ? Status::Ok() : Connect(); !status.ok()) {
        return status;
      }
    }
  }

  // A node also touches its rings and prepares log files during its first seconds.
  Status WarmUp() {
    const std::int64_t start_ns = clock_.MonotonicNs();
    FloodOptions burst = options_.flood;
    burst.orders =
        std::min(kWarmUpOrders, EvenCount(kWarmUpOrdersPerSecond * options_.warm_up_seconds));
    if (burst.orders == 0) {
      return Status::Ok();
    }
    if (const auto flood = FloodCluster(*cluster_, keys_, burst); !flood) {
      return flood.error();
    }
    // Thin traffic takes other code paths than a flood, so it always gets a part of the time.
    const auto steady =
        AtRate(std::max(options_.warm_up_seconds - Since(start_ns), options_.warm_up_seconds / 5));
    return steady ? Status::Ok() : steady.error();
  }

  // An even number of commands leaves no order in the book.
  static std::uint64_t EvenCount(double count) { return static_cast<std::uint64_t>(count / 2) * 2; }

  // Uses a new session, which has no unread events of earlier orders.
  Result<OpenLoopFigures> AtRate(double seconds) {
    if (Status status = Connect(); !status.ok()) {
      return std::unexpected(status);
    }
    // RunOpenLoop rounds the number of orders down.
    const double orders = static_cast<double>(EvenCount(options_.rate * seconds)) + 0.5;
    auto figures = RunOpenLoop(*clients_[0], kClusterSymbol, options_.rate, orders / options_.rate);
    clients_.clear();
    return figures;
  }

  Status RoundTrips() {
    LOCKSTEP_ASSIGN_OR_RETURN(auto figures, AtRate(options_.seconds));
    figures_.round_trip_ns = std::move(figures.round_trip_ns);
    return Status::Ok();
  }

  Status Flood() {
    if (options_.flood.orders == 0) {
      return Status::Ok();
    }
    const std::size_t first_line = cluster_->LineCount();
    LOCKSTEP_ASSIGN_OR_RETURN(auto flood, FloodCluster(*cluster_, keys_, options_.flood));
    if (flood.leader_changes > 0) {
      std::fputs(cluster_->Tail(cluster_->LineCount() - first_line).c_str(), stderr);
    }
    figures_.flood = std::move(flood);
    return Status::Ok();
  }

  Status Idle() {
    if (options_.idle_seconds <= 0) {
      return Status::Ok();
    }
    AwaitQuiet();
    figures_.idle_cores = CoresUsed(static_cast<std::int64_t>(options_.idle_seconds * 1e9));
    return Status::Ok();
  }

  // Cores that each node uses during the next `time_ns`.
  std::vector<double> CoresUsed(std::int64_t time_ns) {
    std::vector<double> cores;
    cores.reserve(static_cast<std::size_t>(cluster_->size()));
    for (int member = 0; member < cluster_->size(); ++member) {
      cores.push_back(-SumOf(CpuSecondsByThread(cluster_->pid(member))));
    }
    const std::int64_t start_ns = clock_.MonotonicNs();
    SleepNs(time_ns);
    for (int member = 0; member < cluster_->size(); ++member) {
      double& used = cores[static_cast<std::size_t>(member)];
      used = (used + SumOf(CpuSecondsByThread(cluster_->pid(member)))) / Since(start_ns);
    }
    return cores;
  }

  // Waits for the orders' background work, mostly in history, so it does not skew the next step.
  void AwaitQuiet() {
    const std::int64_t deadline_ns = clock_.MonotonicNs() + kTimeoutNs;
    while (std::ranges::max(CoresUsed(500 * kNsPerMs)) > kQuietCores &&
           clock_.MonotonicNs() < deadline_ns) {
    }
  }

  Status Restarts() {
    if (!options_.restarts) {
      return Status::Ok();
    }
    AwaitQuiet();
    LOCKSTEP_ASSIGN_OR_RETURN(const auto leader, cluster_->AwaitLeader());
    std::int64_t position = Committed();
    Status status;
    if (cluster_->size() > 1) {
      const int follower = (leader + 1) % cluster_->size();
      cluster_->Kill(follower);
      const std::int64_t start_ns = clock_.MonotonicNs();
      status = cluster_->Start(follower);
      status = status.ok() ? cluster_->AwaitReady(follower) : status;
      status = status.ok() ? AwaitApplied(position) : status;
      figures_.restart_one_seconds = Since(start_ns);
    }
    if (!status.ok()) {
      return status;
    }
    position = Committed();
    for (int member = 0; member < cluster_->size(); ++member) {
      cluster_->Kill(member);
    }
    const std::int64_t start_ns = clock_.MonotonicNs();
    for (int member = 0; status.ok() && member < cluster_->size(); ++member) {
      status = cluster_->Start(member);
    }
    status = status.ok() ? Connect() : status;
    status = status.ok() ? AwaitMarket() : status;
    figures_.first_response_seconds = Since(start_ns);
    status = status.ok() ? AwaitApplied(position) : status;
    figures_.restart_all_seconds = Since(start_ns);
    return status.ok() ? cluster_->AwaitAgreement() : status;
  }

  [[nodiscard]] double Since(std::int64_t start_ns) const {
    return static_cast<double>(clock_.MonotonicNs() - start_ns) / 1e9;
  }

  [[nodiscard]] Result<NodeStatus> FetchStatus(int member) const {
    RestClient client(cluster_->http_address(member));
    const auto response = client.Send(MakePublicRequest("/cluster/v1/status"));
    return response ? ParseNodeStatus(response->body) : std::unexpected(response.error());
  }

  // The highest committed log position that any node reports.
  [[nodiscard]] std::int64_t Committed() const {
    std::int64_t position = 0;
    for (int member = 0; member < cluster_->size(); ++member) {
      if (const auto status = FetchStatus(member)) {
        position = std::max(position, status->committed);
      }
    }
    return position;
  }

  // Waits until all nodes have applied this log position.
  Status AwaitApplied(std::int64_t position) {
    const std::int64_t deadline_ns = clock_.MonotonicNs() + kTimeoutNs;
    for (int member = 0; member < cluster_->size();) {
      const auto status = FetchStatus(member);
      if (status && status->applied >= position) {
        ++member;
      } else if (clock_.MonotonicNs() > deadline_ns) {
        return {StatusCode::kUnavailable, "a node did not catch up"};
      } else {
        SleepNs(5 * kNsPerMs);
      }
    }
    return Status::Ok();
  }

  const ClusterOrdersOptions& options_;
  SystemClock clock_;
  std::unique_ptr<LocalCluster> cluster_;
  KeysFile keys_;
  std::vector<std::unique_ptr<SbeClient>> clients_;  // the maker's and the taker's
  ClusterOrdersFigures figures_;
};

}  // namespace

Result<ClusterOrdersFigures> MeasureClusterOrders(const ClusterOrdersOptions& options) {
  ClusterOrders run(options);
  if (Status status = run.Run(); !status.ok()) {
    return std::unexpected(status);
  }
  return std::move(run.figures());
}

}  // namespace lockstep
