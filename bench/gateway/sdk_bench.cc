#include "bench/gateway/sdk_bench.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/socket.h>
#include <unistd.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <cstring>
#include <expected>
#include <filesystem>
#include <memory>
#include <span>
#include <string>
#include <system_error>
#include <utility>
#include <vector>

#include "base/clock.h"
#include "base/histogram.h"
#include "base/os/program_folder.h"
#include "base/status.h"
#include "bench/common/bench_callback.h"
#include "client/command_builder.h"
#include "client/credentials.h"
#include "client/sbe_client.h"
#include "client/wire.h"
#include "lockstep/client.h"
#include "lockstep/orders.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "protocol/frame.h"
#include "testing/launch/local_exchange.h"

namespace lockstep {
namespace {

constexpr std::uint32_t kSdkSymbol = 1;  // BTCUSDT, created by --dev
constexpr std::int64_t kPriceTicks = 100'000;
constexpr std::int64_t kQuantityLots = 10'000;
constexpr double kMaxRatio = 1.10;

struct SdkBenchArguments {
  std::string directory;
  int pairs = 20;
  int round_trips = 1'000;
  bool json = false;
};

struct Pair {
  double raw_us = 0;
  double sdk_us = 0;
};

double MedianUs(const Histogram& ns) { return static_cast<double>(ns.Percentile(50)) / 1'000; }

double Median(std::vector<double> values) {
  std::ranges::sort(values);
  return values.empty() ? 0 : values[values.size() / 2];
}

// A minimal client: one blocking socket, one message out, one in.
class BareSocket {
 public:
  // Uses the connection of a client that has already logged on.
  explicit BareSocket(std::unique_ptr<SbeClient> client)
      : client_(std::move(client)), fd_(client_->fd()) {
    fcntl(fd_, F_SETFL, fcntl(fd_, F_GETFL) & ~O_NONBLOCK);
  }

  // Sends a command and waits for its ExecutionReport. Returns false if the connection broke.
  bool RoundTrip(std::span<const std::byte> command) {
    std::array<std::byte, 512> out{};
    WriteFrameHeader(out.data(), command.size());
    std::memcpy(out.data() + kFrameHeaderBytes, command.data(), command.size());
    const std::size_t length = kFrameHeaderBytes + command.size();
    if (send(fd_, out.data(), length, MSG_NOSIGNAL) != static_cast<ssize_t>(length)) {
      return false;
    }
    for (;;) {
      const ssize_t got = recv(fd_, in_.data() + held_, in_.size() - held_, 0);
      if (got <= 0) {
        return false;
      }
      held_ += static_cast<std::size_t>(got);
      if (ConsumeReport()) {
        return true;
      }
    }
  }

 private:
  bool ConsumeReport() {
    bool found = false;
    std::size_t at = 0;
    while (held_ - at >= kFrameHeaderBytes) {
      const std::span<const std::byte> rest(in_.data() + at, held_ - at);
      const std::size_t length = ReadFrameHeader(rest).length;
      if (rest.size() < length) {
        break;
      }
      found = found || TemplateIdOf(rest.subspan(kFrameHeaderBytes)) ==
                           sbe::ExecutionReport::sbeTemplateId();
      at += length;
    }
    std::memmove(in_.data(), in_.data() + at, held_ - at);
    held_ -= at;
    return found;
  }

  std::unique_ptr<SbeClient> client_;
  int fd_;
  std::array<std::byte, 65'536> in_{};
  std::size_t held_ = 0;
};

// Repeatedly places a resting order and cancels it. The first round trips are a warm-up.
template <class Place, class Cancel>
Result<double> MeasureSdk(int round_trips, Place place, Cancel cancel) {
  constexpr int kWarmUp = 50;
  const SystemClock clock;
  Histogram round_trip_ns;
  for (int i = -kWarmUp; i < round_trips; ++i) {
    const std::int64_t from_ns = clock.MonotonicNs();
    const bool done = i % 2 == 0 ? place() : cancel();
    const std::int64_t to_ns = clock.MonotonicNs();
    if (!done) {
      return Error(StatusCode::kIoError, "an order was not executed");
    }
    if (i >= 0) {
      round_trip_ns.Record(to_ns - from_ns);
    }
  }
  return MedianUs(round_trip_ns);
}

Result<double> MeasureRaw(const LocalExchange& exchange, const Credentials& key, int round_trips) {
  LOCKSTEP_ASSIGN_OR_RETURN(auto client, SbeClient::ConnectAs(exchange.sbe_address(), key));
  BareSocket socket(std::move(client));
  CommandBuilder commands;
  return MeasureSdk(
      round_trips,
      [&] {
        return socket.RoundTrip(commands.NewOrder({.symbol = kSdkSymbol,
                                                   .side = sbe::Side::BUY,
                                                   .price_ticks = kPriceTicks,
                                                   .quantity_lots = kQuantityLots,
                                                   .client_order_id = "bench"}));
      },
      [&] {
        return socket.RoundTrip(commands.CancelOrder(kSdkSymbol, {.client_order_id = "bench"}));
      });
}

Result<double> MeasureSdk(const LocalExchange& exchange, const Credentials& key, int round_trips) {
  sdk::ClientOptions options;
  options.nodes = {{.sbe = exchange.sbe_address(), .rest = exchange.http_address()}};
  options.api_key = key.api_key;
  options.api_secret = key.api_secret;
  std::string error;
  const auto client = sdk::Client::Open(std::move(options), error);
  if (client == nullptr) {
    return Error(StatusCode::kUnavailable, error);
  }
  sdk::NewOrder order;
  order.symbol = "BTCUSDT";
  order.price = {kPriceTicks, 2};
  order.quantity = {kQuantityLots, 5};
  order.client_order_id = "bench";
  const sdk::OrderRef placed{.order_id = 0, .client_order_id = "bench"};
  return MeasureSdk(
      round_trips, [&] { return client->PlaceOrder(order).ok(); },
      [&] { return client->CancelOrder("BTCUSDT", placed).ok(); });
}

Result<std::vector<Pair>> MeasurePairs(const SdkBenchArguments& arguments,
                                       const std::string& directory) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto exchange,
                            LocalExchange::Start(BesideProgram("lockstep"), directory + "/data"));
  LOCKSTEP_ASSIGN_OR_RETURN(const auto keys, ReadKeysFile(exchange->keys_path()));
  std::vector<Pair> pairs;
  for (int i = 0; i < arguments.pairs; ++i) {
    Pair pair;
    // Alternate which goes first, so that drift in the machine's speed affects both equally.
    for (const bool raw : {i % 2 == 0, i % 2 != 0}) {
      LOCKSTEP_ASSIGN_OR_RETURN(const auto median,
                                raw ? MeasureRaw(*exchange, keys.maker, arguments.round_trips)
                                    : MeasureSdk(*exchange, keys.maker, arguments.round_trips));
      (raw ? pair.raw_us : pair.sdk_us) = median;
    }
    pairs.push_back(pair);
  }
  return pairs;
}

void Print(const std::vector<Pair>& pairs, bool json) {
  std::vector<double> raw;
  std::vector<double> sdk;
  std::vector<double> ratios;
  std::string rows;
  for (const Pair& pair : pairs) {
    raw.push_back(pair.raw_us);
    sdk.push_back(pair.sdk_us);
    ratios.push_back(pair.sdk_us / pair.raw_us);
    rows +=
        json ? fmt::format(R"({}{{"raw":{:.1f},"sdk":{:.1f}}})", rows.empty() ? "" : ",",
                           pair.raw_us, pair.sdk_us)
             : fmt::format("{:>12.1f}{:>12.1f}{:>8.3f}\n", pair.raw_us, pair.sdk_us, ratios.back());
  }
  const double ratio = Median(ratios);
  const std::string text =
      json ? fmt::format(R"({{"unit":"us","raw_median":{:.1f},"sdk_median":{:.1f},"ratio":{:.3f},)"
                         R"("most_ratio":{:.2f},"pairs":[{}]}})"
                         "\n",
                         Median(raw), Median(sdk), ratio, kMaxRatio, rows)
           : fmt::format(
                 "median us   raw socket         SDK   ratio\n{}all pairs{:>14.1f}{:>12.1f}{:>8.3f}"
                 " (target: at most {:.2f})\n",
                 rows, Median(raw), Median(sdk), ratio, kMaxRatio);
  std::fputs(text.c_str(), stdout);
}

}  // namespace

