#include "bench/gateway/api_bench.h"

#include <fmt/format.h>
#include <time.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <ctime>
#include <functional>
#include <memory>
#include <span>
#include <stdexcept>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "auth/crypto/hmac.h"
#include "auth/key_store.h"
#include "base/clock.h"
#include "base/hex.h"
#include "base/limits.h"
#include "base/strong_id.h"
#include "base/threads/event_ring.h"
#include "base/threads/ingress_ring.h"
#include "client/command_builder.h"
#include "engine/matching_engine.h"
#include "gateway/binance/binance_gateway.h"
#include "history/api/history.h"
#include "market_data/feed.h"
#include "market_data/stream_feed.h"
#include "net/io_thread.h"
#include "net/web_handler.h"
#include "protocol/entry.h"
#include "sequencer/state_machine_driver.h"
#include "testing/support/bitcoin_market.h"
#include "testing/support/one_key.h"

namespace lockstep {
namespace {

constexpr int kOrdersPerRound = 512;
constexpr std::string_view kApiKey =
    "benchbenchbenchbenchbenchbenchbenchbenchbenchbenchbenchbenchbenc";
constexpr std::string_view kSecret = "secret";

struct ApiArguments {
  int rounds = 200;
  double target_us = 10;
  bool json = false;
};

double CpuSeconds() {
  timespec now{};
  clock_gettime(CLOCK_THREAD_CPUTIME_ID, &now);
  return static_cast<double>(now.tv_sec) + static_cast<double>(now.tv_nsec) * 1e-9;
}

// The gateway requires these interfaces, but the benchmark never calls them.
class NullServices final : public StreamFeed, public History {
 public:
  void SubscribeStream(SubscriberId, StreamSink&, std::string) override {}
  void UnsubscribeStream(SubscriberId, StreamSink&, std::string) override {}
  void ForgetStreams(SubscriberId, StreamSink&) override {}
  void Ask(MarketQuery, std::function<void(std::string)>) override {}
  void Ask(std::int64_t, std::function<void(const HistoryView&)>) override {}
};

class BodyRequest final : public HttpRequest {
 public:
  BodyRequest(std::string body, std::int64_t received_ns)
      : body_(std::move(body)), received_ns_(received_ns) {}
  [[nodiscard]] HttpMethod method() const override { return HttpMethod::kPost; }
  [[nodiscard]] std::string_view path() const override { return "/api/v3/order"; }
  [[nodiscard]] std::string_view query() const override { return {}; }
  [[nodiscard]] std::string_view body() const override { return body_; }
  [[nodiscard]] std::string_view Header(std::string_view name) const override {
    return name == "X-MBX-APIKEY" ? kApiKey : std::string_view();
  }
  [[nodiscard]] std::string_view peer_address() const override { return "127.0.0.1"; }
  [[nodiscard]] std::int64_t received_ns() const override { return received_ns_; }

 private:
  std::string body_;
  std::int64_t received_ns_;
};

struct Responses {
  std::uint64_t good = 0;
  std::size_t bytes = 0;
};

class CountingResponder final : public HttpResponder {
 public:
  explicit CountingResponder(Responses& responses) : responses_(responses) {}
  void Send(HttpReply reply) override {
    responses_.good += reply.status == 200 ? 1U : 0U;
    responses_.bytes += reply.body.size();
  }

 private:
  Responses& responses_;
};

BinanceGatewayConfig WithoutLimits() {
  BinanceGatewayConfig config;
  config.rate_limits = {.weight_per_minute = 0,
                        .raw_requests_per_5_minutes = 0,
                        .orders_per_10_seconds = 0,
                        .orders_per_day = 0};
  return config;
}

EngineLimits SmallEngine() {
  EngineLimits limits;
  limits.max_accounts = 16;
  limits.max_orders = 1U << 18U;
  limits.max_requests = 1U << 18U;
  return limits;
}

class GatewayHarness {
 public:
  GatewayHarness()
      : commands_(std::size_t{1} << 20U),
        queries_(std::size_t{1} << 16U),
        events_(std::size_t{1} << 22U, INT64_MAX, [] {}),
        engine_(SmallEngine(), events_),
        driver_(engine_, events_, clock_),
        gateway_(WithoutLimits(), {.clock = clock_,
                                   .keys = keys_,
                                   .commands = commands_,
                                   .queries = queries_,
                                   .reader = events_.Attach(),
                                   .feed = null_services_,
                                   .history = null_services_,
                                   .trading = trading_}) {
    driver_.OnLeadership(1, 0);
    CommandBuilder builder = CommandBuilder::WithoutRequestIds();
    CreateBitcoinMarket(builder, [this](auto command) { Apply(command); });
    Apply(builder.CreateAccount(1));
    Apply(builder.Deposit(1, 1, limits::kMaxAmount / 2, 1, 1));
    RunLoop();
  }

