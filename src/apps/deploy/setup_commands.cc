#include "apps/deploy/setup_commands.h"

#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <cstdio>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "apps/common/command_error.h"
#include "apps/common/password_prompt.h"
#include "apps/deploy/bundle_installer.h"
#include "apps/deploy/bundle_writer.h"
#include "apps/deploy/first_market.h"
#include "apps/deploy/layout/bundle_maker.h"
#include "apps/deploy/layout/cluster_authority.h"
#include "apps/deploy/layout/exchange_directory.h"
#include "apps/deploy/layout/layout.h"
#include "apps/deploy/layout/layout_file.h"
#include "apps/deploy/layout/market_terms.h"
#include "apps/deploy/operator_session.h"
#include "apps/deploy/rollout.h"
#include "base/limits.h"
#include "base/os/plain_text.h"
#include "base/os/shell_command.h"
#include "base/status.h"
#include "net/web/trusted_proxies.h"

namespace lockstep::setup {
namespace {

struct SetupArguments {
  InitOptions init;
  std::string operator_name;
  InstallOptions install;
  MarketTerms market;
  ScaleOptions scales;
  // All commands on the operator's machine share its file, directory and wait.
  RolloutOptions rollout{.file = {}, .directory = "cluster", .wait_s = 120};
};

Status InitCommand(const SetupArguments& arguments) {
  const std::string& file = arguments.rollout.file;
  const std::string& directory = arguments.rollout.directory;
  LOCKSTEP_ASSIGN_OR_RETURN(const auto layout,
                            file.empty() ? LayoutOfOneCluster(arguments.init) : ReadLayout(file));
  LOCKSTEP_RETURN_IF_ERROR(CheckUnused(directory));
  NewExchange exchange{.directory = directory,
                       .operator_name = arguments.operator_name,
                       .password = {},
                       .layout_text = {}};
  if (!file.empty()) {
    LOCKSTEP_ASSIGN_OR_RETURN(exchange.layout_text, ReadTextFile(file));
  }
  LOCKSTEP_ASSIGN_OR_RETURN(exchange.password, ReadNewPassword());
  LOCKSTEP_RETURN_IF_ERROR(WriteExchangeDirectory(layout, exchange));
  fmt::print("Copy the package and each bundle to its host. As root, install the package, then:\n");
  for (const PlannedHost& host : layout.hosts) {
    fmt::print("\n  {0}/{1}: {2}{3}\n    lockstep cluster install {1}\n", directory, host.name,
               BundleRoleOf(layout, host), host.runs_auth ? " and the Auth service" : "");
  }
  if (!file.empty()) {
    fmt::print("\nThen open the markets here:\n    lockstep cluster apply {}{}\n", ShellWord(file),
               SameOption("--directory"));
  }
  fmt::print("\nThe directory {} holds all secrets of the cluster. Keep it safe.\n", directory);
  return Status::Ok();
}

Status DescribeCommand(const SetupArguments& arguments) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto applied, ReadAppliedLayout(arguments.rollout.directory));
  fmt::print("{}", applied.text);
  return Status::Ok();
}

Status PlanCommand(const SetupArguments& arguments) { return ShowChange(arguments.rollout); }
Status ApplyCommand(const SetupArguments& arguments) { return ApplyChange(arguments.rollout); }

// Empty for a cluster without Coordinators, whose directory may have only the files for daily work.
std::optional<Layout> LayoutWithMap(const SetupArguments& arguments) {
  auto layout = ReadLayout(arguments.rollout.directory + "/" + kAppliedLayout);
  return layout && layout->HasCoordinators() ? std::optional(std::move(*layout)) : std::nullopt;
}

Status InstallCommand(const SetupArguments& arguments) { return InstallBundle(arguments.install); }

Status RenewCommand(const SetupArguments& arguments) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto paths, RenewBundles(arguments.rollout.directory));
  for (const std::string& path : paths) {
    fmt::print("{} is valid for {} days\n", path, kHostCertificateDays);
  }
  fmt::print("Copy each bundle to its host, and install it again. No restart is needed.\n");
  return Status::Ok();
}

