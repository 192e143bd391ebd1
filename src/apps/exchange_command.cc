#include <poll.h>
#include <sys/signalfd.h>

#include <CLI/CLI.hpp>
#include <cstdio>
#include <cstdlib>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "apps/common/http_options.h"
#include "apps/common/stop_signals.h"
#include "apps/common/subcommands.h"
#include "base/exit_codes.h"
#include "base/logging.h"
#include "base/os/posix_file.h"
#include "base/threads/pending_stop.h"
#include "net/tls/server_certificate.h"
#include "net/tls/trust.h"
#include "net/web/allowed_origins.h"
#include "net/web/trusted_proxies.h"
#include "node/exchange_process.h"
#include "node/recovery/restart.h"
#include "services/store/open_store.h"

namespace lockstep {
namespace {

// How often to check storage: often enough for clients to learn the cause of a failure within a
// second.
constexpr int kWatchMs = 100;

struct ExchangeArguments {
  std::string data_directory;
  std::string listen;
  std::string sbe;
  std::string fix_orders;
  std::string fix_market;
  std::string config_path;
  CertificateFiles tls;
  TrustedProxies trusted_proxies;
  std::optional<AllowedOrigins> allowed_origins;
  bool dev = false;
  bool dev_feeds = false;
  std::string dev_symbols;
  bool auth = false;
  bool closed = false;
  std::string coordinator;
  std::string cluster;
  bool begin_anew = false;
  bool founds = false;
};

// The settings file, overridden by the command line.
Result<ExchangeConfig> ConfigOf(const ExchangeArguments& arguments) {
  ExchangeConfig config;
  if (!arguments.config_path.empty()) {
    LOCKSTEP_RETURN_IF_ERROR(ReadConfigFile(arguments.config_path, config));
  }
  const auto take = [](auto& setting, const auto& argument) {
    if (!argument.empty()) {
      setting = argument;
    }
  };
  take(config.data_directory, arguments.data_directory);
  take(config.dev_symbols, arguments.dev_symbols);
  take(config.coordinator.service, arguments.coordinator);
  take(config.coordinator.cluster, arguments.cluster);
  take(config.http_address, arguments.listen);
  take(config.tls.chain, arguments.tls.chain);
  take(config.tls.key, arguments.tls.key);
  config.tls.allows_tls12 = config.tls.allows_tls12 || arguments.tls.allows_tls12;
  take(config.trusted_proxies, arguments.trusted_proxies);
  take(config.sbe_address, arguments.sbe);
  take(config.fix.order_address, arguments.fix_orders);
  take(config.fix.market_address, arguments.fix_market);
  config.allowed_origins = arguments.allowed_origins.value_or(config.allowed_origins);
  config.dev = arguments.dev;
  config.dev_feeds = arguments.dev_feeds;
  config.begin_anew = arguments.begin_anew;
  config.founds = arguments.founds;
  if (arguments.auth) {
    config.auth.service = AuthConfig::kEmbedded;
  }
  if (arguments.closed) {
    config.auth.registration_is_open = false;
  }
  return config;
}

Result<std::unique_ptr<NodeRole>> Configure(const ExchangeArguments& arguments,
                                            ServerCommand command) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto config, ConfigOf(arguments));
  LOCKSTEP_ASSIGN_OR_RETURN(auto role, ChooseRole(command, config));
  if (!config.trusted_ca.empty()) {
    LOCKSTEP_RETURN_IF_ERROR(TrustOnly(config.trusted_ca));
  }
  return role;
}

int RunExchange(const char* name, const ExchangeArguments& arguments, ServerCommand command) {
  const sigset_t stop_signals = BlockStopSignals();
  auto role = Configure(arguments, command);
  if (!role) {
    LogError(name, "{}", role.error().message());
    return kExitBadInput;
  }
  auto started = ExchangeProcess::Start(std::move(*role));
  if (!started) {
    LogError(name, "{}", started.error().message());
    return IsStopSignalPending() ? 0 : ExitCodeOf(started.error());
  }
  std::unique_ptr<ExchangeProcess> process = std::move(*started);
  std::printf("%s\n", process->ReadyLine().c_str());
  std::fflush(stdout);
  // The signal is never taken, so it outlasts a restart that another thread begins during the stop.
  const FileDescriptor signals(signalfd(-1, &stop_signals, SFD_CLOEXEC));
  pollfd stop = {.fd = signals.get(), .events = POLLIN, .revents = 0};
  for (;;) {
    poll(&stop, 1, kWatchMs);
    if (IsStopSignalPending() || process->role().WantsRestart()) {
      break;
    }
    process->Watch();
    ReportSuppressedRepeats();
  }
  if (!process->Stop()) {
    LogError(name, "stopped before all requests in flight were answered");
    return kExitFailed;
  }
  if (process->role().options().skips_destruction) {
    std::_Exit(0);  // everything is durable
  }
  process.reset();
  if (!IsStopSignalPending()) {
    RestartProcess();
  }
  return 0;
}

