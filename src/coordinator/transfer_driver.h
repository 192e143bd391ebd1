// Brings all open transfers of money between clusters to their end: docs/clusters.md, "Transfers".
//
// It remembers nothing. Again and again it asks the leader of each cluster for the open transfers,
// gives them to the leaders of the targets, and tells the source what each target has answered. So
// another Coordinator, or this one after a crash, simply goes on; two at once do no harm.
//
// Threads: the loop's.
// Lifetime: as ClusterCalls.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "coordinator/operator_calls.h"
#include "net/io_thread.h"
#include "protocol/text/transfer_list.h"
#include "routing/partition_map.h"

namespace lockstep {

class TransferDriver {
 public:
  // Without an operator's key, transfers wait.
  TransferDriver(IoThread& loop, OperatorCalls& calls);

  void Follow(const PartitionMap& map);

 private:
  // The transfers from one cluster to another that are handled together.
  struct Batch {
    std::string source;
    std::string target;
    std::uint64_t settled = 0;
    std::vector<ListedTransfer> transfers;
  };

  void AskAll();
  void Ask(const std::string& source, const std::string& target);
  void OnList(const std::string& source, const std::string& target, const TransferList& list);
  void Deliver(const Batch& batch);
  void OnDelivered(const Batch& batch, const std::vector<TransferResult>& results);

  OperatorCalls& calls_;
  std::vector<std::string> clusters_;
  std::set<std::string> asked_;                            // sources without an answer yet
  std::set<std::pair<std::string, std::string>> at_work_;  // source and target
};

}  // namespace lockstep
