#include <CLI/CLI.hpp>
#include <cstdio>
#include <memory>
#include <string>

#include "apps/bots/bots.h"
#include "apps/bots/contract_bots.h"
#include "apps/common/command_error.h"
#include "apps/common/stop_request.h"
#include "apps/common/subcommands.h"
#include "base/exit_codes.h"
#include "protocol/contracts.h"

namespace lockstep {
namespace {

int RunBotsCommand(BotsOptions options, const std::string& keys_path) {
  auto keys = ReadKeysFile(keys_path);
  if (!keys) {
    return FailCommand("bots", keys.error().message(), kExitBadInput);
  }
  options.keys = *keys;
  const auto summary =
      (IsContractName(options.symbol) ? RunContractBots : RunBots)(options, WatchStopSignals());
  if (!summary) {
    return FailCommand("bots", summary.error().message());
  }
  std::fputs(summary->ToText(options.symbol).c_str(), stdout);
  return 0;
}

}  // namespace

void AddBotsCommand(CLI::App& root, int& exit_code) {
  CLI::App& bots =
      *root.add_subcommand("bots", "Trade one symbol with a maker and a taker, for demos");
  auto options = std::make_shared<BotsOptions>();
  auto keys_path = std::make_shared<std::string>();
  bots.add_option("--http", options->http_address, "REST and WebSocket API")->capture_default_str();
  bots.add_option("--keys", *keys_path, "File with the maker's and taker's keys (dev-keys.json)")
      ->required();
  bots.add_option("--symbol", options->symbol, "Symbol to trade; BTCUSDT.P is a perpetual contract")
      ->capture_default_str();
  bots.add_option("--price", options->start_price, "Initial price of a spot market")
      ->check(CLI::PositiveNumber)
      ->capture_default_str();
  bots.add_option("--seconds", options->seconds,
                  "Stop after this many seconds; 0: on SIGINT or SIGTERM");
  bots.add_option("--seed", options->seed, "Seed for the random prices")->capture_default_str();
  bots.callback(
      [options, keys_path, &exit_code] { exit_code = RunBotsCommand(*options, *keys_path); });
}

}  // namespace lockstep
