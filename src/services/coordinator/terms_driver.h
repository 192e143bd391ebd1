// Keeps each customer's fees and status equal on all clusters, and reports what still differs.
//
// Each log records the terms (admin/customer_term.h) with the times of their changes. So an
// operator may set a term on any cluster, and a restored or new cluster catches up. Any number of
// Coordinators may run at once. Clusters are polled independently, so an outage delays no other. An
// account status is not copied, but goes through the action queue, which orders all statuses.
// Threads: the loop thread; any thread may call differences().
// Lifetime: same as ClusterCalls.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "base/status.h"
#include "client/routing/partition_map.h"
#include "net/io_thread.h"
#include "services/coordinator/action_driver.h"
#include "services/coordinator/operator_calls.h"
#include "services/coordinator/terms_plan.h"

namespace lockstep {

class TermsDriver {
 public:
  using Done = std::function<void(const Status&)>;

  TermsDriver(IoThread& loop, OperatorCalls& calls, ActionDriver& actions);

  void Follow(const PartitionMap& map);
  // Gives `target` the terms of `source` now. A cluster under older rules is left alone.
  // kUnavailable: try again. kInvalidArgument: customers would be worse off on the target.
  void Prepare(const std::string& source, const std::string& target, const Done& done);

  [[nodiscard]] std::size_t differences() const { return difference_count_.load(); }

 private:
  struct Watched {
    std::uint64_t revision = 0;
    int polls = 0;
    bool is_busy = false;
    std::map<std::uint64_t, std::int64_t> settled;  // by account: the time of a known status
  };
  struct Reading {
    std::string cluster;
    Done done;
    std::uint64_t known_revision = 0;
    std::uint64_t revision = 0;
    ClusterTerms found = {};
  };

  void Poll();
  void Read(const std::string& cluster, std::uint64_t known_revision, const Done& done);
  void ReadTerms(const std::shared_ptr<Reading>& reading, std::uint64_t from);
  void ReadFreezes(const std::shared_ptr<Reading>& reading, std::uint64_t from);
  void Plan();
  void SpreadStatuses(const std::string& cluster, const std::function<void()>& done);
  // Sends the cluster its part of the plan. `done` gets a refusal only after all other copies.
  void Deliver(const std::string& cluster, const Done& done);
  void Send(const std::string& cluster, const std::shared_ptr<std::vector<CustomerTerm>>& copies,
            std::size_t from, const Status& outcome, const Done& done);

  OperatorCalls& calls_;
  ActionDriver& actions_;
  std::map<std::string, Watched> watched_;     // the clusters of the map
  std::map<std::string, ClusterTerms> known_;  // as last read
  std::map<std::string, std::string> refusals_;
  TermsPlan plan_;
  std::atomic<std::size_t> difference_count_ = 0;
};

}  // namespace lockstep