void AddCommonOptions(CLI::App& command, ExchangeArguments& arguments) {
  AddClientOptions(command, arguments.tls, arguments.trusted_proxies, arguments.allowed_origins);
  command.add_option("--fix-orders", arguments.fix_orders,
                     "Address:port for FIX order entry and drop copy (default: none; port 0: any)");
  command.add_option("--fix-market", arguments.fix_market,
                     "Address:port for FIX market data (default: none; port 0: any)");
  command.add_option("--dev-symbols", arguments.dev_symbols,
                     "Which of BTCUSDT,ETHUSDT --dev creates; default: both");
  command.add_flag("--dev-feeds", arguments.dev_feeds,
                   "--dev also creates the price feed accounts 901, 902 and 903, with keys in "
                   "feed-901.json …");
  command.add_option(
      "--coordinator", arguments.coordinator,
      "The Coordinator that decides which symbols are served here: address:port, several separated "
      "by commas, or \"embedded\"; default: none, all symbols are served");
  command.add_option("--cluster", arguments.cluster,
                     "Name of this cluster in the Coordinator's map (default A)");
  command.add_flag(kBeginAnewOption, arguments.begin_anew,
                   "If some data is lost (the log, history, the audit log, the user store, the "
                   "Coordinator's map), start without it; has no effect if nothing is missing");
}

}  // namespace

void AddExchangeCommand(CLI::App& root, int& exit_code) {
  CLI::App& exchange =
      *root.add_subcommand("exchange", "Run a whole exchange in this process until SIGTERM");
  auto arguments = std::make_shared<ExchangeArguments>();
  exchange.add_option("--data", arguments->data_directory,
                      "Data directory; created if missing; default: from the settings");
  exchange.add_option("--listen", arguments->listen,
                      "HTTP address:port (default 127.0.0.1:8080; port 0: any)");
  exchange.add_option("--sbe", arguments->sbe,
                      "Binary gateway's address:port (default 127.0.0.1:9001; port 0: any)");
  exchange.add_option("--config", arguments->config_path,
                      "TOML settings file; deploy/exchange.toml lists all settings");
  exchange.add_flag("--auth", arguments->auth,
                    "Run the Auth service in this process; users register at /auth/v1");
  exchange.add_flag("--closed", arguments->closed,
                    "With --auth: close registration; operators create users with `lockstep auth`");
  exchange.add_flag("--dev", arguments->dev,
                    "Create BTCUSDT and ETHUSDT, funded accounts maker and taker, and their "
                    "keys in DATA/dev-keys.json");
  AddCommonOptions(exchange, *arguments);
  exchange.callback([arguments, &exit_code] {
    exit_code = RunExchange("exchange", *arguments, ServerCommand::kExchange);
  });
}

void AddNodeCommand(CLI::App& root, int& exit_code) {
  CLI::App& node = *root.add_subcommand(
      "node", "Run one node of a cluster, with gateways, engine and log, until SIGTERM");
  auto arguments = std::make_shared<ExchangeArguments>();
  node.add_option("--config", arguments->config_path,
                  "TOML settings file; deploy/node.toml lists all settings")
      ->required();
  node.add_option("--data", arguments->data_directory, "Data directory; created if missing");
  node.add_flag("--dev", arguments->dev,
                "The first leader creates BTCUSDT, ETHUSDT and funded accounts maker and taker");
  node.add_flag("--found", arguments->founds,
                "Bootstrap a new cluster from a majority of its members instead of waiting for "
                "all; use only on the first start");
  AddCommonOptions(node, *arguments);
  node.callback([arguments, &exit_code] {
    exit_code = RunExchange("node", *arguments, ServerCommand::kNode);
  });
}

}  // namespace lockstep