void AddSdkBench(CLI::App& bench, int& exit_code) {
  CLI::App& sdk = *bench.add_subcommand(
      "sdk", "Round trip of an order through the SDK, compared with a bare socket");
  auto arguments = std::make_shared<SdkBenchArguments>();
  sdk.add_option("--pairs", arguments->pairs,
                 "Number of pairs; each measures the SDK and the socket")
      ->capture_default_str();
  sdk.add_option("--round-trips", arguments->round_trips, "Round trips per measurement")
      ->capture_default_str();
  sdk.add_option("--dir", arguments->directory,
                 "Directory for the exchange's data; default: the system's temporary directory");
  sdk.add_flag("--json", arguments->json, "Print one JSON object instead of a table");
  SetBenchCallback(sdk, exit_code, [arguments] {
    std::error_code ignored;
    const std::string directory =
        (arguments->directory.empty() ? std::filesystem::temp_directory_path().string()
                                      : arguments->directory) +
        "/lockstep-sdk-" + std::to_string(getpid());
    const auto pairs = MeasurePairs(*arguments, directory);
    std::filesystem::remove_all(directory, ignored);
    if (!pairs) {
      return pairs.error();
    }
    Print(*pairs, arguments->json);
    return Status::Ok();
  });
}

}  // namespace lockstep
