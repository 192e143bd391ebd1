#include "apps/demo/launch/standalone_demo.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <optional>
#include <string>
#include <string_view>
#include <thread>
#include <vector>

#include "admin/api/admin_client.h"
#include "apps/demo/launch/demo_directory.h"
#include "apps/demo/launch/demo_perpetual.h"
#include "apps/demo/launch/demo_ports.h"
#include "apps/demo/launch/demo_processes.h"
#include "apps/demo/launch/demo_timer.h"
#include "base/os/shell_command.h"
#include "base/os/text_file.h"
#include "client/rest/rest_client.h"
#include "client/rest/rest_request.h"

namespace lockstep {
namespace {

// What deploy/exchange.toml sets besides the defaults.
constexpr std::string_view kStandaloneSettings = "[exchange]\nreject_unfilled_fok = true\n";

constexpr std::string_view kStandaloneGuide = R"(
Lockstep is running: bots trade the spot markets and the perpetual, at simulated prices.
   trade in your browser  http://{http}
   operator console       http://{http}/ops
   REST                   http://{http}/api/v3   Binance-compatible: docs/trade/api.md
   market streams         ws://{http}/stream/ws   ws://{http}/stream?streams=btcusdt@trade/btcusdt@depth
   WebSocket API          ws://{http}/ws-api/v3   with the user data streams
   perpetual futures      http://{http}/fapi/v1   ws://{http}/fstream/ws/btcusdt@markPrice   docs/trade/futures.md
   orders, binary (SBE)   {sbe}
   FIX 4.4                {fix_orders} (orders, drop copy)   {fix_market} (market data)   docs/trade/fix.md
   users and their keys   http://{http}/auth/v1   docs/operate/auth.md
   deposits, withdrawals  http://{http}/sapi/v1/capital   play money on the network PLAY: docs/operate/custody.md
   health and metrics     http://{http}/healthz   http://{http}/metrics
   keys                   {data}/dev-keys.json   (maker, taker, admin)
   log, snapshots         {data}   output: {data}/*.log

Try, in another terminal:
   curl -s 'http://{http}/api/v3/depth?symbol=BTCUSDT&limit=5'
   curl -s 'http://{http}/api/v3/klines?symbol=BTCUSDT&interval=1m'
   curl -s 'http://{http}/fapi/v1/premiumIndex'
   {program} top --sbe {sbe} --keys {data_word}/dev-keys.json
   {program} demo send --data {data_word} ADDRESS ETH 2    # to a deposit address from http://{http}/wallet
   {program} inspect --help

)";

class StandaloneDemo {
 public:
  StandaloneDemo(const DemoOptions& options, const std::atomic<bool>& stop)
      : options_(options), data_(options.directory), stop_(stop), processes_(data_, stop) {}

  Status Run() {
    LOCKSTEP_ASSIGN_OR_RETURN(const auto directory,
                              DemoDirectory::Open(data_, options_.keeps_data));
    if (directory.is_empty()) {
      // The history needs an empty directory. The next run may delete even an unfinished one.
      const auto history = processes_.Output({"demo", "history", "--data", data_});
      LOCKSTEP_RETURN_IF_ERROR(directory.MarkAsDemoData());
      if (!history) {
        return history.error();
      }
      fmt::print("{}", *history);
    }
    LOCKSTEP_RETURN_IF_ERROR(StartExchange());
    LOCKSTEP_RETURN_IF_ERROR(StartClients());
    PrintGuide();
    for (const DemoTimer timer(options_.seconds, stop_); !timer.IsOver();) {
      if (const DemoProcess* const exited = processes_.TakeExited()) {
        // A user may stop a client and run another one in its place.
        if (exited->name == "exchange" || options_.seconds > 0) {
          return processes_.ExitError(*exited);
        }
        fmt::print(stderr, "{}\n", processes_.ExitError(*exited).message());
      }
      std::this_thread::sleep_for(kDemoWatchInterval);
    }
    processes_.StopAll();
    return PrintSummary();
  }

 private:
  struct Listener {
    const char* option;
    std::optional<std::uint16_t> chosen;
    int usual;
  };

  Status StartExchange() {
    const std::string settings = data_ + "/demo.toml";
    LOCKSTEP_RETURN_IF_ERROR(ReplaceTextFile(settings, kStandaloneSettings));
    DemoCommand command = {"exchange",    "--config", settings, "--dev",
                           "--dev-feeds", "--auth",   "--data", data_};
    const std::array<Listener, 4> listeners = {{{"--listen", options_.port, 8080},
                                                {"--sbe", options_.sbe_port, 9001},
                                                {"--fix-orders", options_.fix_order_port, 9101},
                                                {"--fix-market", options_.fix_market_port, 9201}}};
    for (const Listener& listener : listeners) {
      LOCKSTEP_ASSIGN_OR_RETURN(const auto port, listener.chosen
                                                     ? Result<int>(*listener.chosen)
                                                     : FindFreePorts(listener.usual, 1));
      command.insert(command.end(), {listener.option, LoopbackAddress(port)});
    }
    return processes_.StartAndAwait("exchange", command);
  }

  // Reads an address from the exchange's ready line, because the exchange chooses a port given as 0.
  std::string AddressOf(const std::string& port_name) {
    const std::string key = " " + port_name + "=";
    for (const std::string& line : processes_.LinesOf("exchange", key)) {
      if (line.starts_with("ready")) {
        const std::size_t begin = line.find(key) + key.size();
        return line.substr(begin, line.find(' ', begin) - begin);
      }
    }
    return {};
  }

  Status StartClients() {
    const std::string http = AddressOf("http");
    // Data that was kept may have no perpetual.
    const auto index = RestClient(http).SendWithRetries(
        MakePublicRequest("/fapi/v1/premiumIndex", RestParameters().Add("symbol", "BTCUSDT")));
    if (!index || index->status != 200) {
      AdminClient admin = DemoAdminClient(http, data_);
      LOCKSTEP_RETURN_IF_ERROR(ListDemoPerpetual(admin));
    }
    LOCKSTEP_RETURN_IF_ERROR(processes_.Start("feeder", DemoFeederCommand(http, data_)));
    LOCKSTEP_RETURN_IF_ERROR(processes_.StartAndAwait(
        "bots", {"demo", "trade", "--http", http, "--keys", data_ + "/dev-keys.json"}));
    return processes_.StartAndAwait("custody",
                                    {"demo", "custody", "--http", http, "--data", data_});
  }

  void PrintGuide() {
    fmt::print(fmt::runtime(kStandaloneGuide), fmt::arg("http", AddressOf("http")),
               fmt::arg("sbe", AddressOf("sbe")), fmt::arg("fix_orders", AddressOf("fix_orders")),
               fmt::arg("fix_market", AddressOf("fix_market")), fmt::arg("data", data_),
               fmt::arg("data_word", ShellWord(data_)), fmt::arg("program", ProgramCommand()));
  }

  Status PrintSummary() {
    const std::vector<std::string> markets = processes_.LinesOf("bots", " trades, ");
    std::string_view heading = "\nSummary: ";
    for (const std::string& market : markets) {
      fmt::print("{}{}\n", heading, market);
      heading = "         ";
    }
    fmt::print("{}custody: {} deposits, {} withdrawals\n", heading,
               processes_.LinesOf("custody", " credited: ").size(),
               processes_.LinesOf("custody", " paid: ").size());
    const bool has_traded = std::ranges::any_of(
        markets, [](const std::string& market) { return !market.contains(" 0 trades, "); });
    return has_traded || stop_.load() ? Status::Ok()
                                      : Status(StatusCode::kUnavailable, "nothing was traded");
  }

  const DemoOptions& options_;
  const std::string& data_;
  const std::atomic<bool>& stop_;
  DemoProcesses processes_;
};

}  // namespace

Status RunStandaloneDemo(const DemoOptions& options, const std::atomic<bool>& stop) {
  return StandaloneDemo(options, stop).Run();
}

}  // namespace lockstep
