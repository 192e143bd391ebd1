#include "apps/setup/setup_commands.h"

#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <cstdio>
#include <memory>
#include <string>

#include "apps/common/command_error.h"
#include "apps/common/password_prompt.h"
#include "apps/setup/bundle_installer.h"
#include "apps/setup/bundle_writer.h"
#include "apps/setup/cluster_authority.h"
#include "apps/setup/cluster_plan.h"
#include "apps/setup/first_market.h"
#include "apps/setup/operator_session.h"
#include "base/status.h"
#include "net/web/trusted_proxies.h"

namespace lockstep::setup {
namespace {

struct SetupArguments {
  InitOptions init;  // all commands on the operator's machine share its directory
  InstallOptions install;
  MarketTerms market;
  int wait_s = 120;
};

Status InitCommand(const SetupArguments& arguments) {
  const std::string& directory = arguments.init.directory;
  LOCKSTEP_ASSIGN_OR_RETURN(const auto plan, PlanCluster(arguments.init));
  LOCKSTEP_RETURN_IF_ERROR(CheckUnused(directory));
  LOCKSTEP_ASSIGN_OR_RETURN(const auto password, ReadNewPassword());
  LOCKSTEP_RETURN_IF_ERROR(WriteClusterDirectory(plan, password));
  fmt::print("Copy the package and each bundle to its host. As root, install the package, then:\n");
  for (const PlannedHost& host : plan.hosts) {
    fmt::print("\n  {0}/{1}: {2} and the Auth service\n    lockstep cluster install {1}\n",
               directory, host.name, host.Role());
  }
  fmt::print("\nThe directory {} holds all secrets of the cluster. Keep it safe.\n", directory);
  return Status::Ok();
}

Status InstallCommand(const SetupArguments& arguments) { return InstallBundle(arguments.install); }

Status RenewCommand(const SetupArguments& arguments) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto paths, RenewBundles(arguments.init.directory));
  for (const std::string& path : paths) {
    fmt::print("{} is valid for {} days\n", path, kHostCertificateDays);
  }
  fmt::print("Copy each bundle to its host, and install it again. No restart is needed.\n");
  return Status::Ok();
}

Status OpenMarketCommand(const SetupArguments& arguments) {
  LOCKSTEP_RETURN_IF_ERROR(CheckTerms(arguments.market));
  LOCKSTEP_ASSIGN_OR_RETURN(auto session,
                            OperatorSession::Open(arguments.init.directory, arguments.wait_s));
  const Status opened = OpenMarket(session, arguments.market);
  if (opened.code() == StatusCode::kAlreadyExists) {
    fmt::print("{} already exists, and keeps its terms.\n", arguments.market.Symbol());
    return Status::Ok();
  }
  LOCKSTEP_RETURN_IF_ERROR(opened);
  fmt::print("{} is open at {}\n", arguments.market.Symbol(), session.leader());
  return Status::Ok();
}

Status SmokeTestCommand(const SetupArguments& arguments) {
  LOCKSTEP_ASSIGN_OR_RETURN(auto session,
                            OperatorSession::Open(arguments.init.directory, arguments.wait_s));
  LOCKSTEP_RETURN_IF_ERROR(RunSmokeTest(session));
  fmt::print("The trade settled at {}\n", session.leader());
  return Status::Ok();
}

void AddInitOptions(CLI::App& command, InitOptions& options) {
  command
      .add_option("hosts", options.hosts,
                  "3 or 5 names or addresses, as clients reach them; with HOST=PRIVATE, the "
                  "members reach each other at PRIVATE")
      ->delimiter(',')
      ->required();
  command
      .add_option("--operator", options.operator_name,
                  "The first operator's login name; the password is read from standard input")
      ->required();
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
}

void AddInstallOptions(CLI::App& command, InstallOptions& options) {
  command.add_option("bundle", options.bundle, "This host's directory from `cluster init`")
      ->required();
  command.add_flag("--behind-nat", options.is_behind_nat,
                   "Accept a bundle whose address is on no interface of this host");
  command.add_flag("--no-start", options.skips_start,
                   "Start only tunnel and firewall, so that a backup can be restored first");
}

void AddMarketOptions(CLI::App& command, MarketTerms& terms) {
  command.add_option("base", terms.base, "The asset that is bought and sold, e.g. BTC")->required();
  command.add_option("quote", terms.quote, "The asset that pays for it, e.g. USDT")->required();
  command.add_option("--price-scale", terms.price_scale, "Decimal places in a price")
      ->check(CLI::Range(0, 8))
      ->required();
  command.add_option("--quantity-scale", terms.quantity_scale, "Decimal places in a quantity")
      ->check(CLI::Range(0, 8))
      ->required();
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
      add("init", "Create a bundle for each host of a new cluster", setup::InitCommand);
  CLI::App* const install =
      add("install", "Install a bundle on this host, and start its node", setup::InstallCommand);
  CLI::App* const market =
      add("open-market", "Create a spot market and its assets", setup::OpenMarketCommand);
  CLI::App* const smoke =
      add("smoke-test", "Make one trade with worthless test assets", setup::SmokeTestCommand);
  CLI::App* const renew =
      add("renew", "Renew the certificates in the bundles", setup::RenewCommand);
  setup::AddInitOptions(*init, arguments->init);
  setup::AddInstallOptions(*install, arguments->install);
  setup::AddMarketOptions(*market, arguments->market);
  for (CLI::App* command : {init, market, smoke, renew}) {
    command
        ->add_option("--directory", arguments->init.directory,
                     "The operator's directory, with the cluster's bundles and keys")
        ->capture_default_str();
  }
  for (CLI::App* command : {market, smoke}) {
    command->add_option("--wait", arguments->wait_s, "Seconds to wait for the cluster")
        ->check(CLI::Range(0, 86'400))
        ->capture_default_str();
  }
}

}  // namespace lockstep
