// A client that trades at random and keeps its own ledger. After the exchange crashes, the client
// reconciles the ledger with the exchange.
//
// Threads: one caller at a time.
#pragma once

#include <cstdint>
#include <deque>
#include <memory>
#include <random>
#include <set>
#include <string>
#include <vector>

#include "client/command_builder.h"
#include "client/credentials.h"
#include "client/sbe_client.h"
#include "testing/support/account_ledger.h"

namespace lockstep::testing_system {

class CrashTrader {
 public:
  CrashTrader(Credentials credentials, std::uint64_t seed);

  // Logs on and reads all events since the last known one. Then retries every unanswered request
  // and some answered ones, and waits for the responses. Each must have executed exactly once.
  void Reconnect(const std::string& sbe_address);
  // Queries open orders and balances and compares them with the ledger.
  void CompareWithExchange();
  // Requests a resend of the ledger's newest events; the ledger compares each with the original.
  void CompareHistory();

  // Sends random commands up to the in-flight limit, and processes incoming messages. Returns false
  // if the connection is closed.
  bool Trade();

  // Waits until all requests are answered. After that, this trader has no order in flight that
  // could fill the other trader's orders.
  void Settle();

  // The first error; empty: there is none.
  [[nodiscard]] const std::string& fault() const {
    return fault_.empty() ? ledger_.fault() : fault_;
  }
  [[nodiscard]] const AccountLedger& ledger() const { return ledger_; }
  [[nodiscard]] std::uint64_t acknowledged() const { return acknowledged_; }
  [[nodiscard]] std::uint64_t repeated() const { return repeated_; }
  [[nodiscard]] std::uint64_t repeated_executed_before() const { return repeated_executed_before_; }

 private:
  void Fault(const std::string& what);
  [[nodiscard]] bool SendRandom();
  // Processes one message. Returns false if none arrived in time or the connection is closed.
  bool PollOnce(std::int64_t timeout_ms);
  void HandleResponse(const RequestId& id, bool replayed, bool rejected);
  void AwaitResendEnd();
  void Retry(const Request& request, bool was_answered);

  Credentials credentials_;
  std::mt19937_64 random_;
  CommandBuilder commands_;
  std::unique_ptr<SbeClient> client_;
  AccountLedger ledger_;
  std::deque<Request> outstanding_;  // the oldest first
  std::deque<Request> answered_;     // the latest few
  std::string fault_;
  std::uint64_t acknowledged_ = 0;
  std::uint64_t repeated_ = 0;
  std::uint64_t repeated_executed_before_ = 0;
  // These two members describe the last message received.
  std::uint16_t last_template_ = 0;
  RequestId last_response_;
  bool connection_lost_ = false;
};

}  // namespace lockstep::testing_system
