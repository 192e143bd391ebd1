#include "bench/cluster_orders.h"

#include <unistd.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <expected>
#include <filesystem>
#include <map>
#include <memory>
#include <span>
#include <string>
#include <system_error>
#include <utility>
#include <vector>

#include "base/clock.h"
#include "base/status.h"
#include "base/time_units.h"
#include "bench/bench_cluster.h"
#include "bench/cpu_time.h"
#include "bench/open_loop.h"
#include "bench/window_load.h"
#include "client/credentials.h"
#include "client/rest/rest_client.h"
#include "client/rest/rest_request.h"
#include "client/sbe_client.h"
#include "sequencer/members/node_status.h"
#include "testing/launch/local_cluster.h"

namespace lockstep {
namespace {

constexpr std::uint32_t kSymbol = 1;  // BTCUSDT, created by --dev
constexpr std::int64_t kTimeoutNs = 60'000 * kNsPerMs;
// Sent before the measurement, to warm up every code path.
constexpr std::uint64_t kWarmUpOrders = 20'000;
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
    for (const auto step : {&ClusterOrders::RoundTrips, &ClusterOrders::Idle, &ClusterOrders::Flood,
                            &ClusterOrders::Restarts}) {
      status = status.ok() ? (this->*step)() : status;
    }
    if (!status.ok() && cluster_ != nullptr) {
      return {status.code(), status.message() + "\n" + cluster_->Tail()};
    }
    return status;
  }

  ClusterOrdersFigures& figures() { return figures_; }

 private:
  Status Prepare() {
    Status status = StartBenchCluster({.directory = options_.directory,
                                       .members = options_.members,
                                       .cluster_settings = options_.cluster_settings},
                                      cluster_, keys_);
    if (status.ok()) {
      status = Connect();
    }
    return status.ok() ? AwaitMarket() : status;
  }

  Status Connect() {
    clients_.clear();
    const auto leader = cluster_->AwaitLeader();
    if (!leader) {
      return leader.error();
    }
    return ConnectTraders(cluster_->sbe_address(*leader), keys_, clients_);
  }

  // The first leader creates the market shortly after its election, and rejects orders until then.
  // A new leader may reject a few too.
  Status AwaitMarket() {
    for (const std::int64_t start_ns = clock_.MonotonicNs();;) {
      const std::array<SbeClient*, 1> one = {clients_[0].get()};
      const auto responses = RunWindow(one, kSymbol, 2, 1);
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

  Result<WindowFigures> Window(std::uint64_t orders) {
    std::array<SbeClient*, 2> clients = {clients_[0].get(), clients_[1].get()};
    return RunWindow(std::span(clients).first(options_.trades ? 2 : 1), kSymbol, orders,
                     options_.in_flight);
  }

  Status RoundTrips() {
    if (auto warm = Window(kWarmUpOrders); !warm) {
      return warm.error();
    }
    auto figures = RunOpenLoop(*clients_[0], kSymbol, options_.rate, options_.seconds);
    if (!figures) {
      return figures.error();
    }
    figures_.round_trip_ns = std::move(figures->round_trip_ns);
    return Status::Ok();
  }

  Status Flood() {
    std::vector<std::map<std::string, double>> before;
    before.reserve(static_cast<std::size_t>(cluster_->size()));
    for (int member = 0; member < cluster_->size(); ++member) {
      before.push_back(CpuSecondsByThread(cluster_->pid(member)));
    }
    const double own_before = SumOf(CpuSecondsByThread(getpid()));
    auto flood = Window(options_.orders);
    if (!flood) {
      return flood.error();
    }
    const double us_per_order = 1e6 / static_cast<double>(options_.orders);
    for (int member = 0; member < cluster_->size(); ++member) {
      auto used = UsedBetween(before[static_cast<std::size_t>(member)],
                              CpuSecondsByThread(cluster_->pid(member)));
      for (auto& [name, seconds] : used) {
        seconds *= us_per_order;
      }
      figures_.node_us.push_back(std::move(used));
    }
    figures_.client_us = (SumOf(CpuSecondsByThread(getpid())) - own_before) * us_per_order;
    figures_.flood = std::move(*flood);
    const std::int64_t end_ns = clock_.MonotonicNs();
    Status caught_up = AwaitApplied(Committed());
    figures_.lag_seconds = Since(end_ns);
    return caught_up;
  }

  Status Idle() {
    if (options_.idle_seconds <= 0) {
      return Status::Ok();
    }
    clients_.clear();
    AwaitQuiet();
    figures_.idle_cores = CoresUsed(static_cast<std::int64_t>(options_.idle_seconds * 1e9));
    return Connect();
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
    clients_.clear();
    AwaitQuiet();
    const auto leader = cluster_->AwaitLeader();
    if (!leader) {
      return leader.error();
    }
    std::int64_t position = Committed();
    Status status;
    if (cluster_->size() > 1) {
      const int follower = (*leader + 1) % cluster_->size();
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
