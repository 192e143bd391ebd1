#include "bench/capacity_probe.h"

#include <poll.h>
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
#include <string_view>
#include <system_error>
#include <thread>
#include <utility>
#include <vector>

#include "base/histogram.h"
#include "base/os/machine_memory.h"
#include "base/os/posix_file.h"
#include "base/os/program_folder.h"
#include "base/os/sync_probe.h"
#include "bench/bench_socket.h"
#include "bench/open_order_memory.h"
#include "bench/processor_time.h"
#include "bench/rest_load.h"
#include "bench/signed_orders.h"
#include "bench/window_load.h"
#include "client/credentials.h"
#include "client/rest/rest_client.h"
#include "client/sbe_client.h"
#include "testing/launch/local_exchange.h"

namespace lockstep {
namespace {

constexpr std::uint32_t kSymbol = 1;  // BTCUSDT of --dev
constexpr int kSyncs = 500;
constexpr std::uint64_t kFirstOrders = 10'000;  // they use memory and files for the first time
constexpr std::size_t kWindow = 1'024;
constexpr double kSecondsOfSbe = 4;
constexpr double kFirstSecondsOfRest = 0.5;
constexpr double kSecondsOfRest = 5;
// Requests are signed before they are sent, and no machine answers more on one connection port.
constexpr std::uint64_t kRestPerSecond = 80'000;
constexpr int kSubscribers = 100;
constexpr std::uint64_t kLoneOrders = 2'000;
constexpr int kPollMs = 100;
constexpr std::chrono::seconds kLongestHistory{30};

// What the exchange has used and counted up to a moment.
struct Reading {
  std::map<std::string, double> processor_seconds;
  std::map<std::string, double> metrics;  // by name, with all labels added up
};

struct Usage {
  std::map<std::string, double> processor_seconds;
  std::map<std::string, double> metrics;

  [[nodiscard]] double Of(const std::string& metric) const {
    const auto found = metrics.find(metric);
    return found == metrics.end() ? 0 : found->second;
  }
  // Processor time of threads with this name, for one of `count`.
  [[nodiscard]] std::int64_t NsOf(const std::string& thread, double count) const {
    const auto found = processor_seconds.find(thread);
    return found == processor_seconds.end() ? 0 : PerOne(found->second * 1e9, count);
  }
  [[nodiscard]] static std::int64_t PerOne(double all, double count) {
    return static_cast<std::int64_t>(all / std::max(1.0, count));
  }
};

std::map<std::string, double> ParseMetrics(std::string_view text) {
  std::map<std::string, double> metrics;
  while (!text.empty()) {
    const std::string_view line = text.substr(0, text.find('\n'));
    text.remove_prefix(std::min(text.size(), line.size() + 1));
    const std::size_t value_at = line.rfind(' ');
    if (line.starts_with('#') || value_at == std::string_view::npos) {
      continue;
    }
    double value = 0;
    std::from_chars(line.data() + value_at + 1, line.data() + line.size(), value);
    metrics[std::string(line.substr(0, line.find_first_of("{ ")))] += value;
  }
  return metrics;
}

std::int64_t BytesBelow(const std::string& directory) {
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

// WebSockets that read a stream and throw it away.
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
      auto socket = BenchSocket::Subscribe(port, "btcusdt@trade");
      if (!socket) {
        return socket.error();
      }
      waiting_.push_back({.fd = socket->fd(), .events = POLLIN, .revents = 0});
      sockets_.push_back(std::move(*socket));
    }
    thread_ = std::thread([this] { Read(); });
    return Status::Ok();
  }

 private:
  void Read() {
    while (!stopping_.load()) {
      if (poll(waiting_.data(), waiting_.size(), kPollMs) <= 0) {
        continue;
      }
      for (std::size_t i = 0; i < sockets_.size(); ++i) {
        if (waiting_[i].revents != 0 && sockets_[i].Receive().empty()) {
          waiting_[i].fd = -1;  // closed; poll ignores it
        }
      }
    }
  }