Status OpenMarketCommand(const SetupArguments& arguments) {
  LOCKSTEP_RETURN_IF_ERROR(CheckTerms(arguments.market));
  if (LayoutWithMap(arguments)) {
    return {StatusCode::kInvalidArgument,
            "this exchange has Coordinators: add the market to its layout, and apply that"};
  }
  LOCKSTEP_ASSIGN_OR_RETURN(
      auto session, OperatorSession::Open(arguments.rollout.directory, arguments.rollout.wait_s));
  const Status opened = OpenMarket(session, arguments.market, arguments.scales);
  if (opened.code() == StatusCode::kAlreadyExists) {
    fmt::print("{} already exists, and keeps its terms.\n", arguments.market.Symbol());
    return Status::Ok();
  }
  LOCKSTEP_RETURN_IF_ERROR(opened);
  if (!arguments.scales.is_dry_run) {
    fmt::print("{} is open at {}\n", arguments.market.Symbol(), session.leader());
  }
  return Status::Ok();
}

Status SmokeTestCommand(const SetupArguments& arguments) {
  if (const auto layout = LayoutWithMap(arguments)) {
    return RunSmokeTests(*layout, arguments.rollout.directory, arguments.rollout.wait_s);
  }
  LOCKSTEP_ASSIGN_OR_RETURN(
      auto session, OperatorSession::Open(arguments.rollout.directory, arguments.rollout.wait_s));
  return RunSmokeTest(session);
}

void AddOneClusterOptions(CLI::App& command, InitOptions& options) {
  command
      .add_option("hosts", options.hosts,
                  "3 or 5 names or addresses, as clients reach them; with HOST=PRIVATE, the "
                  "members reach each other at PRIVATE")
      ->delimiter(',');
  command.add_option("--standby", options.standby, "A host at another site that follows the log");
  command.add_option("--offsite-store", options.offsite_store,
                     "The continuous backup's store; payments wait for it or for the standby");
  command.add_option("--name", options.name, "The cluster's label in Prometheus")
      ->capture_default_str();
  command
      .add_option("--tunnel-network", options.tunnel_network,
                  "An unused IPv4 /28 for the addresses inside WireGuard")
      ->capture_default_str();
  command.add_flag("--jumbo-frames", options.has_jumbo_frames,
                   "The network between the members has an MTU of at least 8320");
  command
      .add_option(
          "--internal-addresses", options.internal_addresses,
          "Comma-separated addresses and networks that may read metrics, such as Prometheus's")
      ->check([](const std::string& list) {
        const auto parsed = TrustedProxies::Parse(list);
        return parsed ? std::string() : parsed.error().message();
      });
  command.add_flag("--closed", options.is_closed,
                   "Close registration; only operators can create users");
  command.add_flag("--one-operator", options.has_one_operator,
                   "Let one operator do everything alone, without separate duties");
}

void AddInitOptions(CLI::App& command, SetupArguments& arguments) {
  AddOneClusterOptions(command, arguments.init);
  const std::vector<CLI::Option*> of_one_cluster =
      command.get_options([&](CLI::Option* option) { return option != command.get_help_ptr(); });
  CLI::Option* const file =
      command.add_option("--file", arguments.rollout.file,
                         "A layout file, which replaces the hosts and the options above");
  for (CLI::Option* const option : of_one_cluster) {
    file->excludes(option);
  }
  command
      .add_option("--operator", arguments.operator_name,
                  "The first operator's login name; the password is read from standard input")
      ->required();
}

void AddInstallOptions(CLI::App& command, InstallOptions& options) {
  command.add_option("bundle", options.bundle, "This host's directory from `cluster init`")
      ->required();
  command.add_flag("--behind-nat", options.is_behind_nat,
                   "Accept a bundle whose address is on no interface of this host");
  command.add_flag("--no-start", options.skips_start,
                   "Start only tunnel and firewall, so that a backup can be restored first");
  command.add_flag("--update", options.is_update,
                   "Also load the tunnel's keys and stop dropped services, as `apply` does");
  command.add_option("--restart", options.restarts, "Restart these units")->delimiter(',');
  command.add_flag("--check", options.only_checks, "Only check that the bundle fits this host");
}

// `side` is "base" or "quote".
void AddAssetOptions(CLI::App& command, const std::string& side, ScaleOptions::Asset& asset) {
  command
      .add_option("--" + side + "-scale", asset.scale,
                  "Decimal places of a new asset; default: proposed from the next two, or 8")
      ->check(CLI::Range(0, limits::kMaxScale));
  command.add_option("--" + side + "-supply", asset.supply,
                     "The most that the exchange could ever hold");
  command.add_option("--" + side + "-usd-price", asset.usd_price, "Rough price of one unit in USD");
}

