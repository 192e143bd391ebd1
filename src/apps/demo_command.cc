#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <atomic>
#include <cinttypes>
#include <cstdio>
#include <memory>
#include <string>

#include "apps/common/command_error.h"
#include "apps/common/stop_request.h"
#include "apps/common/subcommands.h"
#include "apps/demo/custody/play_chain.h"
#include "apps/demo/custody/play_custody.h"
#include "apps/demo/demo_bots.h"
#include "apps/demo/launch/cluster_demo.h"
#include "apps/demo/launch/demo_options.h"
#include "apps/demo/launch/standalone_demo.h"
#include "apps/demo/past_log.h"
#include "base/clock.h"
#include "base/exit_codes.h"
#include "base/status.h"
#include "client/credentials.h"
#include "net/address.h"

namespace lockstep {
namespace {

void PrintDemoReady() {
  std::puts("ready");
  std::fflush(stdout);
}

std::string CheckDemoPath(const std::string& path) {
  return path.empty() ? "the path is empty" : "";
}

int RunWholeDemo(const DemoOptions& options) {
  const std::atomic<bool>& stop = WatchStopSignals();
  const Status status = (options.is_cluster ? RunClusterDemo : RunStandaloneDemo)(options, stop);
  if (status.ok()) {
    return 0;
  }
  return stop.load() && status.code() == StatusCode::kUnavailable ? kExitInterrupted
                                                                  : FailCommand("demo", status);
}

int RunDemoSend(const std::string& directory, const PlayTransfer& transfer) {
  auto chain =
      PlayChain::Open(fmt::format("{}/{}", directory, kPlayChainFile), PlayChain::IfMissing::kFail);
  if (!chain) {
    return FailCommand("demo", chain.error().message(), kExitBadInput);
  }
  const auto transaction = chain->Send(transfer.address, transfer.asset, transfer.amount);
  if (!transaction) {
    return FailCommand("demo", transaction.error());
  }
  std::puts(transaction->c_str());
  return 0;
}

int RunDemoHistory(const PastLogOptions& options) {
  const auto trades = WritePastLog(options, SystemClock().WallNs());
  if (!trades) {
    const bool is_in_use = trades.error().code() == StatusCode::kAlreadyExists;
    return FailCommand("demo", trades.error().message(), is_in_use ? kExitBadInput : kExitFailed);
  }
  std::printf("generated %" PRIu64 " trades over %d d\n", *trades, options.days);
  return 0;
}

int RunDemoTrade(DemoBotsOptions options, const std::string& addresses,
                 const std::string& keys_path) {
  const auto parsed = ParseAddressList(addresses);
  const auto keys = ReadKeysFile(keys_path);
  if (!parsed || !keys) {
    return FailCommand("demo", (parsed ? keys.error() : parsed.error()).message(), kExitBadInput);
  }
  options.addresses = *parsed;
  options.keys = *keys;
  options.on_ready = PrintDemoReady;
  const auto summary = RunDemoBots(options, WatchStopSignals());
  if (!summary) {
    return FailCommand("demo", summary.error().message());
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
      ->check(CheckDemoPath);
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

void AddDemoCustody(CLI::App& demo, int& exit_code) {
  CLI::App& custody = *demo.add_subcommand(
      "custody", "Credit deposits and pay withdrawals on the network PLAY, until stopped");
  auto address = std::make_shared<std::string>("127.0.0.1:8080");
  auto directory = std::make_shared<std::string>();
  custody.add_option("--http", *address, "A standalone exchange that runs with --dev")
      ->capture_default_str();
  custody.add_option("--data", *directory, "Directory with dev-keys.json; it gets play-chain.db")
      ->required()
      ->check(CheckDemoPath);
  custody.callback([address, directory, &exit_code] {
    const Status status = RunPlayCustody(*address, *directory, PrintDemoReady, WatchStopSignals());
    exit_code = status.ok() ? 0 : FailCommand("demo", status);
  });
}

void AddDemoSend(CLI::App& demo, int& exit_code) {
  CLI::App& send = *demo.add_subcommand("send", "Send play money to a deposit address of the demo");
  auto directory = std::make_shared<std::string>(DemoOptions().directory);
  auto transfer = std::make_shared<PlayTransfer>();
  send.add_option("--data", *directory, "The demo's data directory")
      ->check(CheckDemoPath)
      ->capture_default_str();
  send.add_option("address", transfer->address, "The address that the wallet page shows")
      ->required();
  send.add_option("asset", transfer->asset, "For example USDT")->required();
  send.add_option("amount", transfer->amount, "For example 2.5")->required();
  send.callback(
      [directory, transfer, &exit_code] { exit_code = RunDemoSend(*directory, *transfer); });
}

// Call this after adding the subcommands, which accept none of these options.
void AddWholeDemo(CLI::App& demo, int& exit_code) {
  auto options = std::make_shared<DemoOptions>();
  CLI::Option* const cluster = demo.add_flag(
      "--cluster", options->is_cluster,
      "Run three clusters behind a Coordinator and an edge; the key k kills a leader");
  demo.add_option("--nodes", options->nodes, "Nodes in each cluster")
      ->check(CLI::IsMember({1, 3}))
      ->needs(cluster)
      ->capture_default_str();
  demo.add_option("--data", options->directory, "Data directory; an earlier demo's data is deleted")
      ->check(CheckDemoPath)
      ->capture_default_str();
  demo.add_flag("--keep", options->keeps_data, "Continue with the data that is there")
      ->excludes(cluster);
  demo.add_option("--seconds", options->seconds,
                  "Stop after this many seconds; 0: on SIGINT or SIGTERM")
      ->check(CLI::NonNegativeNumber);
  demo.add_option("--port", options->port,
                  "HTTP port; 0: any. Default: the first free one from 8080. With --cluster: the "
                  "edge's port and the first of 170, from 8000");
  demo.add_option("--sbe-port", options->sbe_port, "The same for the binary protocol, from 9001")
      ->excludes(cluster);
  demo.add_option("--fix-order-port", options->fix_order_port, "The same for FIX orders, from 9101")
      ->excludes(cluster);
  demo.add_option("--fix-market-port", options->fix_market_port,
                  "The same for FIX market data, from 9201")
      ->excludes(cluster);
  for (CLI::App* const subcommand : demo.get_subcommands({})) {
    for (CLI::Option* const option : demo.get_options()) {
      if (option != demo.get_help_ptr()) {
        subcommand->excludes(option);
      }
    }
  }
  demo.callback([&demo, options, &exit_code] {
    if (demo.get_subcommands().empty()) {
      exit_code = RunWholeDemo(*options);
    }
  });
}

}  // namespace

void AddDemoCommand(CLI::App& root, int& exit_code) {
  CLI::App& demo =
      *root.add_subcommand("demo", "Run an exchange with simulated markets and play money");
  demo.require_subcommand(0, 1);
  AddDemoHistory(demo, exit_code);
  AddDemoTrade(demo, exit_code);
  AddDemoCustody(demo, exit_code);
  AddDemoSend(demo, exit_code);
  AddWholeDemo(demo, exit_code);
}

}  // namespace lockstep
