// The read-only admin endpoints.
//
// Threads: the trading loop.
#pragma once

#include <cstdint>
#include <string_view>

#include "admin/admin_audit.h"
#include "admin/admin_gateway.h"
#include "admin/api/admin_endpoint.h"
#include "auth/key_store.h"
#include "base/clock.h"
#include "gateway/api/api_call.h"
#include "gateway/api/engine_queries.h"
#include "gateway/api/parameter_reader.h"
#include "net/io_thread.h"
#include "protocol/reference_data.h"

namespace lockstep {

class AdminReads {
 public:
  // The arguments, and what `deps` refers to, must outlive this object.
  AdminReads(const ReferenceData& reference, EngineQueries& queries,
             const AdminGateway::Dependencies& deps, IoThread& loop)
      : reference_(reference),
        queries_(queries),
        keys_(deps.keys),
        clock_(deps.clock),
        audit_(deps.audit),
        history_(deps.history),
        customers_(deps.customers),
        partition_(deps.partition),
        loop_(loop),
        process_(static_cast<std::uint64_t>(deps.clock.WallNs())) {}

  // Responds to `call`, now or later. Requires a read-only endpoint.
  void Handle(AdminEndpointId endpoint, const ApiCall& call, ParameterReader& reader);

 private:
  void Assets(const ApiCall& call, ParameterReader& reader) const;
  void Symbols(const ApiCall& call, ParameterReader& reader) const;
  void FeeTiers(const ApiCall& call, ParameterReader& reader) const;
  void Audit(const ApiCall& call, ParameterReader& reader);
  void Transfers(const ApiCall& call, ParameterReader& reader);
  void SendTransfers(const ApiCall& call, const std::string& cluster);
  void Migrations(const ApiCall& call, ParameterReader& reader);
  // `rows` holds the engine's migration state for the symbol.
  void History(const ApiCall& call, SymbolId symbol, std::string_view place, MigrationRows rows);

  const ReferenceData& reference_;
  EngineQueries& queries_;
  const KeyStore& keys_;
  const Clock& clock_;
  AuditLog& audit_;
  const AdminGateway::HistoryReader history_;
  const CustomerLimits customers_;
  const PartitionView* const partition_;  // null: there are no other clusters
  IoThread& loop_;
  const std::uint64_t process_;  // unique among the cluster's processes
};

}  // namespace lockstep