  // Builds distinct requests for new resting orders.
  std::vector<BodyRequest> BuildRequests() {
    const HmacSha256Key hmac(std::as_bytes(std::span(kSecret)));
    std::vector<BodyRequest> requests;
    for (int i = 0; i < kOrdersPerRound; ++i) {
      ++created_;
      std::string body = fmt::format(
          "symbol=BTCUSDT&side=BUY&type=LIMIT&timeInForce=GTC&quantity=0.00001&price={}.{:02}&"
          "newClientOrderId=x-{:016}&recvWindow=5000&timestamp={}",
          1 + created_ % 1'000, created_ % 100, created_, clock_.WallNs() / 1'000'000);
      body += "&signature=" + HexEncode(hmac.Sign({std::as_bytes(std::span(body))}));
      requests.emplace_back(std::move(body), clock_.WallNs());
    }
    return requests;
  }

  void Handle(const BodyRequest& request) {
    gateway_.rest().Handle(request, std::make_shared<CountingResponder>(responses_));
  }

  void RunEngine() {
    commands_.Read(
        [this](std::span<const std::byte> command) {
          Apply(command);
          return true;
        },
        SIZE_MAX);
  }

  void RunLoop() {
    while (trading_.Turn() != 0) {
    }
  }

  [[nodiscard]] const Responses& responses() const { return responses_; }

 private:
  void Apply(std::span<const std::byte> command) {
    std::array<std::byte, limits::kMaxBatchBytes> buffer{};
    EntryBuilder builder(buffer.data(), buffer.size());
    builder.Begin(1, 1, static_cast<std::uint64_t>(++position_));
    if (!builder.Add(command)) {
      throw std::runtime_error("a command does not fit an entry");
    }
    driver_.Apply(position_, clock_.WallNs(), builder.Finish());
  }

  SystemClock clock_;
  testing_support::OneKey keys_{std::string(kApiKey), AccountId(1),
                                kPermissionRead | kPermissionTrade, kSecret};
  NullServices null_services_;
  IoThread trading_;  // never started: the benchmark runs the loop itself
  IngressRing commands_;
  IngressRing queries_;
  EventRing events_;
  MatchingEngine engine_;
  StateMachineDriver driver_;
  BinanceGateway gateway_;
  Responses responses_;
  std::int64_t position_ = 0;
  std::uint64_t created_ = 0;
};

struct Cost {
  double in_ns = 0;
  double out_ns = 0;
};

// Returns the cost per order, as the median over all rounds.
Cost MeasureApi(int rounds) {
  GatewayHarness harness;
  std::vector<double> in;
  std::vector<double> out;
  for (int round = 0; round < rounds; ++round) {
    const std::vector<BodyRequest> requests = harness.BuildRequests();
    const double start = CpuSeconds();
    for (const BodyRequest& request : requests) {
      harness.Handle(request);
    }
    in.push_back(CpuSeconds() - start);
    harness.RunEngine();
    const double responses_start = CpuSeconds();
    harness.RunLoop();
    out.push_back(CpuSeconds() - responses_start);
  }
  if (harness.responses().good != static_cast<std::uint64_t>(rounds) * kOrdersPerRound) {
    throw std::runtime_error("a valid order was rejected");
  }
  const auto median_ns = [](std::vector<double>& seconds) {
    std::ranges::sort(seconds);
    return seconds[seconds.size() / 2] * 1e9 / kOrdersPerRound;
  };
  return {.in_ns = median_ns(in), .out_ns = median_ns(out)};
}

int Run(const ApiArguments& arguments) {
  const Cost cost = MeasureApi(arguments.rounds);
  const double sum_us = (cost.in_ns + cost.out_ns) / 1'000;
  const bool met = sum_us <= arguments.target_us;
  if (arguments.json) {
    fmt::print(
        "{{\"bench\":\"api\",\"rounds\":{},\"orders_at_a_time\":{},\"in_ns\":{:.0f},\"out_ns\":{:."
        "0f},"
        "\"target_us\":{:.1f},\"met\":{}}}\n",
        arguments.rounds, kOrdersPerRound, cost.in_ns, cost.out_ns, arguments.target_us, met);
  } else {
    fmt::print("A signed Binance API order, CPU time, median of {} rounds of {}\n",
               arguments.rounds, kOrdersPerRound);
    fmt::print("  request bytes to command in the ring   {:8.0f} ns\n", cost.in_ns);
    fmt::print("  events in the ring to response text    {:8.0f} ns\n", cost.out_ns);
    fmt::print("  together {:.2f} us (target at most {:.0f} us: {})\n", sum_us, arguments.target_us,
               met ? "met" : "missed");
  }
  return 0;
}

}  // namespace

void AddApiBench(CLI::App& bench, int& exit_code) {
  auto arguments = std::make_shared<ApiArguments>();
  CLI::App& command = *bench.add_subcommand(
      "api", "Cost of a signed order in the Binance gateway, without sockets");
  command.add_option("--rounds", arguments->rounds, "Rounds of 512 orders")
      ->check(CLI::Range(1, 400));
  command.add_flag("--json", arguments->json, "Print one JSON object instead of a table");
  command.callback([arguments, &exit_code] { exit_code = Run(*arguments); });
}

}  // namespace lockstep