  std::vector<BenchSocket> sockets_;
  std::vector<pollfd> waiting_;
  std::atomic<bool> stopping_{false};
  std::thread thread_;
};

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
                               "orders_per_10_seconds = 0\norders_per_day = 0\n";
    auto exchange = LocalExchange::Start(BesideProgram("lockstep"), directory_ + "/data",
                                         {"--config", settings});
    if (!exchange) {
      return exchange.error();
    }
    exchange_ = std::move(*exchange);
    const auto keys = ReadKeysFile(exchange_->keys_path());
    if (!keys) {
      return keys.error();
    }
    keys_ = *keys;
    figures_.memory_of_process = ResidentBytes(exchange_->pid());
    const std::string& address = exchange_->http_address();
    std::from_chars(address.data() + address.rfind(':') + 1, address.data() + address.size(),
                    port_);
    return ConnectTraders(exchange_->sbe_address(), keys_, clients_);
  }

  Status MeasureSbe() {
    const auto first = Trade(kFirstOrders, kWindow);
    if (!first) {
      return first.error();
    }
    const auto orders = static_cast<std::uint64_t>(first->PerSecond() * kSecondsOfSbe);
    const auto before = Read();
    if (!before) {
      return before.error();
    }
    const auto traded = Trade(std::max(orders, kFirstOrders), kWindow);
    if (!traded) {
      return traded.error();
    }
    // In the long run, orders are taken as fast as history stores them.
    const auto late_s = AwaitHistory();
    if (!late_s) {
      return late_s.error();
    }
    const auto used = Since(*before);
    if (!used) {
      return used.error();
    }
    const auto count = static_cast<double>(traded->accepted);
    figures_.sbe = FiguresOf(*used, count, "sbe", "lockstep_gateway_");
    figures_.sbe.max_per_second = static_cast<std::int64_t>(count / (traded->seconds + *late_s));
    dense_ = *used;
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
    if (const auto first = load(kFirstSecondsOfRest)(); !first) {
      return first.error();
    }
    const auto run = load(kSecondsOfRest);
    const auto before = Read();
    if (!before) {
      return before.error();
    }
    const auto answered = run();
    if (!answered) {
      return answered.error();
    }
    if (answered->refused != 0) {
      return {StatusCode::kIoError,
              std::to_string(answered->refused) + " orders over REST were refused"};
    }
    const auto used = Since(*before);
    if (!used) {
      return used.error();
    }
    figures_.rest =
        FiguresOf(*used, static_cast<double>(answered->answered), "trading", "lockstep_web_");
    figures_.rest.max_per_second = static_cast<std::int64_t>(answered->PerSecond());
    return Status::Ok();
  }

  // Trades one after the other, which all subscribers see. Each order has its own log entry then.
  Status MeasureStreams() {
    ProbeSubscribers subscribers;
    if (Status status = subscribers.Connect(port_); !status.ok()) {
      return status;
    }
    const auto before = Read();
    if (!before) {
      return before.error();
    }
    if (const auto traded = Trade(kLoneOrders, clients_.size()); !traded) {
      return traded.error();
    }
    const auto used = Since(*before);
    if (!used) {
      return used.error();
    }
    const double messages = used->Of("lockstep_web_messages_sent_total");
    figures_.message_ns = used->NsOf("streams", messages);
    figures_.message_bytes = Usage::PerOne(used->Of("lockstep_web_sent_bytes_total"), messages);
    SolveLogBytes(*used);
    return Status::Ok();
  }

  Result<MachineFigures> Finish() {
    const auto all = Read();
    if (!all) {
      return std::unexpected(all.error());
    }
    const auto orders = all->metrics.find("lockstep_engine_commands_total");
    figures_.history_bytes_of_order =
        Usage::PerOne(static_cast<double>(BytesBelow(directory_ + "/data/history")),
                      orders == all->metrics.end() ? 0 : orders->second);
    exchange_.reset();
    figures_.memory_of_open_order = MeasureOpenOrderMemory();
    figures_.cores = sysconf(_SC_NPROCESSORS_ONLN);
    figures_.memory_bytes = UsableMemoryBytes();
    return figures_;
  }

 private:
  Result<WindowFigures> Trade(std::uint64_t orders, std::size_t window) {
    const std::array<SbeClient*, 2> both = {clients_[0].get(), clients_[1].get()};
    return RunWindow(both, kSymbol, orders, window);
  }

  Result<Reading> Read() {
    RestClient client(exchange_->http_address());
    const auto response = client.Send(MakePublicRequest("/metrics"));
    if (!response) {
      return std::unexpected(response.error());
    }
    return Reading{.processor_seconds = ProcessorSeconds(exchange_->pid()),
                   .metrics = ParseMetrics(response->body)};
  }

  // Returns after how many seconds everything was stored that has happened so far.
  Result<double> AwaitHistory() {
    const auto began = std::chrono::steady_clock::now();
    double happened = 0;
    for (;;) {
      auto now = Read();
      if (!now) {
        return std::unexpected(now.error());
      }
      happened = happened != 0 ? happened : now->metrics["lockstep_log_committed_position"];
      const std::chrono::duration<double> passed = std::chrono::steady_clock::now() - began;
      if (now->metrics["lockstep_history_stored_position"] >= happened ||
          passed > kLongestHistory) {
        return passed.count();
      }
      std::this_thread::sleep_for(std::chrono::milliseconds(kPollMs));
    }
  }

  Result<Usage> Since(const Reading& before) {
    const auto now = Read();
    if (!now) {
      return std::unexpected(now.error());
    }
    return Usage{.processor_seconds = UsedBetween(before.processor_seconds, now->processor_seconds),
                 .metrics = UsedBetween(before.metrics, now->metrics)};
  }

  static OrderFigures FiguresOf(const Usage& used, double count, const std::string& gateway_thread,
                                const std::string& gateway_metrics) {
    return {
        .gateway_ns = used.NsOf(gateway_thread, count),
        .sequencer_ns = used.NsOf("sequencer", count),
        .engine_ns = used.NsOf("engine", count),
        .router_ns = used.NsOf("router", count),
        .history_ns = used.NsOf("history", count),
        .all_ns = Usage::PerOne(SumOf(used.processor_seconds) * 1e9, count),
        .received_bytes = Usage::PerOne(used.Of(gateway_metrics + "received_bytes_total"), count),
        .sent_bytes = Usage::PerOne(used.Of(gateway_metrics + "sent_bytes_total"), count)};
  }

  // Bytes of the log = orders × a + entries × b, for many orders in an entry and for one.
  void SolveLogBytes(const Usage& lone) {
    const auto of_order = [](const Usage& used, const char* metric) {
      return used.Of(metric) / std::max(1.0, used.Of("lockstep_log_commands_total"));
    };
    constexpr const char* kBytes = "lockstep_log_committed_position";
    constexpr const char* kEntries = "lockstep_log_entries_total";
    const double more_entries = of_order(lone, kEntries) - of_order(dense_, kEntries);
    const double more_bytes = of_order(lone, kBytes) - of_order(dense_, kBytes);
    const double of_entry = more_entries > 0 ? std::max(0.0, more_bytes / more_entries) : 0;
    figures_.log_bytes_of_entry = static_cast<std::int64_t>(of_entry);
    figures_.log_bytes_of_order =
        static_cast<std::int64_t>(of_order(dense_, kBytes) - of_entry * of_order(dense_, kEntries));
  }

  const std::string directory_;
  std::unique_ptr<LocalExchange> exchange_;
  KeysFile keys_;
  std::uint16_t port_ = 0;  // of HTTP
  std::vector<std::unique_ptr<SbeClient>> clients_;
  Usage dense_;  // of the binary protocol under full load
  MachineFigures figures_;
};

}  // namespace

Result<MachineFigures> MeasureMachine(const std::string& directory,
                                      const std::function<void(const char* step)>& tell) {
  CapacityProbe probe(directory + "/lockstep-capacity-" + std::to_string(getpid()));
  const auto steps = std::to_array<std::pair<const char*, Status (CapacityProbe::*)()>>(
      {{"the disk", &CapacityProbe::MeasureDisk},
       {"the start of an exchange", &CapacityProbe::StartExchange},
       {"orders over the binary protocol", &CapacityProbe::MeasureSbe},
       {"market data to WebSockets", &CapacityProbe::MeasureStreams},
       {"orders over REST", &CapacityProbe::MeasureRest}});
  for (const auto& [name, measure] : steps) {
    tell(name);
    if (Status status = (probe.*measure)(); !status.ok()) {
      return Error(status.code(), std::string(name) + ": " + status.message());
    }
  }
  tell("memory");
  return probe.Finish();
}

}  // namespace lockstep
