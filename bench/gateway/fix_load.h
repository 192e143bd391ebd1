// A client of the standard FIX dialect that sends the orders of open_loop.h and window_load.h: each
// rests far from the market, and the next request cancels it.
//
// Errors: any refusal, a closed connection, or 30 seconds without a response.
// Threads: single-threaded.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "base/clock.h"
#include "base/histogram.h"
#include "base/status.h"
#include "bench/common/bench_socket.h"
#include "client/credentials.h"
#include "gateway/fix/codec/message.h"
#include "gateway/fix/codec/message_writer.h"
#include "gateway/fix/codec/tags.h"

namespace lockstep {

class FixLoad {
 public:
  static constexpr std::string_view kSender = "BENCH";
  static constexpr std::string_view kTarget = "LOCKSTEP";
  static constexpr std::string_view kSymbolName = "BTCUSDT";

  static void WriteOrder(fix::MessageWriter& writer, std::string_view id, std::int64_t now_ns);

  explicit FixLoad(Credentials credentials) : credentials_(std::move(credentials)) {}

  // Connects to the order port in a server's ready line. A later call continues the session.
  Status LogOn(std::string_view ready_line);

  // Returns the round trips in nanoseconds.
  Result<Histogram> RunAtRate(std::uint64_t requests, double per_second);
  // Returns when all requests have their reports.
  Status RunInWindow(std::uint64_t requests, std::size_t window);
  // Asks for the reports of the last RunInWindow again, and returns when all have arrived.
  Status Resend();

  // For RunSchedule.
  Status Send(std::int64_t due_ns);
  Status Receive();
  [[nodiscard]] int fd() const { return socket_->fd(); }
  [[nodiscard]] std::uint64_t answered() const { return answered_; }

 private:
  void QueueRequest(std::int64_t now_ns);
  void QueueWritten(std::int64_t now_ns);
  void Flush();
  Status AwaitInput();
  Status HandleMessage();

  Credentials credentials_;
  SystemClock clock_;
  std::optional<BenchSocket> socket_;
  fix::MessageWriter writer_{fix::Dialect::kStandard};
  fix::Message message_;
  std::string input_;
  std::string output_;
  std::uint64_t next_number_ = 1;
  std::uint64_t logon_number_ = 0;
  bool is_logged_on_ = false;
  bool has_open_order_ = false;

  // Of the current run:
  std::uint64_t answered_ = 0;
  std::uint64_t resent_ = 0;
  std::int64_t first_report_number_ = 0;
  std::deque<std::int64_t> due_ns_;
  Histogram round_trip_ns_;
};

}  // namespace lockstep
