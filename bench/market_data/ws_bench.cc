#include "bench/market_data/ws_bench.h"

#include <fmt/format.h>
#include <sys/epoll.h>
#include <sys/prctl.h>
#include <time.h>
#include <unistd.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <array>
#include <charconv>
#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <ctime>
#include <expected>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <thread>
#include <utility>
#include <vector>

#include "base/clock.h"
#include "base/histogram.h"
#include "base/status.h"
#include "base/time_units.h"
#include "bench/common/bench_callback.h"
#include "bench/common/bench_socket.h"
#include "bench/common/web_bench_server.h"
#include "bench/market_data/bare_broadcast.h"

namespace lockstep {
namespace {

// The header of a frame with a payload of 126 to 65,535 bytes.
constexpr std::size_t kFrameHeaderBytes = 4;
// The payload is about as long as a trade message, and starts with its publish time in digits.
constexpr std::size_t kPayloadBytes = 150;
constexpr std::size_t kTimeDigits = 19;

struct WsBenchArguments {
  std::vector<int> subscribers = {1, 100, 1'000};
  double frames_per_second = 20'000;  // across all subscribers
  double seconds = 5;
  int busy_subscribers = 1'000;
  double busy_events_per_second = 1'000;  // 0: no run with a busy stream
  int loops = 1;
  bool json = false;
};

struct WsFigures {
  int subscribers = 0;
  bool is_bare = false;  // a bare send() loop instead of the real server
  double events_per_second = 0;
  Histogram latency_ns;         // one sample per event and subscriber
  double cpu_ns_per_frame = 0;  // in all threads but the subscribers'
};

struct WsLoad {
  int subscribers = 0;
  double events_per_second = 0;
  double seconds = 0;
};

std::int64_t CpuClockNs(clockid_t clock) {
  timespec time{};
  clock_gettime(clock, &time);
  return time.tv_sec * kNsPerSecond + time.tv_nsec;
}

std::int64_t OtherThreadsCpuNs() {
  return CpuClockNs(CLOCK_PROCESS_CPUTIME_ID) - CpuClockNs(CLOCK_THREAD_CPUTIME_ID);
}

// Reads the sockets of all subscribers on one thread.
class Subscribers {
 public:
  Status Connect(std::uint16_t port, int count) {
    epoll_ = epoll_create1(EPOLL_CLOEXEC);
    for (int i = 0; i < count; ++i) {
      LOCKSTEP_ASSIGN_OR_RETURN(auto socket, BenchSocket::Subscribe(port, "bench@trade"));
      epoll_event event{};
      event.events = EPOLLIN;
      event.data.u64 = readers_.size();
      epoll_ctl(epoll_, EPOLL_CTL_ADD, socket.fd(), &event);
      readers_.push_back({.socket = std::move(socket), .kept = {}});
    }
    return Status::Ok();
  }
  Subscribers() = default;
  ~Subscribers() { close(epoll_); }
  Subscribers(const Subscribers&) = delete;
  Subscribers& operator=(const Subscribers&) = delete;

