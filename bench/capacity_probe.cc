#include "bench/capacity_probe.h"

#include <poll.h>
#include <sched.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <atomic>
#include <charconv>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <map>
#include <memory>
#include <sstream>
#include <system_error>
#include <thread>
#include <utility>
#include <vector>

#include "base/clock.h"
#include "base/histogram.h"
#include "base/os/machine_memory.h"
#include "base/os/posix_file.h"
#include "base/os/program_folder.h"
#include "base/os/sync_probe.h"
#include "base/time_units.h"
#include "bench/cluster/reference_load.h"
#include "bench/common/bench_socket.h"
#include "bench/common/cpu_time.h"
#include "bench/common/process_metrics.h"
#include "bench/common/rest_load.h"
#include "bench/common/signed_orders.h"
#include "bench/common/window_load.h"
#include "bench/engine/open_order_memory.h"
#include "client/credentials.h"
#include "client/sbe_client.h"
#include "testing/launch/local_exchange.h"

namespace lockstep {
namespace {

constexpr std::uint32_t kProbeSymbol = 1;  // BTCUSDT, created by --dev
constexpr int kSyncs = 500;
constexpr std::uint64_t kBatchedOrders = 10'000;
constexpr std::size_t kWindow = 1'024;
constexpr std::int64_t kSbeFloodNs = 4 * kNsPerSecond;
constexpr double kRestWarmUpSeconds = 0.5;
constexpr double kRestSeconds = 5;
// Requests are signed in advance for this rate, which no machine exceeds through one port.
constexpr std::uint64_t kRestPerSecond = 80'000;
constexpr int kSubscribers = 100;
constexpr std::uint64_t kUnbatchedOrders = 2'000;
// In a shorter step, a few stray clock ticks would look like a busy machine.
constexpr double kMinTicksOfStep = 400;
constexpr int kPollMs = 100;
constexpr std::chrono::seconds kHistoryTimeout{30};

// The exchange's CPU time and metrics at one moment.
struct Reading {
  std::map<std::string, double> cpu_seconds;
  std::map<std::string, double> metrics;  // by name, summed over all labels
};

struct Usage {
  std::map<std::string, double> cpu_seconds;
  std::map<std::string, double> metrics;

  [[nodiscard]] double Metric(const std::string& metric) const {
    const auto found = metrics.find(metric);
    return found == metrics.end() ? 0 : found->second;
  }
  // CPU time of the threads with this name, divided by `count`.
  [[nodiscard]] std::int64_t NsPerItem(const std::string& thread, double count) const {
    const auto found = cpu_seconds.find(thread);
    return found == cpu_seconds.end() ? 0 : PerItem(found->second * 1e9, count);
  }
  [[nodiscard]] static std::int64_t PerItem(double all, double count) {
    return static_cast<std::int64_t>(all / std::max(1.0, count));
  }
};

std::int64_t DirectoryBytes(const std::string& directory) {
  std::int64_t bytes = 0;
  std::error_code error;
  for (std::filesystem::recursive_directory_iterator entry(directory, error), end;
       !error && entry != end; entry.increment(error)) {
    std::error_code gone;  // history replaces its files
    if (entry->is_regular_file(gone)) {
      const auto size = entry->file_size(gone);
      bytes += gone ? 0 : static_cast<std::int64_t>(size);
    }
  }
  return bytes;
}

// WebSockets that read a stream and discard it.
class ProbeSubscribers {
 public:
  ~ProbeSubscribers() {
    stopping_.store(true);
    if (thread_.joinable()) {
      thread_.join();
    }
  }
  ProbeSubscribers() = default;
  ProbeSubscribers(const ProbeSubscribers&) = delete;
  ProbeSubscribers& operator=(const ProbeSubscribers&) = delete;

  Status Connect(std::uint16_t port) {
    for (int i = 0; i < kSubscribers; ++i) {
      LOCKSTEP_ASSIGN_OR_RETURN(auto socket, BenchSocket::Subscribe(port, "btcusdt@trade"));
      poll_fds_.push_back({.fd = socket.fd(), .events = POLLIN, .revents = 0});
      sockets_.push_back(std::move(socket));
    }
    thread_ = std::thread([this] { Read(); });
    return Status::Ok();
  }

