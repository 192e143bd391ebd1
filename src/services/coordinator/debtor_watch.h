// Restricts a customer on all clusters for as long as the custody cluster does so for a shortfall.
// Before rules 10, that cluster freezes the customer instead, and only an operator ends the freeze.
//
// The custody cluster's log has the shortfall and the status, so it does not matter who sent the
// reversal, or whether a Coordinator was running then. Several Coordinators may watch at once.
// Threads: the loop thread.
// Lifetime: same as ClusterCalls.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>

#include "client/routing/partition_map.h"
#include "net/io_thread.h"
#include "services/coordinator/action_driver.h"
#include "services/coordinator/operator_calls.h"

namespace lockstep {

class DebtorWatch {
 public:
  DebtorWatch(IoThread& loop, OperatorCalls& calls, ActionDriver& actions);

  void Follow(const PartitionMap& map) { cluster_ = map.custody_cluster; }

 private:
  void Poll();
  void ReadPage(std::uint64_t from);
  void OnPage(const std::string& body);
  void EndPoll();

  OperatorCalls& calls_;
  ActionDriver& actions_;
  std::string cluster_;
  bool is_polling_ = false;
  // The cluster had executed this action before the poll began.
  std::uint64_t mark_ = 0;
  std::set<std::uint64_t> queued_;  // the debtors who have been compared with the queue at mark_
  std::set<std::uint64_t> restricted_;             // the accounts on this poll's pages
  std::optional<std::set<std::uint64_t>> spread_;  // those that the queue was given at mark_
};

}  // namespace lockstep
