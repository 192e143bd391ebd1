// A logged-on order entry session that pipelines commands and passes its account's order events to
// a handler.
//
// Threads: one caller at a time.
// Errors: see SbeClient. After an error, the session is unusable.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <span>
#include <string>
#include <string_view>

#include "base/status.h"
#include "client/command_builder.h"
#include "client/credentials.h"
#include "client/sbe_client.h"

namespace lockstep {

// The parts of an ExecutionReport or a Reject that a replay needs.
struct OrderEvent {
  enum class Kind : std::uint8_t {
    kNew,
    kTrade,
    kCanceled,
    kReplaced,
    kExpired,
    kRejected,
    kOther
  };
  Kind kind = Kind::kOther;
  bool is_own = false;        // caused by a command from this session
  bool is_order_end = false;  // the order is no longer open
  std::uint32_t symbol = 0;   // 0 for a reject
  std::uint64_t order_id = 0;
  std::int64_t last_quantity_lots = 0;
  std::int64_t leaves_lots = 0;
  std::int64_t quantity_lots = 0;
  std::string_view client_order_id = {};  // valid during the call
};

// How many responses a command produces on its own session.
enum class Expected : std::uint8_t {
  kOne,       // most commands: one report or reject
  kUntilEnd,  // IOC, FOK and MARKET orders: reports until the order is done
};

class OrderSession {
 public:
  using Handler = std::function<void(const OrderEvent&)>;

  // `window`: the maximum number of commands in flight.
  [[nodiscard]] static Result<std::unique_ptr<OrderSession>> Open(const std::string& address,
                                                                  const Credentials& credentials,
                                                                  std::size_t window);

  void set_handler(Handler handler) { handler_ = std::move(handler); }
  [[nodiscard]] CommandBuilder& commands() { return commands_; }
  [[nodiscard]] std::uint64_t account() const { return account_; }

  // Waits for room in the window, then sends the command.
  [[nodiscard]] Status Send(std::span<const std::byte> command, Expected expected = Expected::kOne);
  // Cancels all open orders of the account on the symbol and waits for the result.
  [[nodiscard]] Status CancelAll(std::uint32_t symbol);
  // Waits until every command has a response.
  [[nodiscard]] Status Drain();
  // Waits until `done()` returns true. Use it for events that other sessions cause.
  [[nodiscard]] Status AwaitEvents(const std::function<bool()>& done);
  // Waits until the handler has seen every event that the exchange has produced for this account.
  [[nodiscard]] Status Barrier();
  // Processes pending messages, waiting up to `timeout_ms` for the first. Keeps the session alive.
  [[nodiscard]] Status Idle(std::int64_t timeout_ms);

  [[nodiscard]] std::uint64_t sent_count() const { return sent_count_; }
  // The number of rejects from the engine and the gateway.
  [[nodiscard]] std::uint64_t reject_count() const { return reject_count_; }
  // The first reject as text; empty if there was none.
  [[nodiscard]] const std::string& first_reject() const { return first_reject_; }

 private:
  OrderSession(std::unique_ptr<SbeClient> client, const LogonResponse& logon, std::size_t window);
  [[nodiscard]] Status ReceiveOne(std::int64_t timeout_ms);
  [[nodiscard]] Status Handle(std::span<const std::byte> message);
  void HandleReport(std::span<const std::byte> message);
  void HandleReject(std::span<const std::byte> message);

  std::unique_ptr<SbeClient> client_;
  std::uint64_t account_;
  std::uint64_t session_;
  std::size_t window_;
  // Nothing is sent twice, so the exchange need not remember the commands.
  CommandBuilder commands_ = CommandBuilder::WithoutRequestIds();
  Handler handler_;
  std::size_t outstanding_ = 0;
  bool awaiting_end_ = false;  // the only command in flight is Expected::kUntilEnd
  bool barrier_passed_ = false;
  bool is_cancelling_all_ = false;
  bool cancel_all_done_ = false;
  std::uint64_t sent_count_ = 0;
  std::uint64_t reject_count_ = 0;
  std::string first_reject_;
};

}  // namespace lockstep
