#include "bench/common/window_load.h"

#include <poll.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <expected>
#include <memory>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "base/clock.h"
#include "base/status.h"
#include "base/strong_id.h"
#include "client/command_builder.h"
#include "client/credentials.h"
#include "client/sbe_client.h"
#include "client/wire.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/Redirect.h"
#include "lockstep_sbe/Reject.h"
#include "lockstep_sbe/SessionReject.h"

namespace lockstep {
namespace {

constexpr int kResponseTimeoutMs = 10'000;
// After this many trades the two accounts swap sides, so that neither runs out of an asset.
constexpr std::uint64_t kTradesPerSide = 1'024;

class WindowLoad {
 public:
  WindowLoad(std::span<SbeClient* const> clients, std::uint32_t symbol) : symbol_(symbol) {
    for (SbeClient* client : clients) {
      traders_.push_back({.client = client, .commands = {}, .in_flight = {}});
      traders_.back().commands.UseSequencedIds();
    }
  }

  Result<WindowFigures> Run(std::uint64_t orders, std::size_t window,
                            const WindowProgress& progress) {
    const std::int64_t start_ns = clock_.MonotonicNs();
    Status status;
    while (status.ok() && answered_ < orders) {
      status = Send(std::min<std::uint64_t>(orders, answered_ + window));
      const std::uint64_t before = answered_;
      for (Trader& trader : traders_) {
        status = status.ok() ? ReadResponses(trader) : status;
      }
      figures_.accepted = answered_ - figures_.rejected;
      if (answered_ == before) {
        status = status.ok() ? Wait() : status;
      } else if (progress) {
        progress(figures_);
      }
    }
    if (!status.ok()) {
      return std::unexpected(status);
    }
    figures_.seconds = static_cast<double>(clock_.MonotonicNs() - start_ns) / 1e9;
    return std::move(figures_);
  }

 private:
  struct Sent {
    RequestId id;
    std::int64_t at_ns;
  };
  struct Trader {
    SbeClient* client;
    CommandBuilder commands;
    std::deque<Sent> in_flight;  // responses arrive in request order
  };

  // Sends commands until their total number is `until`.
  Status Send(std::uint64_t until) {
    const std::int64_t now_ns = clock_.MonotonicNs();
    for (; sent_ < until; ++sent_) {
      Trader& trader = traders_[sent_ % traders_.size()];
      if (Status status = trader.client->Queue(NextCommand(trader)); !status.ok()) {
        return status;
      }
      trader.in_flight.push_back({trader.commands.last_request_id(), now_ns});
    }
    for (Trader& trader : traders_) {
      if (Status status = trader.client->Flush(); !status.ok()) {
        return status;
      }
    }
    return Status::Ok();
  }

  std::span<const std::byte> NextCommand(Trader& trader) {
    constexpr const char* kName = "window";
    const bool trades = traders_.size() == 2;
    if (!trades && sent_ % 2 == 1) {
      return trader.commands.CancelOrder(symbol_, {.order_id = 0, .client_order_id = kName});
    }
    const bool first_buys = sent_ / 2 / kTradesPerSide % 2 == 0;
    const bool buys = !trades || first_buys == (&trader == traders_.data());
    return trader.commands.NewOrder({.symbol = symbol_,
                                     .side = buys ? sbe::Side::BUY : sbe::Side::SELL,
                                     .price_ticks = 100'000,  // 1,000.00
                                     .quantity_lots = 1'000,  // 0.01
                                     .client_order_id = trades ? "" : kName});
  }

  Status ReadResponses(Trader& trader) {
    const std::int64_t now_ns = clock_.MonotonicNs();
    for (;;) {
      const auto message = trader.client->Receive(0);
      if (!message) {
        return message.error().code() == StatusCode::kUnavailable ? Status::Ok() : message.error();
      }
      if (auto report = As<sbe::ExecutionReport>(*message)) {
        MatchResponse(trader, report->reply(), now_ns);
      } else if (auto reject = As<sbe::Reject>(*message)) {
        if (MatchResponse(trader, reject->reply(), now_ns)) {
          ++figures_.rejected;
        }
      } else if (auto session_reject = As<sbe::SessionReject>(*message)) {
        return {StatusCode::kIoError, std::string("the gateway rejected an order: ") +
                                          sbe::SessionError::c_str(session_reject->sessionError())};
      } else if (As<sbe::Redirect>(*message)) {
        return {StatusCode::kIoError, "the node is no longer the leader"};
      }
    }
  }

  // An order may cause several events; the first is its response. An event caused by another
  // account's order carries that order's request id.
  bool MatchResponse(Trader& trader, const sbe::ReplyHeader& reply, std::int64_t now_ns) {
    const RequestId id{reply.requestIdHigh(), reply.requestIdLow()};
    if (trader.in_flight.empty() || id != trader.in_flight.front().id) {
      return false;
    }
    figures_.round_trip_ns.Record(now_ns - trader.in_flight.front().at_ns);
    trader.in_flight.pop_front();
    trader.commands.RecordResponse(id);
    ++answered_;
    return true;
  }

  Status Wait() {
    std::vector<pollfd> entries;
    entries.reserve(traders_.size());
    for (const Trader& trader : traders_) {
      entries.push_back({.fd = trader.client->fd(), .events = POLLIN, .revents = 0});
    }
    return poll(entries.data(), entries.size(), kResponseTimeoutMs) > 0
               ? Status::Ok()
               : Status(StatusCode::kUnavailable, "some orders got no response");
  }

  SystemClock clock_;
  std::uint32_t symbol_;
  std::vector<Trader> traders_;
  std::uint64_t sent_ = 0;
  std::uint64_t answered_ = 0;
  WindowFigures figures_;
};

}  // namespace

Status ConnectTraders(const std::string& sbe_address, const KeysFile& keys,
                      std::vector<std::unique_ptr<SbeClient>>& clients) {
  for (const Credentials* credentials : {&keys.maker, &keys.taker}) {
    LOCKSTEP_ASSIGN_OR_RETURN(auto client, SbeClient::ConnectAs(sbe_address, *credentials));
    clients.push_back(std::move(client));
  }
  return Status::Ok();
}

Result<WindowFigures> RunWindow(std::span<SbeClient* const> clients, std::uint32_t symbol,
                                std::uint64_t orders, std::size_t window,
                                const WindowProgress& progress) {
  return WindowLoad(clients, symbol).Run(orders, window, progress);
}

}  // namespace lockstep
