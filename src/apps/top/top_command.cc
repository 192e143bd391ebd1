#include <poll.h>
#include <unistd.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <array>
#include <chrono>
#include <csignal>
#include <cstdio>
#include <memory>
#include <optional>
#include <string>
#include <thread>
#include <vector>

#include "apps/bots/tape_market.h"
#include "apps/common/command_error.h"
#include "apps/common/subcommands.h"
#include "apps/top/terminal.h"
#include "apps/top/top_model.h"
#include "apps/top/top_view.h"
#include "base/clock.h"
#include "base/exit_codes.h"
#include "base/time_units.h"
#include "client/command_builder.h"
#include "client/credentials.h"
#include "client/sbe_client.h"
#include "client/wire.h"
#include "lockstep_sbe/Redirect.h"
#include "lockstep_sbe/SessionReject.h"
#include "market_data/feed.h"
#include "net/address.h"

namespace lockstep {
namespace {

constexpr std::size_t kLevels = 10;
constexpr std::int64_t kFrameNs = 200 * kNsPerMs;
// The maximum number of messages before the keyboard and the clock are checked again.
constexpr int kMessagesPerIteration = 10'000;
// `--once` shows what arrives within kOnceNs, and fails if no book arrives within kOnceLimitNs.
constexpr std::int64_t kOnceNs = 1'000 * kNsPerMs;
constexpr std::int64_t kOnceLimitNs = 5'000 * kNsPerMs;
constexpr int kMaxRedirects = 50;

struct TopArguments {
  std::string sbe_address = "127.0.0.1:9001";
  std::string keys_path = "data/dev-keys.json";
  std::string symbol;
  bool once = false;
};

volatile std::sig_atomic_t stop_requested = 0;

// The number of levels per side that leaves room for the lines below the book.
std::size_t LevelsThatFit() {
  const std::size_t rows = std::max(Terminal::Rows(), kTopOtherLines + 2);
  return std::min(kLevels, (rows - kTopOtherLines) / 2);
}

void RequestStop(int) { stop_requested = 1; }

void StopOnSignals() {
  struct sigaction action{};
  action.sa_handler = RequestStop;  // without SA_RESTART, so that poll returns
  for (const int signal : {SIGINT, SIGTERM, SIGHUP}) {
    sigaction(signal, &action, nullptr);
  }
}

class Top {
 public:
  Status Open(const TopArguments& arguments);
  // Runs until the user presses q, a signal arrives or the connection closes.
  Status Watch();
  // Waits until there is something to show, and prints one frame.
  Status ShowOnce();

 private:
  // Starts afresh at the gateway `address`. An empty `name` selects the default symbol.
  Status Connect(const std::string& address, const std::string& name);
  // Continues at the cluster that now owns the symbol.
  Status FollowSymbol(sbe::Redirect& redirect);
  Status Subscribe();
  // Processes the messages that have arrived. Returns true if there may be more.
  Result<bool> Receive();
  Status PingWhenDue();
  void Sleep(bool keys) const;

  SystemClock clock_;
  CommandBuilder commands_;
  std::unique_ptr<SbeClient> client_;
  Credentials key_;
  int redirects_ = 0;  // since the last book
  std::uint32_t symbol_ = 0;
  TopModel model_;
  std::int64_t next_ping_ns_ = 0;
  std::int64_t next_frame_ns_ = 0;
};

Status Top::Open(const TopArguments& arguments) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto keys, ReadKeysFile(arguments.keys_path));
  // Every key may read public data; this one has the fewest permissions.
  key_ = keys.taker;
  return Connect(arguments.sbe_address, arguments.symbol);
}

Status Top::Connect(const std::string& address, const std::string& name) {
  LOCKSTEP_ASSIGN_OR_RETURN(client_, SbeClient::ConnectAs(address, key_));
  LOCKSTEP_ASSIGN_OR_RETURN(const auto reference, QueryReferenceData(*client_, commands_));
  const std::string wanted = !name.empty() ? name
                             : reference.symbols.contains("BTCUSDT") || reference.symbols.empty()
                                 ? std::string("BTCUSDT")
                                 : reference.symbols.begin()->first;
  const auto symbol = reference.symbols.find(wanted);
  if (symbol == reference.symbols.end()) {
    return {StatusCode::kInvalidArgument, "the exchange has no symbol " + wanted};
  }
  symbol_ = symbol->second.symbol;
  model_ = {};
  model_.address = address;
  model_.symbol = wanted;
  model_.price_scale = symbol->second.price_scale;
  model_.quantity_scale = symbol->second.quantity_scale;
  return Subscribe();
}

Status Top::FollowSymbol(sbe::Redirect& redirect) {
  // A redirect names no scheme, so keep using TLS if this connection does.
  const std::string scheme = ParseAddress(model_.address).value_or(Address()).scheme;
  const Address leader{
      .scheme = scheme, .host = redirect.getHostAsString(), .port = redirect.sbePort()};
  const std::string cluster = redirect.getClusterAsString();
  const std::string symbol = model_.symbol;
  std::vector<std::string> nodes = SplitAddresses(redirect.getNodesAsString());
  nodes.insert(nodes.begin(), leader.Url());
  redirects_ = model_.depth.IsWhole() ? 0 : redirects_ + 1;
  Status status(StatusCode::kUnavailable, "the clusters' partition maps disagree");
  if (redirects_ <= kMaxRedirects) {
    // The new owner redirects back until it has the new map.
    std::this_thread::sleep_for(std::chrono::nanoseconds(redirects_ > 1 ? kFrameNs : 0));
    for (const std::string& node : nodes) {
      Address address = ParseAddress(node).value_or(leader);
      address.scheme = address.IsSecure() ? address.scheme : scheme;
      status = Connect(address.Url(), symbol);
      if (status.ok()) {
        return status;
      }
    }
  }
  return {StatusCode::kUnavailable, symbol + " has moved to cluster " + cluster + " at " +
                                        leader.Url() + ": " + status.message()};
}