  // Reads until `wanted` frames have arrived or a second passes in silence. Returns the count.
  std::uint64_t Read(std::uint64_t wanted, Histogram& latency_ns) {
    std::array<epoll_event, 256> events;
    while (frames_ < wanted) {
      const int ready = epoll_wait(epoll_, events.data(), static_cast<int>(events.size()), 1'000);
      if (ready <= 0) {
        break;
      }
      for (int i = 0; i < ready; ++i) {
        ReadFrom(readers_[events[static_cast<std::size_t>(i)].data.u64], latency_ns);
      }
    }
    return frames_;
  }

 private:
  struct Reader {
    BenchSocket socket;
    std::string kept;  // an incomplete frame
  };

  void ReadFrom(Reader& reader, Histogram& latency_ns) {
    reader.kept += reader.socket.Receive();
    const std::int64_t now_ns = clock_.MonotonicNs();
    std::size_t at = 0;
    for (; reader.kept.size() - at >= kFrameHeaderBytes + kPayloadBytes;
         at += kFrameHeaderBytes + kPayloadBytes) {
      const char* digits = reader.kept.data() + at + kFrameHeaderBytes;
      std::int64_t published_ns = 0;
      std::from_chars(digits, digits + kTimeDigits, published_ns);
      latency_ns.Record(now_ns - published_ns);
      ++frames_;
    }
    reader.kept.erase(0, at);
  }

  const SystemClock clock_;
  std::vector<Reader> readers_;
  int epoll_ = -1;
  std::uint64_t frames_ = 0;
};

// Publishes at a fixed rate. Each event's latency is measured from its scheduled publish time.
using Publish = std::function<void(std::string payload)>;

void PublishAll(const Publish& publish, std::uint64_t events, double events_per_second) {
  const SystemClock clock;
  const std::int64_t started_ns = clock.MonotonicNs();
  for (std::uint64_t i = 0; i < events; ++i) {
    const auto due_ns =
        started_ns + static_cast<std::int64_t>(static_cast<double>(i) * 1e9 / events_per_second);
    for (std::int64_t wait_ns = due_ns - clock.MonotonicNs(); wait_ns > 0;
         wait_ns = due_ns - clock.MonotonicNs()) {
      const timespec pause = {wait_ns / kNsPerSecond, wait_ns % kNsPerSecond};
      nanosleep(&pause, nullptr);
    }
    std::string payload = fmt::format("{:0>19}", due_ns);
    payload.resize(kPayloadBytes, ' ');
    publish(std::move(payload));
  }
}

Result<WsFigures> MeasureWith(const Publish& publish, Subscribers& readers, const WsLoad& load) {
  WsFigures figures;
  figures.subscribers = load.subscribers;
  figures.events_per_second = load.events_per_second;
  const auto events =
      std::max<std::uint64_t>(static_cast<std::uint64_t>(load.events_per_second * load.seconds), 1);
  const std::int64_t cpu_before_ns = OtherThreadsCpuNs();
  std::thread publisher([&] { PublishAll(publish, events, figures.events_per_second); });
  const std::uint64_t wanted = events * static_cast<std::uint64_t>(load.subscribers);
  const std::uint64_t got = readers.Read(wanted, figures.latency_ns);
  publisher.join();
  if (got != wanted) {
    return Error(StatusCode::kIoError, fmt::format("only {} of {} frames arrived", got, wanted));
  }
  figures.cpu_ns_per_frame =
      static_cast<double>(OtherThreadsCpuNs() - cpu_before_ns) / static_cast<double>(wanted);
  return figures;
}

Result<WsFigures> RunServer(const WsLoad& load, int loops) {
  LOCKSTEP_ASSIGN_OR_RETURN(auto server, WebBenchServer::Start(loops));
  Subscribers readers;
  if (Status status = readers.Connect(server->port(), load.subscribers); !status.ok()) {
    return std::unexpected(status);
  }
  BenchFeed& feed = server->feed();
  while (feed.subscribers() < static_cast<std::size_t>(load.subscribers)) {
    usleep(1'000);
  }
  return MeasureWith([&feed](std::string payload) { feed.Publish(std::move(payload)); }, readers,
                     load);
}

Result<WsFigures> RunBare(const WsLoad& load) {
  LOCKSTEP_ASSIGN_OR_RETURN(auto bare, BareBroadcast::Start(load.subscribers));
  Subscribers readers;
  if (Status status = readers.Connect(bare->port(), load.subscribers); !status.ok()) {
    return std::unexpected(status);
  }
  bare->AwaitSubscribers();
  auto figures =
      MeasureWith([&](const std::string& payload) { bare->Publish(payload); }, readers, load);
  if (figures) {
    figures->is_bare = true;
  }
  return figures;
}

double Us(std::int64_t ns) { return static_cast<double>(ns) / 1'000; }

void PrintTable(const std::vector<WsFigures>& all) {
  std::string text = fmt::format("{:<36}{:>11}{:>11}{:>11}{:>11}{:>11}\n", "microseconds", "p50",
                                 "p99", "p99.9", "max", "CPU/frame");
  for (const WsFigures& figures : all) {
    const Histogram& latency = figures.latency_ns;
    text += fmt::format(
        "{:<36}{:>11.1f}{:>11.1f}{:>11.1f}{:>11.1f}{:>11.2f}\n",
        figures.is_bare ? "… a bare loop of send()"
                        : fmt::format("{} subscribers, {:.0f} events/s", figures.subscribers,
                                      figures.events_per_second),
        Us(latency.Percentile(50)), Us(latency.Percentile(99)), Us(latency.Percentile(99.9)),
        Us(latency.Max()), figures.cpu_ns_per_frame / 1'000);
  }
  std::fputs(text.c_str(), stdout);
}

std::string JsonOf(const std::vector<WsFigures>& all, bool is_bare) {
  std::string text;
  for (const WsFigures& figures : all) {
    if (figures.is_bare != is_bare) {
      continue;
    }
    const Histogram& latency = figures.latency_ns;
    text += fmt::format(
        R"({}{{"subscribers":{},"events_per_second":{:.0f},"p50":{:.1f},"p99":{:.1f},)"
        R"("p999":{:.1f},"max":{:.1f},"count":{},"cpu_per_frame":{:.2f}}})",
        text.empty() ? "" : ",", figures.subscribers, figures.events_per_second,
        Us(latency.Percentile(50)), Us(latency.Percentile(99)), Us(latency.Percentile(99.9)),
        Us(latency.Max()), latency.count(), figures.cpu_ns_per_frame / 1'000);
  }
  return text;
}

// `busy`: the server's and the bare loop's figures for the busy stream, or nothing.
void Print(std::vector<WsFigures> all, const std::vector<WsFigures>& busy, bool json) {
  const double ratio = busy.empty() ? 0 : busy[0].cpu_ns_per_frame / busy[1].cpu_ns_per_frame;
  if (json) {
    fmt::print(R"({{"unit":"us","runs":[{}],"bare":[{}]{}}}{})", JsonOf(all, false),
               JsonOf(all, true),
               busy.empty() ? std::string()
                            : fmt::format(R"(,"busy":{{"run":{},"bare":{},"cpu_ratio":{:.3f}}})",
                                          JsonOf(busy, false), JsonOf(busy, true), ratio),
               "\n");
    return;
  }
  all.insert(all.end(), busy.begin(), busy.end());
  PrintTable(all);
  if (!busy.empty()) {
    fmt::print("CPU time for the busy stream, to a bare loop of send(): {:.3f}\n", ratio);
  }
}

Status RunBoth(const WsLoad& load, double bare_seconds, int loops, std::vector<WsFigures>& into) {
  LOCKSTEP_ASSIGN_OR_RETURN(auto server, RunServer(load, loops));
  LOCKSTEP_ASSIGN_OR_RETURN(auto bare, RunBare({.subscribers = load.subscribers,
                                                .events_per_second = load.events_per_second,
                                                .seconds = bare_seconds}));
  into.push_back(std::move(server));
  into.push_back(std::move(bare));
  return Status::Ok();
}

Status MeasureWs(const WsBenchArguments& arguments) {
  // Otherwise the kernel may wake this thread up to 50 µs late.
  prctl(PR_SET_TIMERSLACK, 1);
  std::vector<WsFigures> all;
  for (const int subscribers : arguments.subscribers) {
    // Limit the rate for a single subscriber to one event every 250 µs.
    const double rate = std::min(arguments.frames_per_second / subscribers, 4'000.0);
    LOCKSTEP_RETURN_IF_ERROR(RunBoth(
        {.subscribers = subscribers, .events_per_second = rate, .seconds = arguments.seconds},
        arguments.seconds, arguments.loops, all));
  }
  std::vector<WsFigures> busy;
  if (arguments.busy_events_per_second > 0) {
    // The bare loop falls several times behind, so it gets a fifth of the events.
    LOCKSTEP_RETURN_IF_ERROR(RunBoth({.subscribers = arguments.busy_subscribers,
                                      .events_per_second = arguments.busy_events_per_second,
                                      .seconds = arguments.seconds},
                                     arguments.seconds / 5, arguments.loops, busy));
  }
  Print(std::move(all), busy, arguments.json);
  return Status::Ok();
}

}  // namespace

void AddWsBench(CLI::App& bench, int& exit_code) {
  CLI::App& ws = *bench.add_subcommand(
      "ws", "Latency and CPU time of a market event from the feed to each WebSocket subscriber");
  auto arguments = std::make_shared<WsBenchArguments>();
  ws.add_option("--subscribers", arguments->subscribers, "Subscriber counts, one run each")
      ->delimiter(',');
  ws.add_option("--frames", arguments->frames_per_second,
                "Frames a second for all subscribers together; at most 4,000 events a second")
      ->capture_default_str();
  ws.add_option("--seconds", arguments->seconds, "Duration of each run")->capture_default_str();
  ws.add_option("--busy-subscribers", arguments->busy_subscribers,
                "Subscribers in the last run, whose stream is busy")
      ->check(CLI::PositiveNumber)
      ->capture_default_str();
  ws.add_option("--busy-events", arguments->busy_events_per_second,
                "Events a second in the last run; 0 omits the run")
      ->check(CLI::NonNegativeNumber)
      ->capture_default_str();
  ws.add_option("--loops", arguments->loops, "Stream loops that share the subscribers")
      ->check(CLI::PositiveNumber)
      ->capture_default_str();
  ws.add_flag("--json", arguments->json, "Print one JSON object instead of a table");
  SetBenchCallback(ws, exit_code, [arguments] { return MeasureWs(*arguments); });
}

}  // namespace lockstep
