// A node's view of the other clusters, and the Coordinator if it runs in this process. Both are
// absent without a [coordinator] section.
//
// Lifetime: outlives the gateways; Stop stops its threads.
// Threads: the owner's thread.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "auth/audit/audit_log.h"
#include "auth/key_store.h"
#include "base/clock.h"
#include "base/status.h"
#include "base/strong_id.h"
#include "client/routing/partition_follower.h"
#include "client/routing/partition_map.h"
#include "client/routing/partition_view.h"
#include "net/io_thread.h"
#include "net/web/metrics.h"
#include "net/web/route_table.h"
#include "node/config/exchange_config.h"
#include "protocol/reference_data.h"
#include "services/coordinator/coordinator.h"
#include "services/coordinator/map/node_map.h"
#include "services/store/record_store.h"

namespace lockstep {

class NodePartition {
 public:
  NodePartition(const ExchangeConfig& config, const Clock& clock);
  ~NodePartition() { Stop(); }
  NodePartition(const NodePartition&) = delete;
  NodePartition& operator=(const NodePartition&) = delete;

  // Returns null if this cluster serves all symbols.
  [[nodiscard]] PartitionView* view() const { return view_.get(); }

  // MakeCoordinator returns the routes of an embedded Coordinator, if any, and the route at which
  // Coordinators read this node's map. Call it before the loop starts.
  struct Host {
    const KeyStore& keys;
    AuditLog& audit;
    IoThread& loop;
    Metrics& metrics;
    OperatorCalls::Key operator_key;
  };
  [[nodiscard]] Result<std::vector<WebRoute>> MakeCoordinator(const Host& host);

  // Starts following the partition map. `own_http` is the address of an embedded Coordinator.
  [[nodiscard]] Status Follow(const std::string& own_http);
  // If the map of an embedded Coordinator is empty, adds this exchange and all its markets.
  void Begin(const PartitionCluster& own, const std::map<SymbolId, SymbolInfo>& symbols);
  void Stop();

 private:
  const CoordinatorConfig config_;
  const std::string directory_;
  const bool begin_anew_;
  const Clock& clock_;
  std::unique_ptr<PartitionView> view_;
  std::unique_ptr<NodeMapHandler> map_handler_;
  std::unique_ptr<RecordStore> store_;
  std::unique_ptr<Coordinator> coordinator_;  // null unless embedded
  std::unique_ptr<PartitionFollower> follower_;
};

}  // namespace lockstep
