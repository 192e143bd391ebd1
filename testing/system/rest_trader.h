// A REST client that trades at random and keeps a ledger of all acknowledged responses. After the
// exchange crashes, the client retries its unanswered request and some answered ones.
//
// Shape: one connection with one request at a time. It cancels and amends only its own orders,
// except with DELETE openOrders.
// Threads: one caller at a time.
#pragma once

#include <cstdint>
#include <deque>
#include <memory>
#include <optional>
#include <random>
#include <set>
#include <string>

#include "client/credentials.h"
#include "client/rest/spot_api.h"
#include "testing/system/rest_ledger.h"

namespace lockstep::testing_system {

class RestTrader {
 public:
  // `name` makes the client order ids unique. `recv_window_ms` must differ between traders;
  // otherwise two identical requests from one account in the same microsecond would count as one.
  RestTrader(std::string name, Credentials credentials, std::uint32_t recv_window_ms,
             std::uint64_t seed);

  // Connects to a started or restarted exchange and retries requests. Answered requests must get
  // exactly the same response, and unanswered ones must get a response now.
  void Reconnect(const std::string& address);
  // Sends a random request and reads the response. Returns false if the exchange is down or an
  // error occurred.
  bool Trade();

  [[nodiscard]] const RestLedger& ledger() const { return ledger_; }
  // The first error; empty: there is none.
  [[nodiscard]] const std::string& fault() const {
    return fault_.empty() ? ledger_.fault() : fault_;
  }
  [[nodiscard]] std::uint64_t acknowledged() const { return acknowledged_; }
  [[nodiscard]] std::uint64_t repeated() const { return repeated_; }
  // The number of requests that a crash left unanswered.
  [[nodiscard]] std::uint64_t recovered() const { return recovered_; }
  // How many of the unanswered requests had executed before the crash.
  [[nodiscard]] std::uint64_t executed_before() const { return executed_before_; }

 private:
  enum class Kind : std::uint8_t { kPlace, kCancel, kAmend, kCancelReplace, kCancelAll };
  struct Sent {
    Kind kind = Kind::kPlace;
    RestRequest request;
    RestResponse response;  // set when the response arrives
  };

  void Fault(const std::string& what);
  Sent RandomRequest();
  RestParameters RandomOrder();
  std::uint64_t RandomOpenOrder();
  void HandleResponse(const Sent& sent);
  void RecordPlaced(const SpotOrder& order);
  void RecordCancelled(const SpotOrder& order);
  [[nodiscard]] std::uint64_t Below(std::uint64_t bound) { return random_() % bound; }

  std::string name_;
  Credentials credentials_;
  SpotApiOptions options_;
  std::mt19937_64 random_;
  std::unique_ptr<SpotApi> api_;
  RestLedger ledger_;
  std::set<std::uint64_t> open_;  // its own orders that may still be open
  std::optional<Sent> unanswered_;
  std::deque<Sent> answered_;  // the latest few
  std::uint64_t order_count_ = 0;
  std::uint64_t acknowledged_ = 0;
  std::uint64_t repeated_ = 0;
  std::uint64_t recovered_ = 0;
  std::uint64_t executed_before_ = 0;
  std::int64_t last_done_ms_ = 0;  // from the newest response that contains a time
  std::string fault_;
};

}  // namespace lockstep::testing_system