 private:
  void Read() {
    while (!stopping_.load()) {
      if (poll(poll_fds_.data(), poll_fds_.size(), kPollMs) <= 0) {
        continue;
      }
      for (std::size_t i = 0; i < sockets_.size(); ++i) {
        if (poll_fds_[i].revents != 0 && sockets_[i].Receive().empty()) {
          poll_fds_[i].fd = -1;  // closed; poll ignores it
        }
      }
    }
  }

  std::vector<BenchSocket> sockets_;
  std::vector<pollfd> poll_fds_;
  std::atomic<bool> stopping_{false};
  std::thread thread_;
};

// Clock ticks of the cores that this process may use.
struct CoreTicks {
  double all = 0;
  double busy = 0;  // includes the time that a hypervisor gave to other guests
};

CoreTicks ReadCoreTicks() {
  cpu_set_t allowed{};
  sched_getaffinity(0, sizeof(allowed), &allowed);
  CoreTicks ticks;
  std::ifstream file("/proc/stat");
  std::string line;
  std::getline(file, line);  // the sum of all cores
  while (std::getline(file, line) && line.starts_with("cpu")) {
    std::istringstream fields(line.substr(3));
    std::size_t core = 0;
    std::array<double, 8> times{};
    fields >> core;
    for (double& time : times) {
      fields >> time;
    }
    // Interrupts do not count as busy, because the probe's own network and disk cause them.
    const auto [user, nice, system, idle, iowait, irq, softirq, steal] = times;
    if (CPU_ISSET(core, &allowed)) {
      ticks.busy += user + nice + system + steal;
      ticks.all += user + nice + system + steal + idle + iowait + irq + softirq;
    }
  }
  return ticks;
}

class CapacityProbe {
 public:
  explicit CapacityProbe(std::string directory) : directory_(std::move(directory)) {}
  ~CapacityProbe() {
    exchange_.reset();
    std::error_code ignored;
    std::filesystem::remove_all(directory_, ignored);
  }
  CapacityProbe(const CapacityProbe&) = delete;
  CapacityProbe& operator=(const CapacityProbe&) = delete;

  // Runs one step, and records how much of the cores other work took meanwhile.
  Status Run(Status (CapacityProbe::*step)()) {
    const CoreTicks before = ReadCoreTicks();
    const double own_before = OwnTicks();
    Status status = (this->*step)();
    const CoreTicks after = ReadCoreTicks();
    const double other = after.busy - before.busy - (OwnTicks() - own_before);
    const double all = std::max(after.all - before.all, kMinTicksOfStep);
    figures_.other_work_percent =
        std::max(figures_.other_work_percent, static_cast<std::int64_t>(100 * other / all));
    return status;
  }

  Status MeasureDisk() {
    if (Status status = MakeDirectories(directory_); !status.ok()) {
      return status;
    }
    Histogram sync_ns;
    Status status = MeasureSyncs(directory_, kSyncs, sync_ns);
    figures_.sync_ns = sync_ns.Percentile(50);
    return status;
  }

  Status StartExchange() {
    const std::string settings = directory_ + "/exchange.toml";
    std::ofstream(settings) << "[limits]\nweight_per_minute = 0\nrequests_per_5_minutes = 0\n"
                               "orders_per_10_seconds = 0\norders_per_day = 0\n"
                            << ReferenceLoad::kLimits;
    LOCKSTEP_RETURN_IF_ERROR(reference_->CreateKeys(directory_ + "/data"));
    LOCKSTEP_ASSIGN_OR_RETURN(exchange_,
                              LocalExchange::Start(BesideProgram("lockstep"), directory_ + "/data",
                                                   {"--config", settings}));
    LOCKSTEP_ASSIGN_OR_RETURN(keys_, ReadKeysFile(exchange_->keys_path()));
    figures_.process_memory = ResidentBytes(exchange_->pid());
    const std::string& address = exchange_->http_address();
    std::from_chars(address.data() + address.rfind(':') + 1, address.data() + address.size(),
                    port_);
    return reference_->OpenMarket(exchange_->sbe_address(), keys_.admin);
  }

