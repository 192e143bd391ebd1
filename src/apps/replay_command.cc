#include <CLI/CLI.hpp>
#include <algorithm>
#include <array>
#include <cctype>
#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <memory>
#include <string>
#include <string_view>
#include <system_error>
#include <utility>

#include "apps/bots/replay/bitstamp_reader.h"
#include "apps/bots/replay/bitstamp_replay.h"
#include "apps/bots/replay/clean_start.h"
#include "apps/bots/replay/lobster_flow_reader.h"
#include "apps/bots/replay/lobster_replay.h"
#include "apps/bots/tape_market.h"
#include "apps/common/command_error.h"
#include "apps/common/progress_bar.h"
#include "apps/common/subcommands.h"
#include "base/exit_codes.h"
#include "base/limits.h"
#include "base/power_of_ten.h"

namespace lockstep {
namespace {

// Large enough to keep the whole exchange busy, small enough to fit its rings many times over.
constexpr std::size_t kWindow = 2'048;

struct ReplayArguments {
  std::string format;
  std::string sbe_address = "127.0.0.1:9001";
  std::string keys_path;
  std::string symbol;
  std::string report_path;
  std::string tape_path;
  bool is_shared = false;
  ReplayOptions options;
};

// GOOG_2012-06-21_flow_L10.csv.gz → GOOGUSD. A bitstamp-l3 tape is always BTCUSD.
MarketSpec MarketSpecFor(const ReplayArguments& arguments, const TapeReader& tape) {
  MarketSpec spec;
  spec.symbol = arguments.symbol;
  if (spec.symbol.empty()) {
    const std::string file = std::filesystem::path(arguments.tape_path).filename().string();
    std::string base =
        arguments.format == "lobster-flow" ? file.substr(0, file.find_first_of("_.")) : "BTC";
    // Strip non-alphanumeric characters from names such as "goog (copy)" or 谷歌.
    std::erase_if(base, [](char c) { return std::isalnum(static_cast<unsigned char>(c)) == 0; });
    spec.symbol = (base.empty() ? "TAPE" : base.substr(0, 12)) + "USD";
  }
  constexpr std::array<std::string_view, 4> kQuotes = {"USDT", "USDC", "USD", "EUR"};
  const auto* quote = std::find_if(kQuotes.begin(), kQuotes.end(), [&](std::string_view candidate) {
    return spec.symbol.size() > candidate.size() && spec.symbol.ends_with(candidate);
  });
  spec.quote = quote == kQuotes.end() ? "USD" : std::string(*quote);
  spec.base = quote == kQuotes.end() ? spec.symbol
                                     : spec.symbol.substr(0, spec.symbol.size() - quote->size());
  spec.price_scale = tape.price_scale();
  spec.quantity_scale = tape.quantity_scale();
  return spec;
}

struct Tape {
  std::unique_ptr<TapeReader> reader;
  std::unique_ptr<Replay> (*make_replay)(const ReplayMarket&);
};

Result<Tape> OpenTape(const ReplayArguments& arguments) {
  LOCKSTEP_ASSIGN_OR_RETURN(auto lines, LineReader::Open(arguments.tape_path));
  if (arguments.format == "lobster-flow") {
    return Tape{std::make_unique<LobsterFlowReader>(std::move(lines)),
                [](const ReplayMarket& market) -> std::unique_ptr<Replay> {
                  return std::make_unique<LobsterReplay>(market);
                }};
  }
  return Tape{std::make_unique<BitstampReader>(std::move(lines)),
              [](const ReplayMarket& market) -> std::unique_ptr<Replay> {
                return std::make_unique<BitstampReplay>(market);
              }};
}

// Validates the tape up front, so that a corrupt tape changes nothing. Skips pipes, which can only
// be read once.
Result<TapeSummary> Check(const ReplayArguments& arguments) {
  std::error_code ignored;
  if (!std::filesystem::is_regular_file(arguments.tape_path, ignored)) {
    return TapeSummary();
  }
  LOCKSTEP_ASSIGN_OR_RETURN(auto tape, OpenTape(arguments));
  auto summary = ReadAhead(*tape.reader, arguments.options);
  return summary && summary->rows == 0
             ? Error(StatusCode::kInvalidArgument,
                     arguments.tape_path + ": the file contains no orders")
             : summary;
}

// Resets the market, so that every run starts from the same state.
Result<TapeMarket> Prepare(const ReplayArguments& arguments, const KeysFile& keys,
                           const MarketSpec& spec) {
  LOCKSTEP_ASSIGN_OR_RETURN(auto admin, SbeClient::ConnectAs(arguments.sbe_address, keys.admin));
  CommandBuilder commands;
  auto market = EnsureMarket(*admin, commands, spec);
  if (!market) {
    return market;
  }
  std::array<ReplayTrader, 2> traders;
  const std::array<const Credentials*, 2> credentials = {&keys.maker, &keys.taker};
  for (std::size_t i = 0; i < traders.size(); ++i) {
    LogonResponse logon;
    LOCKSTEP_ASSIGN_OR_RETURN(auto client,
                              SbeClient::ConnectAs(arguments.sbe_address, *credentials[i], &logon));
    traders[i].client = std::move(client);
    traders[i].account = logon.account;
  }
  Status status;
  if (!market->is_new) {
    status = EmptyBook(traders, commands, *market, spec.symbol, arguments.is_shared);
  }
  if (status.ok()) {
    status = FundTraders(*admin, traders, commands, *market);
  }
  return status.ok() ? market : std::unexpected(status);
}

Result<ReplayReport> ExecuteReplay(const ReplayArguments& arguments) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto keys, ReadKeysFile(arguments.keys_path));
  LOCKSTEP_ASSIGN_OR_RETURN(const auto summary, Check(arguments));
  LOCKSTEP_ASSIGN_OR_RETURN(auto tape, OpenTape(arguments));
  const MarketSpec spec = MarketSpecFor(arguments, *tape.reader);
  LOCKSTEP_ASSIGN_OR_RETURN(const auto claim, ClaimMarket(keys.maker, spec.symbol));
  LOCKSTEP_ASSIGN_OR_RETURN(const auto known, Prepare(arguments, keys, spec));
  LOCKSTEP_ASSIGN_OR_RETURN(auto maker,
                            OrderSession::Open(arguments.sbe_address, keys.maker, kWindow));
  LOCKSTEP_ASSIGN_OR_RETURN(auto taker,
                            OrderSession::Open(arguments.sbe_address, keys.taker, kWindow));
  const ReplayMarket market{
      .maker = maker.get(),
      .taker = taker.get(),
      .symbol = known.symbol,
      .price_factor = PowerOfTen(known.price_scale - tape.reader->price_scale()),
      .quantity_factor = PowerOfTen(known.quantity_scale - tape.reader->quantity_scale())};
  if (summary.highest_price_ticks > limits::kMaxAmount / market.price_factor ||
      summary.highest_quantity_lots > limits::kMaxAmount / market.quantity_factor) {
    return Error(StatusCode::kInvalidArgument,
                 "a price or quantity of the tape is too large for the decimals of " + spec.symbol);
  }
  const auto replay = tape.make_replay(market);
  auto report = RunReplay(*tape.reader, *replay, market, arguments.options);
  if (!report) {
    return report;
  }
  // Reconnect, because the server may have closed a connection that was idle during the replay.
  LOCKSTEP_ASSIGN_OR_RETURN(auto admin, SbeClient::ConnectAs(arguments.sbe_address, keys.admin));
  CommandBuilder commands;
  LOCKSTEP_ASSIGN_OR_RETURN(const auto state, QueryReferenceData(*admin, commands));
  report->position = state.position;
  report->digest = state.digest;
  return report;
}

