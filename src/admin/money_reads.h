// The read-only admin endpoints for custody, risk, the ledger, and the operator's funds and roles.
//
// Threads: the trading loop.
#pragma once

#include <cstdint>
#include <functional>
#include <utility>

#include "admin/admin_gateway.h"
#include "admin/api/admin_endpoint.h"
#include "gateway/api/api_call.h"
#include "gateway/api/engine_queries.h"
#include "gateway/ledger/ledger_requests.h"

namespace lockstep {

class MoneyReads {
 public:
  MoneyReads(AdminGateway::Dependencies deps, EngineQueries& queries)
      : deps_(std::move(deps)), queries_(queries) {}

  // Responds to `call`, now or later. Returns false, and does nothing, for any other endpoint.
  [[nodiscard]] bool TryHandle(AdminEndpointId endpoint, const ApiCall& call,
                               ParameterReader& reader);

 private:
  using Write = std::function<void(JsonWriter&, const ReferenceData&, const QueryResponse&)>;

  void Withdrawals(const ApiCall& call, ParameterReader& reader);
  void UncreditedFunds(const ApiCall& call, ParameterReader& reader);
  // Both validate the parameters first.
  void AskEngine(const ApiCall& call, ParameterReader& reader, QueryKind kind, std::uint64_t skip,
                 Write write);
  void AskHistory(const ApiCall& call, ParameterReader& reader, BooksLookup lookup) const;

  const AdminGateway::Dependencies deps_;
  EngineQueries& queries_;
};

}  // namespace lockstep