  Status MeasureSbe() {
    LOCKSTEP_RETURN_IF_ERROR(reference_->Connect(exchange_->sbe_address()));
    LOCKSTEP_RETURN_IF_ERROR(reference_->FillBooks());
    const auto warm_up = static_cast<double>(reference_->TakeTally().accepted);
    LOCKSTEP_ASSIGN_OR_RETURN(const auto before, Read());
    LOCKSTEP_RETURN_IF_ERROR(reference_->Flood(SystemClock().MonotonicNs() + kSbeFloodNs));
    const auto count =
        static_cast<double>(std::exchange(reference_, nullptr)->TakeTally().accepted);
    // The sustained order rate is the rate at which history can store orders.
    LOCKSTEP_ASSIGN_OR_RETURN(const auto late_s, AwaitHistory());
    LOCKSTEP_ASSIGN_OR_RETURN(const auto used, Since(before));
    figures_.history_bytes_per_order = Usage::PerItem(
        static_cast<double>(DirectoryBytes(directory_ + "/data/history")), warm_up + count);
    figures_.sbe = ToOrderFigures(used, count, "sbe", "lockstep_gateway_");
    figures_.sbe.max_per_second = static_cast<std::int64_t>(count / (kSbeFloodNs / 1e9 + late_s));
    dense_ = used;
    return Status::Ok();
  }

  Status MeasureRest() {
    SignedOrders orders(exchange_->http_address(), keys_);
    const auto load = [&](double seconds) {
      const std::string requests =
          orders.Make(static_cast<std::uint64_t>(seconds * kRestPerSecond));
      return [&orders, port = port_, requests, seconds] {
        return RunRestLoad({.port = port,
                            .requests = requests,
                            .request_bytes = orders.request_bytes(),
                            .seconds = seconds});
      };
    };
    if (const auto first = load(kRestWarmUpSeconds)(); !first) {
      return first.error();
    }
    const auto run = load(kRestSeconds);
    LOCKSTEP_ASSIGN_OR_RETURN(const auto before, Read());
    LOCKSTEP_ASSIGN_OR_RETURN(const auto answered, run());
    if (answered.rejected != 0) {
      return {StatusCode::kIoError,
              std::to_string(answered.rejected) + " orders over REST were rejected"};
    }
    LOCKSTEP_ASSIGN_OR_RETURN(const auto used, Since(before));
    figures_.rest =
        ToOrderFigures(used, static_cast<double>(answered.answered), "trading", "lockstep_web_");
    figures_.rest.max_per_second = static_cast<std::int64_t>(answered.PerSecond());
    return Status::Ok();
  }

  // Sends one trade at a time, which all subscribers see. Each order then has its own log entry.
  Status MeasureStreams() {
    LOCKSTEP_RETURN_IF_ERROR(ConnectTraders(exchange_->sbe_address(), keys_, clients_));
    LOCKSTEP_ASSIGN_OR_RETURN(const auto first, Read());
    if (const auto traded = Trade(kBatchedOrders, kWindow); !traded) {
      return traded.error();
    }
    LOCKSTEP_ASSIGN_OR_RETURN(const auto batched, Since(first));
    ProbeSubscribers subscribers;
    if (Status status = subscribers.Connect(port_); !status.ok()) {
      return status;
    }
    LOCKSTEP_ASSIGN_OR_RETURN(const auto before, Read());
    if (const auto traded = Trade(kUnbatchedOrders, clients_.size()); !traded) {
      return traded.error();
    }
    LOCKSTEP_ASSIGN_OR_RETURN(const auto used, Since(before));
    const double messages = used.Metric("lockstep_web_messages_sent_total");
    figures_.message_ns = used.NsPerItem("streams", messages);
    figures_.message_bytes = Usage::PerItem(used.Metric("lockstep_web_sent_bytes_total"), messages);
    SolveLogBytes(batched, used);
    return Status::Ok();
  }

  Result<MachineFigures> Finish() {
    exchange_.reset();
    figures_.memory_per_open_order = MeasureOpenOrderMemory();
    figures_.cores = sysconf(_SC_NPROCESSORS_ONLN);
    figures_.memory_bytes = UsableMemoryBytes();
    return figures_;
  }

 private:
  [[nodiscard]] double OwnTicks() const {
    const double exchange = exchange_ == nullptr ? 0 : CpuSecondsWithChildren(exchange_->pid());
    return (CpuSecondsWithChildren(getpid()) + exchange) *
           static_cast<double>(sysconf(_SC_CLK_TCK));
  }

  Result<WindowFigures> Trade(std::uint64_t orders, std::size_t window) {
    const std::array<SbeClient*, 2> both = {clients_[0].get(), clients_[1].get()};
    return RunWindow(both, kProbeSymbol, orders, window);
  }

  Result<Reading> Read() {
    LOCKSTEP_ASSIGN_OR_RETURN(auto metrics, FetchMetrics(exchange_->http_address()));
    return Reading{.cpu_seconds = CpuSecondsByThread(exchange_->pid()),
                   .metrics = std::move(metrics)};
  }