int RunReplayCommand(ReplayArguments arguments) {
  Result<ReplayReport> report;
  {
    ProgressBar bar;
    arguments.options.on_progress = [&bar](double part, std::uint64_t rows) {
      bar.Update(part, rows);
    };
    report = ExecuteReplay(arguments);
  }
  if (!report) {
    return FailCommand("replay", report.error());
  }
  std::fputs(report->ToText().c_str(), stdout);
  if (!arguments.report_path.empty()) {
    std::ofstream file(arguments.report_path);
    file << report->ToJson();
    file.close();
    if (!file) {
      return FailCommand("replay", "cannot write " + arguments.report_path);
    }
  }
  return report->unexpected_rejects == 0 ? 0 : kExitFailed;
}

}  // namespace

void AddReplayCommand(CLI::App& root, int& exit_code) {
  CLI::App& replay = *root.add_subcommand(
      "replay",
      "Send recorded order flow through the binary gateway of a running exchange. Each run starts "
      "with an empty book: it first cancels both accounts' open orders in that market");
  auto arguments = std::make_shared<ReplayArguments>();
  replay.add_option("--format", arguments->format, "Format of the file")
      ->required()
      ->check(CLI::IsMember({"lobster-flow", "bitstamp-l3"}));
  replay.add_option("--sbe", arguments->sbe_address, "Binary gateway")->capture_default_str();
  replay
      .add_option("--keys", arguments->keys_path,
                  "File with the maker, taker and admin keys (dev-keys.json)")
      ->required();
  replay.add_option("--symbol", arguments->symbol,
                    "Symbol to trade, created if missing; default: derived from the file name");
  replay.add_flag("--shared", arguments->is_shared,
                  "Allow other accounts' open orders, although the result then depends on them");
  replay
      .add_option("--speed", arguments->options.speed,
                  "Multiple of the tape's speed; 0: as fast as possible")
      ->check(CLI::NonNegativeNumber);
  replay.add_option("--rows", arguments->options.max_rows, "Stop after this many rows; 0: all");
  replay.add_option("--report", arguments->report_path, "Write the report as JSON");
  replay.add_option("FILE", arguments->tape_path, "The tape, plain or gzip")->required();
  replay.callback([arguments, &exit_code] { exit_code = RunReplayCommand(*arguments); });
}

}  // namespace lockstep
