#include <CLI/CLI.hpp>
#include <cinttypes>
#include <cstdio>
#include <memory>
#include <string>

#include "apps/common/exit_codes.h"
#include "apps/common/stop_request.h"
#include "apps/common/subcommands.h"
#include "base/clock.h"
#include "base/status.h"
#include "client/credentials.h"
#include "demo/demo_bots.h"
#include "demo/past_log.h"
#include "net/address.h"

namespace lockstep {
namespace {

int FailDemo(const Status& status, int exit_code) {
  std::fprintf(stderr, "demo: %s\n", status.message().c_str());
  return exit_code;
}

int RunDemoHistory(const PastLogOptions& options) {
  const auto trades = WritePastLog(options, SystemClock().WallNs());
  if (!trades) {
    const bool is_in_use = trades.error().code() == StatusCode::kAlreadyExists;
    return FailDemo(trades.error(), is_in_use ? kExitBadInput : kExitFailed);
  }
  std::printf("generated %" PRIu64 " trades over %d d\n", *trades, options.days);
  return 0;
}

int RunDemoTrade(DemoBotsOptions options, const std::string& addresses,
                 const std::string& keys_path) {
  const auto parsed = ParseAddressList(addresses);
  const auto keys = ReadKeysFile(keys_path);
  if (!parsed || !keys) {
    return FailDemo(parsed ? keys.error() : parsed.error(), kExitBadInput);
  }
  options.addresses = *parsed;
  options.keys = *keys;
  options.on_ready = [] {
    std::puts("ready");
    std::fflush(stdout);
  };
  const auto summary = RunDemoBots(options, WatchStopSignals());
  if (!summary) {
    return FailDemo(summary.error(), kExitFailed);
  }
  std::fputs(summary->c_str(), stdout);
  return 0;
}

void AddDemoHistory(CLI::App& demo, int& exit_code) {
  CLI::App& history = *demo.add_subcommand(
      "history", "Write a log with generated past trades, for `exchange --dev --dev-feeds`");
  auto options = std::make_shared<PastLogOptions>();
  history.add_option("--data", options->directory, "Data directory; must be new or empty")
      ->required()
      ->check([](const std::string& path) { return path.empty() ? "the path is empty" : ""; });
  history.add_option("--days", options->days, "Length of the history")
      ->check(CLI::Range(1, 365))
      ->capture_default_str();
  history.add_option("--seed", options->seed, "Seed for the random prices")->capture_default_str();
  history.callback([options, &exit_code] { exit_code = RunDemoHistory(*options); });
}

void AddDemoTrade(CLI::App& demo, int& exit_code) {
  CLI::App& trade = *demo.add_subcommand(
      "trade", "Deposit play money for two bots, and trade the demo's markets until stopped");
  auto options = std::make_shared<DemoBotsOptions>();
  auto addresses = std::make_shared<std::string>("127.0.0.1:8080");
  auto keys_path = std::make_shared<std::string>();
  trade.add_option("--http", *addresses, "An exchange, or a cluster's nodes separated by commas")
      ->capture_default_str();
  trade.add_option("--keys", *keys_path, "File with the keys of --dev (dev-keys.json)")->required();
  trade.add_option("--seed", options->seed, "Seed for the random prices")->capture_default_str();
  trade.callback([options, addresses, keys_path, &exit_code] {
    exit_code = RunDemoTrade(*options, *addresses, *keys_path);
  });
}

}  // namespace

void AddDemoCommand(CLI::App& root, int& exit_code) {
  CLI::App& demo = *root.add_subcommand("demo", "Simulate several markets with play money");
  demo.require_subcommand(1);
  AddDemoHistory(demo, exit_code);
  AddDemoTrade(demo, exit_code);
}

}  // namespace lockstep
