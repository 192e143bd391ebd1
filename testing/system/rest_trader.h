// A REST client that trades at random and keeps a ledger of all acknowledged answers. After a crash
// of the exchange, it repeats its unanswered request and some answered ones.
//
// Shape: one connection with one request at a time. It only cancels and amends its own orders,
// except for DELETE openOrders.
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
  // `name` makes its client order ids unique. `recv_window_ms` must be different for each trader:
  // otherwise two equal requests of one account in the same microsecond would count as one request.
  RestTrader(std::string name, Credentials credentials, std::uint32_t recv_window_ms,
             std::uint64_t seed);

  // Connects to a started or restarted exchange and repeats requests. Answered requests must get
  // exactly the same answer, and unanswered ones must get an answer now.
  void Reconnect(const std::string& address);
  // Sends a random request and reads its answer. Returns false if the exchange is gone or there is
  // an error.
  bool Trade();

  [[nodiscard]] const RestLedger& ledger() const { return ledger_; }
  // The first error; empty: there is none.
  [[nodiscard]] const std::string& fault() const {
    return fault_.empty() ? ledger_.fault() : fault_;
  }
  [[nodiscard]] std::uint64_t acknowledged() const { return acknowledged_; }
  [[nodiscard]] std::uint64_t repeated() const { return repeated_; }
  // The number of requests that had no answer because of a crash.
  [[nodiscard]] std::uint64_t recovered() const { return recovered_; }
  // The number of those that were executed before the crash.
  [[nodiscard]] std::uint64_t done_before() const { return done_before_; }

 private:
  enum class Kind : std::uint8_t { kPlace, kCancel, kAmend, kCancelReplace, kCancelAll };
  struct Sent {
    Kind kind = Kind::kPlace;
    RestRequest request;
    RestResponse response;  // set when the answer has arrived
  };

  void Fault(const std::string& what);
  Sent RandomRequest();
  RestParameters RandomOrder();
  std::uint64_t RandomOpenOrder();
  void TakeResponse(const Sent& sent);
  void TakePlaced(const SpotOrder& order);
  void TakeCancelled(const SpotOrder& order);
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
  std::uint64_t done_before_ = 0;
  std::int64_t last_done_ms_ = 0;  // from the newest answer that contains a time
  std::string fault_;
};

}  // namespace lockstep::testing_system