  // Waits until history has stored everything committed so far. Returns the seconds that took.
  Result<double> AwaitHistory() {
    const auto started = std::chrono::steady_clock::now();
    double committed = 0;
    for (;;) {
      LOCKSTEP_ASSIGN_OR_RETURN(auto now, Read());
      committed = committed != 0 ? committed : now.metrics["lockstep_log_committed_position"];
      const std::chrono::duration<double> passed = std::chrono::steady_clock::now() - started;
      if (now.metrics["lockstep_history_stored_position"] >= committed ||
          passed > kHistoryTimeout) {
        return passed.count();
      }
      std::this_thread::sleep_for(std::chrono::milliseconds(kPollMs));
    }
  }

  Result<Usage> Since(const Reading& before) {
    LOCKSTEP_ASSIGN_OR_RETURN(const auto now, Read());
    return Usage{.cpu_seconds = UsedBetween(before.cpu_seconds, now.cpu_seconds),
                 .metrics = UsedBetween(before.metrics, now.metrics)};
  }

  static OrderFigures ToOrderFigures(const Usage& used, double count,
                                     const std::string& gateway_thread,
                                     const std::string& gateway_metrics) {
    return {.gateway_ns = used.NsPerItem(gateway_thread, count),
            .sequencer_ns = used.NsPerItem("sequencer", count),
            .engine_ns = used.NsPerItem("engine", count),
            .router_ns = used.NsPerItem("router", count),
            .history_ns = used.NsPerItem("history", count),
            .all_ns = Usage::PerItem(SumOf(used.cpu_seconds) * 1e9, count),
            .received_bytes =
                Usage::PerItem(used.Metric(gateway_metrics + "received_bytes_total"), count),
            .sent_bytes = Usage::PerItem(used.Metric(gateway_metrics + "sent_bytes_total"), count)};
  }

  // Solves log bytes = orders × a + entries × b. Two runs of the same orders give b, and the
  // reference workload gives a.
  void SolveLogBytes(const Usage& batched, const Usage& unbatched) {
    const auto per_order = [](const Usage& used, const char* metric) {
      return used.Metric(metric) / std::max(1.0, used.Metric("lockstep_log_commands_total"));
    };
    constexpr const char* kBytes = "lockstep_log_committed_position";
    constexpr const char* kEntries = "lockstep_log_entries_total";
    const double more_entries = per_order(unbatched, kEntries) - per_order(batched, kEntries);
    const double more_bytes = per_order(unbatched, kBytes) - per_order(batched, kBytes);
    const double per_entry = more_entries > 0 ? std::max(0.0, more_bytes / more_entries) : 0;
    figures_.log_bytes_per_entry = static_cast<std::int64_t>(per_entry);
    figures_.log_bytes_per_order = static_cast<std::int64_t>(
        per_order(dense_, kBytes) - per_entry * per_order(dense_, kEntries));
  }

  const std::string directory_;
  std::unique_ptr<LocalExchange> exchange_;
  KeysFile keys_;
  std::uint16_t port_ = 0;  // HTTP
  std::vector<std::unique_ptr<SbeClient>> clients_;
  std::unique_ptr<ReferenceLoad> reference_ = std::make_unique<ReferenceLoad>();
  Usage dense_;  // the binary protocol under full load
  MachineFigures figures_;
};

}  // namespace

Result<MachineFigures> MeasureMachine(const std::string& directory,
                                      const std::function<void(const char* step)>& on_step) {
  CapacityProbe probe(directory + "/lockstep-capacity-" + std::to_string(getpid()));
  const auto steps = std::to_array<std::pair<const char*, Status (CapacityProbe::*)()>>(
      {{"the disk", &CapacityProbe::MeasureDisk},
       {"exchange startup", &CapacityProbe::StartExchange},
       {"orders over the binary protocol", &CapacityProbe::MeasureSbe},
       {"market data to WebSockets", &CapacityProbe::MeasureStreams},
       {"orders over REST", &CapacityProbe::MeasureRest}});
  for (const auto& [name, measure] : steps) {
    on_step(name);
    if (Status status = probe.Run(measure); !status.ok()) {
      return Error(status.code(), std::string(name) + ": " + status.message());
    }
  }
  on_step("memory");
  return probe.Finish();
}

}  // namespace lockstep
