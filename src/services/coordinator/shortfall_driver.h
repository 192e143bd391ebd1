// Fetches the funds that a leader's waiting orders lack (docs/operate/clusters.md, "Orders and
// wallets").
//
// A round takes the leader's shortfalls, asks the other clusters in turn to transfer them, and
// tells the leader when the transfers have arrived. TransferDriver polls the clusters and completes
// the transfers. A lost round loses no funds: its orders time out.
//
// A long poll at each leader waits for the next shortfall. Rounds fill the audit logs, so long
// polls start at most ten a second on average. The regular polls find the other shortfalls.
//
// Threads: the loop thread.
// Lifetime: same as ClusterCalls.
#pragma once

#include <cstdint>
#include <functional>
#include <list>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "base/clock.h"
#include "protocol/text/transfer_list.h"
#include "services/coordinator/operator_calls.h"

namespace lockstep {

class ShortfallDriver {
 public:
  // `on_sent` learns of a cluster that has new transfers.
  ShortfallDriver(const Clock& clock, OperatorCalls& calls,
                  std::function<void(const std::string&)> on_sent)
      : clock_(clock), calls_(calls), on_sent_(std::move(on_sent)) {}

  // Call once per polling interval, with the clusters of the map.
  void OnInterval(const std::vector<std::string>& clusters);
  // Takes a cluster's response to a poll.
  void OnList(const std::string& cluster, const TransferList& list);
  // `target` has received the transfers of `source` up to `number`.
  void OnReceived(const std::string& target, const std::string& source, std::uint64_t number);

 private:
  struct Round;
  void Watch(const std::string& target);
  void Begin(const std::string& target);
  void AskNext(const std::shared_ptr<Round>& round);
  void OnSent(Round& round, const std::string& source, const std::vector<TransferResult>& results);
  void ReportFinished();

  const Clock& clock_;
  OperatorCalls& calls_;
  const std::function<void(const std::string&)> on_sent_;
  std::map<std::string, std::uint64_t> silences_;  // intervals since each cluster's last response
  std::set<std::string> watched_;
  std::map<std::string, std::int64_t> next_watch_ns_;  // by cluster
  std::list<std::shared_ptr<Round>> rounds_;
};

}  // namespace lockstep
