#include "bench/common/open_loop.h"

#include <sys/socket.h>
#include <sys/types.h>

#include <array>
#include <cerrno>
#include <cstddef>
#include <span>
#include <utility>
#include <vector>

#include "base/clock.h"
#include "bench/common/send_schedule.h"
#include "client/command_builder.h"
#include "client/wire.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/Reject.h"

namespace lockstep {
namespace {

struct Sent {
  std::int64_t intended_ns;   // monotonic
  std::int64_t sent_wall_ns;  // comparable with the exchange's timestamps
};

class ScheduledEchoes {
 public:
  ScheduledEchoes(const BenchSocket& socket, std::uint64_t count) : socket_(socket) {
    intended_ns_.reserve(count);
  }

  [[nodiscard]] int fd() const { return socket_.fd(); }
  [[nodiscard]] std::uint64_t answered() const { return round_trip_ns_.count(); }
  [[nodiscard]] Histogram TakeRoundTrips() { return std::move(round_trip_ns_); }

  Status Send(std::int64_t due_ns) {
    static constexpr std::array<char, kMessageBytes> kMessage{};
    intended_ns_.push_back(due_ns);
    socket_.Send({kMessage.data(), kMessage.size()});
    return Status::Ok();
  }

  Status Receive() {
    const ssize_t got = recv(fd(), buffer_.data(), buffer_.size(), MSG_DONTWAIT);
    if (got < 0 && (errno == EAGAIN || errno == EINTR)) {
      return Status::Ok();
    }
    if (got <= 0) {
      return {StatusCode::kIoError, "the echo server has closed the connection"};
    }
    received_bytes_ += static_cast<std::uint64_t>(got);
    while (answered() < received_bytes_ / kMessageBytes) {
      round_trip_ns_.Record(clock_.MonotonicNs() - intended_ns_[answered()]);
    }
    return Status::Ok();
  }

 private:
  static constexpr std::size_t kMessageBytes = 128;

  SystemClock clock_;
  const BenchSocket& socket_;
  std::array<char, 65'536> buffer_{};
  std::vector<std::int64_t> intended_ns_;
  std::uint64_t received_bytes_ = 0;
  Histogram round_trip_ns_;
};

class ScheduledOrders {
 public:
  ScheduledOrders(SbeClient& client, std::uint32_t symbol, std::uint64_t count)
      : client_(client), symbol_(symbol) {
    sent_.reserve(count);
  }

  [[nodiscard]] int fd() const { return client_.fd(); }
  [[nodiscard]] std::uint64_t answered() const { return answered_; }
  [[nodiscard]] OpenLoopFigures TakeFigures() { return std::move(figures_); }

  Status Send(std::int64_t due_ns) {
    const OrderRef order = {.client_order_id = "open-loop"};
    const bool is_new = sent_.size() % 2 == 0;
    const auto command =
        is_new ? commands_.NewOrder({.symbol = symbol_,
                                     .side = sbe::Side::BUY,
                                     .price_ticks = 100'000,  // 1,000.00: far below any market
                                     .quantity_lots = 10'000,
                                     .client_order_id = order.client_order_id})
               : commands_.CancelOrder(symbol_, order);
    sent_.push_back({due_ns, clock_.WallNs()});
    return client_.Send(command);
  }

  Status Receive() {
    for (;;) {
      const auto message = client_.Receive(0);
      if (!message) {
        return message.error().code() == StatusCode::kUnavailable ? Status::Ok() : message.error();
      }
      HandleMessage(*message);
    }
  }

 private:
  void HandleMessage(std::span<const std::byte> message) {
    if (As<sbe::Reject>(message)) {
      ++figures_.rejects;
      ++answered_;
      return;
    }
    auto report = As<sbe::ExecutionReport>(message);
    const std::uint64_t number = report ? report->reply().requestIdLow() : 0;
    if (number == 0 || number > sent_.size()) {
      return;
    }
    const Sent& sent = sent_[number - 1];
    auto reply = report->reply();
    figures_.round_trip_ns.Record(clock_.MonotonicNs() - sent.intended_ns);
    figures_.to_gateway_ns.Record(reply.receivedNs() - sent.sent_wall_ns);
    figures_.to_sequencer_ns.Record(report->header().timestampNs() - reply.receivedNs());
    figures_.to_matched_ns.Record(reply.matchedNs() - report->header().timestampNs());
    figures_.to_sent_ns.Record(reply.sentNs() - reply.matchedNs());
    figures_.to_client_ns.Record(clock_.WallNs() - reply.sentNs());
    ++answered_;
  }

  SystemClock clock_;
  SbeClient& client_;
  std::uint32_t symbol_;
  CommandBuilder commands_;
  std::vector<Sent> sent_;  // by request id, from 1
  std::uint64_t answered_ = 0;
  OpenLoopFigures figures_;
};

}  // namespace

Result<OpenLoopFigures> RunOpenLoop(SbeClient& client, std::uint32_t symbol,
                                    double orders_per_second, double seconds) {
  const auto count = static_cast<std::uint64_t>(orders_per_second * seconds);
  ScheduledOrders load(client, symbol, count);
  LOCKSTEP_RETURN_IF_ERROR(RunSchedule(load, count, orders_per_second));
  return load.TakeFigures();
}

Result<Histogram> RunEchoLoop(const BenchSocket& socket, double messages_per_second,
                              double seconds) {
  const auto count = static_cast<std::uint64_t>(messages_per_second * seconds);
  ScheduledEchoes load(socket, count);
  LOCKSTEP_RETURN_IF_ERROR(RunSchedule(load, count, messages_per_second));
  return load.TakeRoundTrips();
}

}  // namespace lockstep
