#include <CLI/CLI.hpp>
#include <csignal>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <ctime>
#include <memory>
#include <optional>
#include <string>

#include "apps/common/http_options.h"
#include "apps/common/stop_signals.h"
#include "apps/common/subcommands.h"
#include "base/exit_codes.h"
#include "base/logging.h"
#include "base/os/shell_command.h"
#include "net/tls/server_certificate.h"
#include "net/tls/trust.h"
#include "net/web/allowed_origins.h"
#include "net/web/trusted_proxies.h"
#include "node/config/network_path.h"
#include "node/exchange_process.h"
#include "node/promotion/promotion_record.h"
#include "node/recovery/lost_parts.h"
#include "node/recovery/node_heal.h"
#include "node/recovery/restart.h"
#include "node/standby/base_copy.h"
#include "node/standby/standby_log.h"
#include "protocol/rules.h"
#include "store/open_store.h"

namespace lockstep {
namespace {

// How often to check storage: often enough for clients to learn the cause of a failure within a
// second.
constexpr long kWatchNs = 100'000'000;

enum class Kind : std::uint8_t { kExchange, kNode };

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

Status CheckKind(const ExchangeConfig& config, Kind kind) {
  if (kind == Kind::kNode && config.members.empty()) {
    return {StatusCode::kInvalidArgument,
            "a node's settings must contain [cluster] with member and [[cluster.members]]"};
  }
  if (kind == Kind::kExchange && !config.members.empty()) {
    return {StatusCode::kInvalidArgument,
            "these are the settings of a cluster's node: start it with `" + ProgramCommand() +
                " node" + SameOption("--config") + SameOption("--data") + "`"};
  }
  if (config.data_directory.empty()) {
    return {StatusCode::kInvalidArgument, "no data directory: --data or [exchange] data"};
  }
  return CheckAuthPlacement(config);
}

Status PrepareData(const ExchangeConfig& config, Kind kind) {
  if (config.is_standby) {
    return PrepareStandby(config);
  }
  if (IsStandbyDirectory(config.data_directory)) {
    LOCKSTEP_RETURN_IF_ERROR(FinishReseed(config.data_directory));  // may complete a promotion
  }
  if (IsStandbyDirectory(config.data_directory)) {
    return {
        StatusCode::kInvalidArgument,
        config.data_directory + " holds a standby's data: promote it first (docs/promotion.md)"};
  }
  return kind == Kind::kNode ? PrepareNode(config) : CheckExchangeParts(config);
}

int RunExchange(const ExchangeArguments& arguments, Kind kind) {
  const char* const name = kind == Kind::kNode ? "node" : "exchange";
  const sigset_t stop_signals = BlockStopSignals();

  ExchangeConfig config;
  if (!arguments.config_path.empty()) {
    if (Status status = ReadConfigFile(arguments.config_path, config); !status.ok()) {
      LogError(name, "{}", status.message());
      return kExitBadInput;
    }
  }
  if (!arguments.data_directory.empty()) {
    config.data_directory = arguments.data_directory;
  }
  if (Status status = ApplyPromotion(config); !status.ok()) {
    LogError(name, "{}", status.message());
    return kExitBadInput;
  }
  config.dev = arguments.dev && !config.is_standby;  // a standby creates no keys or markets
  config.dev_feeds = arguments.dev_feeds;
  config.begin_anew = arguments.begin_anew;
  config.founds = arguments.founds;
  if (arguments.auth) {
    config.auth.service = AuthConfig::kEmbedded;
  }
  if (arguments.closed) {
    config.auth.registration_is_open = false;
  }
  if (!arguments.dev_symbols.empty()) {
    config.dev_symbols = arguments.dev_symbols;
  }
  if (!arguments.coordinator.empty()) {
    config.coordinator.service = arguments.coordinator;
  }
  if (!arguments.cluster.empty()) {
    config.coordinator.cluster = arguments.cluster;
  }
  if (!arguments.listen.empty()) {
    config.http_address = arguments.listen;
  }
  if (!arguments.tls.empty()) {
    config.tls = arguments.tls;
  }
  if (!arguments.trusted_proxies.empty()) {
    config.trusted_proxies = arguments.trusted_proxies;
  }
  if (arguments.allowed_origins) {
    config.allowed_origins = *arguments.allowed_origins;
  }
  if (!arguments.sbe.empty()) {
    config.sbe_address = arguments.sbe;
  }
  if (!arguments.fix_orders.empty()) {
    config.fix.order_address = arguments.fix_orders;
  }
  if (!arguments.fix_market.empty()) {
    config.fix.market_address = arguments.fix_market;
  }
  if (Status status = CheckKind(config, kind); !status.ok()) {
    LogError(name, "{}", status.message());
    return kExitBadInput;
  }
  if (kind == Kind::kExchange) {
    config.journal.rules = kNewestRules;  // in a cluster, an operator activates new rules
  }
  if (!config.trusted_ca.empty()) {
    if (Status trusted = TrustOnly(config.trusted_ca); !trusted.ok()) {
      LogError(name, "{}", trusted.message());
      return kExitBadInput;
    }
  }
  if (Status prepared = PrepareData(config, kind); !prepared.ok()) {
    LogError(name, "{}", prepared.message());
    return IsStopSignalPending() ? 0 : kExitFailed;
  }
  if (kind == Kind::kNode && !config.is_standby) {
    config.aeron.mtu = ChooseMtu(config);
  }
  auto process = ExchangeProcess::Start(config);
  if (!process) {
    LogError(name, "{}", process.error().message());
    if (IsStopSignalPending()) {
      return 0;  // startup was interrupted by a stop signal
    }
    return ExitCodeOf(process.error());
  }
  if (!config.is_standby) {
    RecordParts(config);
  }
  if (kind == Kind::kNode) {
    (*process)->Watch();  // with --dev, a leader creates the market before it reports ready
  }
  std::printf("%s\n", (*process)->ReadyLine().c_str());
  std::fflush(stdout);
  const timespec interval = {0, kWatchNs};
  while (sigtimedwait(&stop_signals, nullptr, &interval) < 0 && !(*process)->WantsRestart()) {
    (*process)->Watch();
    ReportSuppressedRepeats();
  }
  const bool again = (*process)->WantsRestart();
  if (!(*process)->Stop()) {
    LogError(name, "stopped before all requests in flight were answered");
    return kExitFailed;
  }
  if (again) {
    (*process).reset();
    RestartProcess();
  }
  if (config.is_standby) {
    // Everything is durable, and a promotion must not wait for a download from a lost site.
    std::_Exit(0);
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
  exchange.callback(
      [arguments, &exit_code] { exit_code = RunExchange(*arguments, Kind::kExchange); });
}

void AddNodeCommand(CLI::App& root, int& exit_code) {
  CLI::App& node = *root.add_subcommand(
      "node", "Run one node of a cluster: gateways, engine and its part of the replicated log");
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
  node.callback([arguments, &exit_code] { exit_code = RunExchange(*arguments, Kind::kNode); });
}

}  // namespace lockstep
