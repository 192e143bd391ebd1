#include "bench/cluster/reference_load.h"

#include <fmt/format.h>
#include <sys/epoll.h>
#include <sys/resource.h>

#include <algorithm>
#include <cerrno>
#include <set>
#include <utility>

#include "auth/embedded_key_store.h"
#include "base/time_units.h"
#include "bench/common/send_schedule.h"
#include "client/wire.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/Redirect.h"
#include "lockstep_sbe/Reject.h"
#include "lockstep_sbe/SessionReject.h"

namespace lockstep {
namespace {

// All ids lie above those of --dev.
constexpr std::uint64_t kFirstReferenceAccount = 2'001;
constexpr std::uint32_t kFirstReferenceId = 100;
constexpr std::uint32_t kReferenceQuotes = 5;
constexpr std::uint32_t kReferenceBases = 40;
constexpr std::uint32_t kReferenceSymbols = kReferenceQuotes * kReferenceBases;
constexpr std::uint64_t kBurstsInFlight = 500;
constexpr int kReferenceTimeoutMs = 30'000;

// Returns the base asset and the quote asset.
std::array<std::uint32_t, 2> ReferenceAssetsOf(std::uint32_t symbol) {
  const std::uint32_t rank = symbol - kFirstReferenceId;
  return {kFirstReferenceId + kReferenceQuotes + rank / kReferenceQuotes,
          kFirstReferenceId + rank % kReferenceQuotes};
}

std::string ReferenceNameOf(std::uint32_t symbol) {
  const auto [base, quote] = ReferenceAssetsOf(symbol);
  return fmt::format("A{}A{}", base, quote);
}

// By Zipf's law, which gives the busiest of 200 symbols a sixth. `quantile` is from 0 to 1.
std::uint32_t ReferenceSymbolAt(double quantile) {
  double left = 0;
  for (std::uint32_t rank = 1; rank <= kReferenceSymbols; ++rank) {
    left += quantile / rank;
  }
  std::uint32_t rank = 1;
  for (; rank < kReferenceSymbols && left >= 1.0 / rank; ++rank) {
    left -= 1.0 / rank;
  }
  return kFirstReferenceId + rank - 1;
}

Status CheckSessionGoesOn(std::span<const std::byte> message) {
  if (auto reject = As<sbe::SessionReject>(message)) {
    return {StatusCode::kIoError, std::string("the gateway rejected a command: ") +
                                      sbe::SessionError::c_str(reject->sessionError())};
  }
  return As<sbe::Redirect>(message)
             ? Status(StatusCode::kIoError, "the node is no longer the leader")
             : Status::Ok();
}

// Sends a command that the engine must reject, and fails if it rejects an earlier one.
Status AwaitAdminCommands(SbeClient& client, CommandBuilder& commands) {
  LOCKSTEP_RETURN_IF_ERROR(client.Send(commands.CreateAsset(0, "NONE", 0)));
  for (;;) {
    LOCKSTEP_ASSIGN_OR_RETURN(const auto message, client.Receive(kReferenceTimeoutMs));
    LOCKSTEP_RETURN_IF_ERROR(CheckSessionGoesOn(message));
    if (auto reject = As<sbe::Reject>(message)) {
      return reject->reply().requestIdLow() == commands.last_request_id().low
                 ? Status::Ok()
                 : Status(StatusCode::kIoError, "the market could not be created");
    }
  }
}

}  // namespace

ReferenceLoad::ReferenceLoad(std::size_t accounts, bool is_sequenced)
    : is_sequenced_(is_sequenced), traders_(accounts) {
  for (std::size_t number = 0; number < accounts; ++number) {
    Trader& trader = traders_[number];
    trader.account = kFirstReferenceAccount + number;
    for (std::size_t own = 0; own < kOwnSymbols; ++own) {
      trader.symbols[own] = ReferenceSymbolAt(static_cast<double>(own * accounts + number) /
                                              static_cast<double>(kOwnSymbols * accounts));
    }
    for (std::size_t order = 0; order < kRestingOrders; ++order) {
      trader.vacant.push_back(order);
    }
  }
  std::ranges::shuffle(traders_, random_);
  if (rlimit files{}; getrlimit(RLIMIT_NOFILE, &files) == 0) {
    files.rlim_cur = files.rlim_max;
    setrlimit(RLIMIT_NOFILE, &files);
  }
}

std::vector<std::string> ReferenceLoad::SymbolNames() {
  std::vector<std::string> names;
  names.reserve(kReferenceSymbols);
  for (std::uint32_t rank = 0; rank < kReferenceSymbols; ++rank) {
    names.push_back(ReferenceNameOf(kFirstReferenceId + rank));
  }
  return names;
}

Status ReferenceLoad::CreateKeys(const std::string& key_directory) {
  LOCKSTEP_RETURN_IF_ERROR(MakeDirectories(key_directory));
  LOCKSTEP_ASSIGN_OR_RETURN(const auto store, EmbeddedKeyStore::Open(key_directory));
  for (Trader& trader : traders_) {
    LOCKSTEP_ASSIGN_OR_RETURN(const auto key, store->Create(AccountId(trader.account),
                                                            kPermissionRead | kPermissionTrade));
    trader.key = {key.api_key, key.api_secret};
  }
  return Status::Ok();
}

Status ReferenceLoad::OpenMarket(const std::string& address, const Credentials& admin) const {
  constexpr std::uint64_t kSource = 77;
  constexpr std::int64_t kFunds = 1'000'000'000'000'000;
  LOCKSTEP_ASSIGN_OR_RETURN(const auto client, SbeClient::ConnectAs(address, admin));
  CommandBuilder commands;
  for (std::uint32_t id = kFirstReferenceId;
       id < kFirstReferenceId + kReferenceQuotes + kReferenceBases; ++id) {
    LOCKSTEP_RETURN_IF_ERROR(client->Queue(commands.CreateAsset(id, fmt::format("A{}", id), 4)));
  }
  for (std::uint32_t id = kFirstReferenceId; id < kFirstReferenceId + kReferenceSymbols; ++id) {
    const auto [base, quote] = ReferenceAssetsOf(id);
    LOCKSTEP_RETURN_IF_ERROR(client->Queue(commands.CreateSymbol({.symbol = id,
                                                                  .name = ReferenceNameOf(id),
                                                                  .base_asset = base,
                                                                  .quote_asset = quote,
                                                                  .maker_fee_ppm = 1'000,
                                                                  .taker_fee_ppm = 1'000})));
  }
  std::uint64_t deposits = 0;
  for (std::size_t number = 0; const Trader& trader : traders_) {
    LOCKSTEP_RETURN_IF_ERROR(number++ % 50 == 0 ? AwaitAdminCommands(*client, commands)
                                                : Status::Ok());
    LOCKSTEP_RETURN_IF_ERROR(client->Queue(commands.CreateAccount(trader.account)));
    std::set<std::uint32_t> assets;
    for (const std::uint32_t symbol : trader.symbols) {
      const auto both = ReferenceAssetsOf(symbol);
      assets.insert(both.begin(), both.end());
    }
    for (const std::uint32_t asset : assets) {
      LOCKSTEP_RETURN_IF_ERROR(
          client->Queue(commands.Deposit(trader.account, asset, kFunds, kSource, ++deposits)));
    }
  }
  return AwaitAdminCommands(*client, commands);
}

Status ReferenceLoad::Connect(const std::string& address) {
  epoll_ = FileDescriptor(epoll_create1(EPOLL_CLOEXEC));
  for (Trader& trader : traders_) {
    trader.client.reset();
    trader.in_flight.clear();
  }
  for (Trader& trader : traders_) {
    LOCKSTEP_ASSIGN_OR_RETURN(trader.client, SbeClient::ConnectAs(address, trader.key));
    trader.commands = CommandBuilder();
    if (is_sequenced_) {
      trader.commands.UseSequencedIds();
    }
    epoll_event event{.events = EPOLLIN, .data = {.ptr = &trader}};
    if (epoll_ctl(epoll_.get(), EPOLL_CTL_ADD, trader.client->fd(), &event) != 0) {
      return IoError(address, "epoll_ctl", errno);
    }
    LOCKSTEP_RETURN_IF_ERROR(Receive());  // sends the others' heartbeats
  }
  return Status::Ok();
}

Status ReferenceLoad::FillBooks() {
  return SendAtFullSpeed(2 * traders_.size() * kRestingOrders / kBurstCommands, INT64_MAX);
}

Status ReferenceLoad::RunAt(double commands_per_second, double seconds) {
  const double bursts_per_second = commands_per_second / kBurstCommands;
  answered_ = 0;
  return RunSchedule(*this, static_cast<std::uint64_t>(bursts_per_second * seconds),
                     bursts_per_second);
}

Status ReferenceLoad::Flood(std::int64_t end_ns) { return SendAtFullSpeed(UINT64_MAX, end_ns); }

ReferenceLoad::Tally ReferenceLoad::TakeTally() { return std::exchange(tally_, Tally()); }

Status ReferenceLoad::SendAtFullSpeed(std::uint64_t bursts, std::int64_t end_ns) {
  const std::uint64_t window = std::min<std::uint64_t>(kBurstsInFlight, traders_.size());
  std::int64_t sent_ns = clock_.MonotonicNs();
  answered_ = 0;
  for (std::uint64_t sent = 0; answered_ < bursts;) {
    const std::int64_t now_ns = clock_.MonotonicNs();
    if (now_ns - sent_ns > kReferenceTimeoutMs * kNsPerMs) {
      return {StatusCode::kUnavailable, "some commands got no response"};
    }
    bursts = now_ns < end_ns ? bursts : sent;
    for (; sent < std::min(bursts, answered_ + window); ++sent) {
      LOCKSTEP_RETURN_IF_ERROR(Send(now_ns));
      sent_ns = now_ns;
    }
    LOCKSTEP_RETURN_IF_ERROR(Receive(10));
  }
  return Status::Ok();
}

Status ReferenceLoad::Send(std::int64_t due_ns) {
  Trader& trader = traders_[next_trader_++ % traders_.size()];
  for (std::size_t command = 0; command < kBurstCommands; ++command) {
    LOCKSTEP_RETURN_IF_ERROR(trader.client->Queue(NextCommand(trader)));
    trader.in_flight.push_back({.id = trader.commands.last_request_id()});
  }
  trader.in_flight.back().due_ns = due_ns;
  return trader.client->Flush();
}

std::span<const std::byte> ReferenceLoad::NextCommand(Trader& trader) {
  constexpr std::int64_t kMiddleTicks = 10'000;
  constexpr std::int64_t kLevels = 50;
  if (trader.vacant.empty()) {
    const std::size_t index = trader.vacant.emplace_back(random_() % kRestingOrders);
    const ClientId id = std::exchange(trader.orders[index], {});
    return trader.commands.CancelOrder(trader.symbols[index % kOwnSymbols],
                                       {.client_order_id = {id.data(), id.size()}});
  }
  ClientId id{};
  std::uint64_t bits = 0;
  for (std::size_t at = 0; at < id.size(); ++at, bits >>= 4U) {
    bits = at % 16 == 0 ? random_() : bits;
    id[at] = "0123456789abcdef"[bits % 16];
  }
  const std::size_t index = trader.vacant.back();
  const bool buys = random_() % 2 == 0;
  const bool takes = random_() % 20 == 0;
  const std::int64_t depth = takes ? -kLevels : 1 + static_cast<std::int64_t>(random_() % kLevels);
  if (!takes) {
    trader.orders[index] = id;
    trader.vacant.pop_back();
  }
  return trader.commands.NewOrder(
      {.symbol = trader.symbols[index % kOwnSymbols],
       .side = buys ? sbe::Side::BUY : sbe::Side::SELL,
       .time_in_force = takes ? sbe::TimeInForce::IOC : sbe::TimeInForce::GTC,
       .price_ticks = kMiddleTicks + (buys ? -depth : depth),
       .quantity_lots = 1,
       .client_order_id = {id.data(), id.size()}});
}

Status ReferenceLoad::Receive(int timeout_ms) {
  std::array<epoll_event, 64> events{};
  const int ready = epoll_wait(epoll_.get(), events.data(), events.size(), timeout_ms);
  for (const epoll_event& event :
       std::span(events).first(static_cast<std::size_t>(std::max(ready, 0)))) {
    LOCKSTEP_RETURN_IF_ERROR(ReadAll(*static_cast<Trader*>(event.data.ptr)));
  }
  return Status::Ok();
}

Status ReferenceLoad::ReadAll(Trader& trader) {
  for (;;) {
    const auto message = trader.client->Receive(0);
    if (!message) {
      return message.error().code() == StatusCode::kUnavailable ? Status::Ok() : message.error();
    }
    if (auto report = As<sbe::ExecutionReport>(*message)) {
      OnResponse(trader, {report->reply().requestIdHigh(), report->reply().requestIdLow()}, true);
      if (report->leavesQuantity() == 0 && report->execType() != sbe::ExecType::CANCELED) {
        ClientId id{};
        report->getClientOrderId(id.data(), id.size());
        if (auto* const ended = std::ranges::find(trader.orders, id);
            ended != trader.orders.end()) {
          *ended = {};
          trader.vacant.push_back(static_cast<std::size_t>(ended - trader.orders.begin()));
        }
      }
    } else if (auto reject = As<sbe::Reject>(*message)) {
      OnResponse(trader, {reject->reply().requestIdHigh(), reject->reply().requestIdLow()}, false);
    } else {
      LOCKSTEP_RETURN_IF_ERROR(CheckSessionGoesOn(*message));
    }
  }
}

// Only the first event of a command is its response.
void ReferenceLoad::OnResponse(Trader& trader, const RequestId& id, bool is_accepted) {
  if (trader.in_flight.empty() || trader.in_flight.front().id != id) {
    return;
  }
  if (const std::int64_t due_ns = trader.in_flight.front().due_ns; due_ns != 0) {
    tally_.round_trip_ns.Record(clock_.MonotonicNs() - due_ns);
    ++answered_;
  }
  trader.in_flight.pop_front();
  trader.commands.RecordResponse(id);
  ++(is_accepted ? tally_.accepted : tally_.rejected);
}

}  // namespace lockstep
