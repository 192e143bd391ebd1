// The parties to deposits and withdrawals: customers, approvers, and two custody connectors that
// compete for claims. Their commands have no request ids, and arrive late, repeatedly or not at all.
// Responses are delayed or lost, and lists of open withdrawals come from any member, however stale.
//
// Threads: one.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <span>
#include <string>
#include <utility>

#include "protocol/custody.h"
#include "testing/simulation/cluster.h"
#include "testing/simulation/custody_book.h"
#include "testing/simulation/planted.h"
#include "testing/simulation/timeline.h"
#include "testing/simulation/verdict.h"

namespace lockstep::simulation {

class SimulatedCustody {
 public:
  // The customers are the accounts 1 to `customers`. The references must outlive this object.
  SimulatedCustody(SimulatedCluster& cluster, std::uint64_t customers, Timeline& timeline,
                   Verdict& verdict, Planted planted);
  SimulatedCustody(const SimulatedCustody&) = delete;
  SimulatedCustody& operator=(const SimulatedCustody&) = delete;

  // Customers start no more payments.
  void Finish() { is_finishing_ = true; }
  // Describes an unfinished payment; empty if there is none.
  [[nodiscard]] std::string Missing() const;
  [[nodiscard]] const CustodyBook& book() const { return book_; }

 private:
  using Claim = std::pair<std::uint64_t, std::uint64_t>;  // connector, withdrawal id

  void RunOnce();
  void RunCustomer(std::uint64_t account);
  void Advance(const Payment& withdrawal);
  void OnEvent(std::span<const std::byte> command, std::span<const std::byte> event);
  void OnResponse(std::span<const std::byte> command, const Payment& payment);
  // A connector's AdvanceWithdrawal, in text form.
  [[nodiscard]] std::string StepOf(const Claim& claim, const std::string& state) const;
  void Send(const std::string& line);
  [[nodiscard]] std::int64_t RandomDelayNs();

  SimulatedCluster& cluster_;
  const std::uint64_t customers_;
  Timeline& timeline_;
  const Planted planted_;
  CustodyBook book_;
  std::int64_t last_amount_ = 1'000;
  std::map<std::uint64_t, std::string> addresses_;  // for deposits, by account
  std::map<std::int64_t, std::string> deposits_;    // unacknowledged commands, by amount
  std::set<Claim> decided_;                         // the connectors' durable stores
  std::map<Claim, std::string> outcomes_;           // unacknowledged confirmations and releases
  bool is_finishing_ = false;
};

}  // namespace lockstep::simulation
