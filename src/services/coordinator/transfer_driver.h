// Completes all open transfers of funds between clusters (docs/operate/clusters.md, "Transfers").
//
// The driver is stateless. It polls each cluster's leader for open transfers, delivers them to the
// targets' leaders, and reports each result back to the source. So another Coordinator, or this one
// after a crash, simply continues, and two can safely run at once.
//
// Threads: the loop thread.
// Lifetime: same as ClusterCalls.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "client/routing/partition_map.h"
#include "net/io_thread.h"
#include "protocol/text/transfer_list.h"
#include "services/coordinator/cluster_witness.h"
#include "services/coordinator/operator_calls.h"
#include "services/coordinator/shortfall_driver.h"

namespace lockstep {

class TransferDriver {
 public:
  // Without an operator key, transfers stay open.
  TransferDriver(IoThread& loop, const Clock& clock, OperatorCalls& calls, ClusterWitness& witness);

  void Follow(const PartitionMap& map);

 private:
  // The transfers from one cluster to another that are handled together.
  struct Batch {
    std::string source;
    std::string target;
    std::uint64_t settled = 0;
    std::uint64_t era = 0;  // the witness's
    std::vector<ListedTransfer> transfers;
  };

  void PollAll();
  void PollIfIdle(const std::string& source);
  void ContinueIfUrgent(const std::string& source);
  void Poll(const std::string& source, const std::string& target);
  void OnList(const std::string& source, const std::string& target, const TransferList& list);
  void Deliver(const Batch& batch);
  void OnDelivered(const Batch& batch, const std::vector<TransferResult>& results);

  OperatorCalls& calls_;
  ClusterWitness& witness_;
  ShortfallDriver shortfalls_;
  std::vector<std::string> clusters_;
  std::set<std::string> polling_;  // sources with a poll in flight
  std::set<std::string> urgent_;   // sources whose new transfers must not wait for the interval
  std::set<std::pair<std::string, std::string>> in_progress_;  // source and target
};

}  // namespace lockstep
