// A tape with one symbol through Lockstep::engine, like `bench engine --no-client-ids --no-band`.
//
//  library_bench FLOW [RUNS] [COMMANDS_IN_A_CALL]
#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <span>
#include <vector>

#include "base/assert.h"
#include "base/strings.h"
#include "bench/engine/standard_flow.h"
#include "lockstep/engine.h"

namespace {

namespace engine = lockstep::engine;

constexpr std::uint32_t kMarket = 1;

struct TradeCounter final : engine::Listener {
  void OnTrade(const engine::Trade& trade) override {
    ++trades;
    volume += trade.quantity;
  }

  long long trades = 0;
  long long volume = 0;
};

void OpenMarket(engine::Engine& exchange) {
  constexpr std::int64_t kFunds = 1'000'000'000'000'000;
  LOCKSTEP_ASSERT(exchange.CreateAsset({.id = 1, .name = "BASE", .decimals = 0}).ok());
  LOCKSTEP_ASSERT(exchange.CreateAsset({.id = 2, .name = "QUOTE", .decimals = 8}).ok());
  const engine::Market market{.id = kMarket,
                              .name = "BASEQUOTE",
                              .base = 1,
                              .quote = 2,
                              .price_decimals = 6,
                              .maker_fee_ppm = 1'000,
                              .taker_fee_ppm = 1'000};
  LOCKSTEP_ASSERT(exchange.CreateMarket(market).ok());
  for (std::uint64_t account = 1; account <= 1'000; ++account) {
    LOCKSTEP_ASSERT(exchange.CreateAccount(account).ok() &&
                    exchange.Deposit(account, 1, kFunds).ok() &&
                    exchange.Deposit(account, 2, kFunds).ok());
  }
}

engine::Command CommandOf(const lockstep::FlowRecord& record) {
  using enum engine::Action;
  return {.action = record.type == 4   ? kReplace
                    : record.type == 3 ? kCancel
                                       : kPlace,
          .order = {.account = record.owner,
                    .market = kMarket,
                    .side = record.side == 1 ? engine::Side::kBuy : engine::Side::kSell,
                    .price = record.price,
                    .quantity = record.type == 4 ? 0 : record.quantity,
                    .time_in_force = engine::TimeInForce{record.type}},
          .order_id = record.order_id};
}

// Not inlined, so that callgrind can count its instructions. Returns the rejections.
[[gnu::noinline]] long long SendFlow(engine::Engine& exchange,
                                     std::span<const engine::Command> commands,
                                     std::size_t in_a_call) {
  std::vector<engine::Result> results(in_a_call);
  long long rejects = 0;
  for (std::size_t first = 0; first < commands.size(); first += in_a_call) {
    const std::size_t count = std::min(in_a_call, commands.size() - first);
    LOCKSTEP_ASSERT(exchange.ExecuteAll(commands.subspan(first, count), results).ok());
    rejects += std::ranges::count(std::span(results).first(count), false, &engine::Result::ok);
  }
  return rejects;
}

}  // namespace

int main(int count, char** arguments) {
  const auto flow = lockstep::ReadStandardFlow(count > 1 ? arguments[1] : "FLOW");
  if (!flow) {
    std::fprintf(stderr, "library_bench: %s\n", flow.error().message().c_str());
    return 1;
  }
  std::vector<engine::Command> all(flow->records.size());  // as `bench engine` encodes them first
  std::ranges::transform(flow->records, all.begin(), CommandOf);
  const std::span<const engine::Command> records(all);
  const std::size_t commands = records.size() - flow->prefill;
  std::vector<double> rates(count > 2 ? std::max(lockstep::LeadingNumber(arguments[2], 1U), 1U)
                                      : 5);
  const std::size_t in_a_call =
      count > 3 ? std::max(lockstep::LeadingNumber(arguments[3], 1U), 1U) : 32;
  for (double& rate : rates) {
    TradeCounter counter;
    engine::Engine exchange(counter);
    OpenMarket(exchange);
    long long rejects = SendFlow(exchange, records.first(flow->prefill), in_a_call);
    const auto start = std::chrono::steady_clock::now();
    rejects += SendFlow(exchange, records.last(commands), in_a_call);
    const std::chrono::duration<double, std::micro> took = std::chrono::steady_clock::now() - start;
    rate = static_cast<double>(commands) / took.count();
    if (&rate == rates.data()) {
      std::printf("  tape        %lld trades, volume %lld; %lld rejects\n", counter.trades,
                  counter.volume, rejects);
    }
  }
  std::ranges::sort(rates);
  std::printf("  throughput  %.2f million commands a second (median of %zu runs)\n",
              rates[rates.size() / 2], rates.size());
}