Status Top::Subscribe() {
  for (const FeedKind kind : {FeedKind::kDepth, FeedKind::kTrades}) {
    LOCKSTEP_RETURN_IF_ERROR(
        client_->Send(commands_.Subscribe(symbol_, static_cast<std::uint8_t>(kind))));
  }
  return Status::Ok();
}

Result<bool> Top::Receive() {
  for (int i = 0; i < kMessagesPerIteration; ++i) {
    const auto message = client_->Receive(0);
    if (const auto round_trip_ns = client_->TakeRoundTripNs()) {
      model_.round_trips.Add(*round_trip_ns);
    }
    if (!message) {
      if (message.error().code() == StatusCode::kUnavailable) {
        return false;
      }
      return std::unexpected(message.error());
    }
    if (auto reject = As<sbe::SessionReject>(*message)) {
      return Error(StatusCode::kUnavailable, std::string("the gateway reports ") +
                                                 sbe::SessionError::c_str(reject->sessionError()));
    }
    if (auto redirect = As<sbe::Redirect, 3>(*message)) {
      LOCKSTEP_RETURN_IF_ERROR(FollowSymbol(*redirect));
      return true;
    }
    if (!model_.OnMessage(*message, clock_.WallNs())) {
      LOCKSTEP_RETURN_IF_ERROR(Subscribe());
    }
  }
  return true;
}

Status Top::PingWhenDue() {
  const std::int64_t now_ns = clock_.MonotonicNs();
  if (now_ns < next_ping_ns_) {
    return Status::Ok();
  }
  next_ping_ns_ = now_ns + kFrameNs;
  return client_->Ping();
}

void Top::Sleep(bool keys) const {
  const std::int64_t until_ns = std::min(next_ping_ns_, next_frame_ns_) - clock_.MonotonicNs();
  std::array<pollfd, 2> wait = {{{.fd = client_->fd(), .events = POLLIN, .revents = 0},
                                 {.fd = STDIN_FILENO, .events = POLLIN, .revents = 0}}};
  // Round up. If poll returned early, the loop would spin until the deadline.
  const auto timeout_ms = static_cast<int>(std::max<std::int64_t>(until_ns, 0) / kNsPerMs + 1);
  poll(wait.data(), keys ? 2 : 1, timeout_ms);
}

Status Top::Watch() {
  const Terminal terminal;
  while (stop_requested == 0) {
    LOCKSTEP_RETURN_IF_ERROR(PingWhenDue());
    LOCKSTEP_ASSIGN_OR_RETURN(const auto more, Receive());
    if (clock_.MonotonicNs() >= next_frame_ns_) {
      terminal.Draw(DrawTop(model_, LevelsThatFit(), true));
      next_frame_ns_ = clock_.MonotonicNs() + kFrameNs;
    }
    if (const auto key = terminal.ReadKey(); key && (*key == 'q' || *key == 'Q')) {
      break;
    }
    if (!more) {
      Sleep(true);
    }
  }
  return Status::Ok();
}

Status Top::ShowOnce() {
  const std::int64_t started_ns = clock_.MonotonicNs();
  while (stop_requested == 0) {
    const std::int64_t passed_ns = clock_.MonotonicNs() - started_ns;
    if (passed_ns >= kOnceNs && model_.depth.IsWhole()) {
      break;
    }
    if (passed_ns >= kOnceLimitNs) {
      return {StatusCode::kUnavailable, "no book arrived"};
    }
    LOCKSTEP_RETURN_IF_ERROR(PingWhenDue());
    LOCKSTEP_ASSIGN_OR_RETURN(const auto more, Receive());
    next_frame_ns_ = clock_.MonotonicNs() + kFrameNs;
    if (!more) {
      Sleep(false);
    }
  }
  for (const std::string& line : DrawTop(model_, kLevels, false)) {
    std::puts(line.c_str());
  }
  return Status::Ok();
}

int RunTop(const TopArguments& arguments) {
  if (!arguments.once && !Terminal::IsInteractive()) {
    return FailCommand("top", "this is not a terminal; --once prints a single frame",
                       kExitBadInput);
  }
  StopOnSignals();
  Top top;
  Status status = top.Open(arguments);
  if (status.ok()) {
    status = arguments.once ? top.ShowOnce() : top.Watch();
  }
  if (!status.ok()) {
    return FailCommand("top", status);
  }
  return 0;
}

}  // namespace

void AddTopCommand(CLI::App& root, int& exit_code) {
  CLI::App& top = *root.add_subcommand(
      "top", "Watch the book, tape and latency of a running exchange (q quits)");
  auto arguments = std::make_shared<TopArguments>();
  top.add_option("--sbe", arguments->sbe_address, "Binary gateway")->capture_default_str();
  top.add_option("--symbol", arguments->symbol,
                 "Symbol to watch; default: BTCUSDT, or the first existing symbol");
  top.add_option("--keys", arguments->keys_path, "Key file (dev-keys.json)")->capture_default_str();
  top.add_flag("--once", arguments->once, "Print one frame as plain text and exit");
  top.callback([arguments, &exit_code] { exit_code = RunTop(*arguments); });
}

}  // namespace lockstep
