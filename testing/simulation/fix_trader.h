// The application of a FIX client. It keeps sending requests through all faults, unless it is a drop
// copy. It checks that each request gets one response, and that it sees each execution of its
// account once, in the order of the log.
//
// Threads: one.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <span>
#include <string>

#include "gateway/fix/codec/message.h"
#include "gateway/fix/codec/message_writer.h"
#include "testing/simulation/fix_book.h"
#include "testing/simulation/fix_initiator.h"

namespace lockstep::simulation {

struct FixTotals {
  std::uint64_t logons = 0;
  std::uint64_t requests = 0;
  std::uint64_t stale_requests = 0;
  std::uint64_t messages = 0;  // that reached an application
  std::uint64_t resent_fills = 0;
  std::uint64_t forced_fills = 0;  // takeovers and deleveragings

  void Add(const FixTotals& other);
};

class FixTrader {
 public:
  // `symbols` and the references must outlive the trader.
  FixTrader(FixSetup setup, std::span<const char* const> symbols, FixBook& book, Timeline& timeline,
            Network& network, Verdict& verdict);

  void Disconnect(std::int64_t pause_ns) { initiator_.Disconnect(pause_ns); }
  // Stops sending new requests.
  void Finish() { is_finishing_ = true; }
  // Describes what the trader still waits for; empty if nothing.
  [[nodiscard]] std::string Missing() const;
  [[nodiscard]] FixTotals Totals() const;

 private:
  struct Order {
    std::string symbol;
    char side;
  };

  void RunOnce();
  void WriteRequest(const std::string& id);
  void WriteLimit();
  void OnMessage(const fix::Message& message);
  void CheckAgainstLog(const fix::Message& message);
  void RecordResponse(const std::string& id);

  const std::span<const char* const> symbols_;
  FixBook& book_;
  Timeline& timeline_;
  fix::MessageWriter writer_{fix::Dialect::kStandard};
  std::map<std::string, bool> has_response_;  // by request id
  std::size_t responses_ = 0;
  std::map<std::string, Order> open_;  // by ClOrdID
  FixTotals totals_;
  bool is_finishing_ = false;
  FixInitiator initiator_;
};

}  // namespace lockstep::simulation
