#include <CLI/CLI.hpp>
#include <cinttypes>
#include <cstdio>
#include <memory>
#include <string>

#include "apps/common/stop_request.h"
#include "apps/common/stop_signals.h"
#include "apps/common/subcommands.h"
#include "base/exit_codes.h"
#include "base/logging.h"
#include "net/address.h"
#include "services/feeder/feeder.h"

namespace lockstep {
namespace {

int RunFeederCommand(FeederOptions options, const std::string& addresses) {
  IgnorePassingSignals();
  const auto parsed = ParseAddressList(addresses);
  if (!parsed) {
    LogError("feeder", "{}", parsed.error().message());
    return kExitBadInput;
  }
  options.addresses = *parsed;
  const auto accepted = RunFeeder(options, WatchStopSignals());
  if (!accepted) {
    LogError("feeder", "{}", accepted.error().message());
    return kExitBadInput;
  }
  std::printf("%" PRIu64 " prices were accepted\n", *accepted);
  return *accepted == 0 ? kExitFailed : 0;
}

}  // namespace

void AddFeederCommand(CLI::App& root, int& exit_code) {
  CLI::App& feeder = *root.add_subcommand(
      "feeder", "Post other venues' prices to the index of a perpetual contract until SIGTERM");
  auto options = std::make_shared<FeederOptions>();
  auto addresses = std::make_shared<std::string>("127.0.0.1:8080");
  feeder
      .add_option("--http", *addresses,
                  "An edge, or all nodes of the contract's cluster, separated by commas")
      ->capture_default_str();
  feeder.add_option("--symbol", options->symbol, "The contract")->required();
  feeder
      .add_option(
          "--feed", options->feeds,
          "Once per feed: its key file and its source: binance:BTCUSDT, bitget:BTCUSDT, "
          "bitstamp:btcusdt, bybit:BTCUSDT, coinbase:BTC-USDT, gate:BTC_USDT, kraken:BTC/USDT, "
          "kucoin:BTC-USDT or okx:BTC-USDT, optionally followed by @ADDRESS to use another server; "
          "or file:prices.csv, optionally followed by ,time=COLUMN,price=COLUMN. "
          "Append ,multiply=1000 or ,divide=kraken:USDT/USD to convert the price")
      ->type_name("KEY SOURCE")
      ->required();
  feeder.add_option("--interval-ms", options->interval_ms, "Time between a feed's updates")
      ->check(CLI::Range(50, 5'000))
      ->capture_default_str();
  feeder.callback(
      [options, addresses, &exit_code] { exit_code = RunFeederCommand(*options, *addresses); });
}

}  // namespace lockstep