void AddScaleOptions(CLI::App& command, ScaleOptions& options) {
  AddAssetOptions(command, "base", options.base);
  AddAssetOptions(command, "quote", options.quote);
  command
      .add_option("--price-scale", options.price_scale,
                  "Decimal places in a price; default: proposed from --tick-size or --price")
      ->check(CLI::Range(0, limits::kMaxPriceScale));
  command
      .add_option("--quantity-scale", options.quantity_scale,
                  "Decimal places in a quantity; default: proposed from --step-size or --price")
      ->check(CLI::Range(0, limits::kMaxScale));
  command.add_option("--tick-size", options.tick_size, "Price increment");
  command.add_option("--step-size", options.step_size, "Quantity increment");
  command.add_option("--price", options.price,
                     "Rough price in the quote asset, which the scales must suit");
  command.add_flag("--dry-run", options.is_dry_run,
                   "Only show the scales and their ceilings, which can never be changed");
}

void AddMarketOptions(CLI::App& command, MarketTerms& terms) {
  command.add_option("base", terms.base, "The asset that is bought and sold, e.g. BTC")->required();
  command.add_option("quote", terms.quote, "The asset that pays for it, e.g. USDT")->required();
  command.add_option("--min-notional", terms.min_notional, "Minimum notional (price × quantity)");
  command.add_option("--maker-fee", terms.maker_fee, "Fraction of the amount; default: 0");
  command.add_option("--taker-fee", terms.taker_fee, "Fraction of the amount; default: 0");
}

}  // namespace
}  // namespace lockstep::setup

namespace lockstep {

void AddSetupCommands(CLI::App& cluster, int& exit_code) {
  const auto arguments = std::make_shared<setup::SetupArguments>();
  const auto add = [&](const char* name, const char* help,
                       Status (*run)(const setup::SetupArguments&)) {
    return cluster.add_subcommand(name, help)
        ->final_callback([arguments, run, &cluster, &exit_code] {
          // Ignoring these options could send a command to another cluster than the one that was meant.
          const Status status = cluster.count("--node") + cluster.count("--keys") == 0
                                    ? run(*arguments)
                                    : Status(StatusCode::kInvalidArgument,
                                             "this command reads addresses and keys from its "
                                             "directory, and takes neither --node nor --keys");
          if (!status.ok()) {
            std::fflush(stdout);
            exit_code = FailCommand("cluster", status);
          }
        });
  };
  CLI::App* const init =
      add("init", "Create a bundle for each host of a new exchange", setup::InitCommand);
  CLI::App* const install =
      add("install", "Install a bundle on this host, and start its node", setup::InstallCommand);
  CLI::App* const market =
      add("open-market", "Create a spot market and its assets", setup::OpenMarketCommand);
  CLI::App* const smoke =
      add("smoke-test", "Make one trade with worthless test assets", setup::SmokeTestCommand);
  CLI::App* const renew =
      add("renew", "Renew the certificates in the bundles", setup::RenewCommand);
  CLI::App* const plan =
      add("plan", "Show the steps that lead to a layout file", setup::PlanCommand);
  CLI::App* const apply =
      add("apply", "Take those steps while the exchange trades", setup::ApplyCommand);
  CLI::App* const describe =
      add("describe", "Print the layout of the operator's directory", setup::DescribeCommand);
  for (CLI::App* command : {plan, apply}) {
    command->add_option("file", arguments->rollout.file, "The layout file")->required();
  }
  apply->add_option("--ssh", arguments->rollout.ssh, "The command that reaches root@HOST")
      ->capture_default_str();
  apply->add_flag("--behind-nat", arguments->rollout.is_behind_nat,
                  "Accept new hosts that do not have their address on an interface");
  setup::AddInitOptions(*init, *arguments);
  setup::AddInstallOptions(*install, arguments->install);
  setup::AddMarketOptions(*market, arguments->market);
  setup::AddScaleOptions(*market, arguments->scales);
  for (CLI::App* command : {init, market, smoke, renew, plan, apply, describe}) {
    command
        ->add_option("--directory", arguments->rollout.directory,
                     "The operator's directory, with the cluster's bundles and keys")
        ->capture_default_str();
  }
  for (CLI::App* command : {market, smoke, plan, apply}) {
    command->add_option("--wait", arguments->rollout.wait_s, "Seconds to wait for the cluster")
        ->check(CLI::Range(0, 86'400))
        ->capture_default_str();
  }
}

}  // namespace lockstep
