// The Coordinator service, without its listener.
//
// Shape: everything runs on the given loop, except for the store's threads. Trading does not depend
// on the Coordinator, because nodes and clients keep the last map.
// Lifetime: construct it before the loop starts; destroy it after the loop and the audit log have
// stopped.
// Threads: any thread may call Problem; only the owner calls the other methods.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "auth/audit/audit_log.h"
#include "auth/key_store.h"
#include "base/clock.h"
#include "base/status.h"
#include "client/routing/partition_map.h"
#include "net/io_thread.h"
#include "net/web/metrics.h"
#include "net/web/route_table.h"
#include "services/coordinator/operator_calls.h"
#include "services/store/record_store.h"

namespace lockstep {

class Coordinator {
 public:
  struct Dependencies {
    const Clock& clock;
    const KeyStore& keys;
    AuditLog& audit;
    IoThread& loop;
    RecordStore& store;
    // The key for transfers, migrations and actions on all clusters. Empty: they are disabled.
    OperatorCalls::Key operator_key = {};
    // The address of the Auth service in which operators look up customers. Empty: none.
    std::string auth_service = {};
  };
  explicit Coordinator(const Dependencies& deps);
  ~Coordinator();
  Coordinator(const Coordinator&) = delete;
  Coordinator& operator=(const Coordinator&) = delete;

  // Loads the map. Returns any error from the store.
  [[nodiscard]] Status Start();
  void Stop();

  // If the map is empty, adds this cluster and its symbols. Otherwise does nothing.
  void Begin(const PartitionCluster& own, const std::vector<PlacedSymbol>& symbols);
  // Hands over this process's cached map, which is adopted if the store has lost it.
  void Offer(const PartitionMap& map);

  void AddMetrics(Metrics& metrics) const;

  [[nodiscard]] std::vector<WebRoute> Routes();
  // Forwards admin requests to the clusters. Serves the /admin route in a process
  // that has no markets of its own.
  [[nodiscard]] HttpHandler& admin();

  // Why the map cannot be changed now; Ok if it can.
  [[nodiscard]] Status Problem() const;
  // See ClusterWitness::MayLackRevocations.
  [[nodiscard]] bool MayLackRevocations() const;

 private:
  class Impl;
  std::unique_ptr<Impl> impl_;
};

}  // namespace lockstep
