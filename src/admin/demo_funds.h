// Credits demo funds to a registered user's empty account. Only a `--dev` exchange creates this
// handler, for the routes in client/routing/demo_routes.h.
//
// Shape: a grant is one deposit per asset. The account id alone determines their source and
// numbers, so the engine applies each at most once, whichever node sends it and however often.
// Errors: after a 503, some of the deposits may have been applied. A retry adds the others.
// Lifetime: same as AdminGateway.
// Threads: the first trading loop.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>

#include "auth/key_store.h"
#include "base/clock.h"
#include "client/routing/partition_view.h"
#include "gateway/api/api_call.h"
#include "gateway/api/authorization.h"
#include "gateway/api/engine_queries.h"
#include "gateway/api/shared_loop.h"
#include "gateway/egress_publisher.h"
#include "gateway/gateway_counters.h"
#include "lockstep_sbe/RejectReason.h"
#include "net/io_thread.h"
#include "net/web_handler.h"

namespace lockstep {

struct BalanceAdjustment;

class DemoFunds final : public HttpHandler, private EgressSession {
 public:
  struct Dependencies {
    const Clock& clock;
    const KeyStore& keys;
    SharedLoop shared;
    IoThread& trading;
    const PartitionView* partition;  // null: there are no other clusters
  };

  explicit DemoFunds(const Dependencies& deps);
  ~DemoFunds() override;
  DemoFunds(const DemoFunds&) = delete;
  DemoFunds& operator=(const DemoFunds&) = delete;

  void Handle(const HttpRequest& request, std::shared_ptr<HttpResponder> responder) override;

 private:
  using Done = std::function<void(sbe::RejectReason::Value)>;

  // Returns why this cluster credits no demo funds, or nullopt if it does.
  [[nodiscard]] std::optional<ApiError> CheckCluster() const;
  [[nodiscard]] ApiResult<Identity> Authorize(const HttpRequest& request) const;
  // QueryIsEmpty and Submit either call `done` or reject `call`.
  void QueryIsEmpty(const ApiCall& call, const std::function<void(bool)>& done);
  void Submit(const ApiCall& call, const BalanceAdjustment& deposit, Done done);
  void Grant(const ApiCall& call, bool is_empty);
  // Submits the deposits one after another, because their numbers must arrive in order.
  void Credit(const ApiCall& call, std::size_t first);

  void OnPrivateEvent(const PrivateEvent& event) override;
  void FlushEvents() override {}

  const Dependencies deps_;
  const SessionId session_;
  const Authorization authorization_;
  GatewayCounters counters_;
  EngineQueries queries_;
  std::uint64_t last_request_ = 0;
  std::map<std::uint64_t, Done> in_flight_;  // by the low half of the request id
};

}  // namespace lockstep
