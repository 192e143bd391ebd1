#include "admin/admin_gateway.h"

#include <chrono>
#include <cstdint>
#include <future>
#include <memory>
#include <string>
#include <string_view>
#include <utility>

#include "admin/actions/admin_action.h"
#include "admin/actions/admin_error.h"
#include "admin/actions/irreversible_acts.h"
#include "admin/admin_audit.h"
#include "admin/admin_executor.h"
#include "admin/admin_reads.h"
#include "admin/api/admin_endpoint.h"
#include "admin/ceiling_watch.h"
#include "admin/import_routes.h"
#include "admin/money_reads.h"
#include "admin/operator_request.h"
#include "admin/payment_ages.h"
#include "admin/point_gate.h"
#include "admin/term_routes.h"
#include "admin/timeline_keeper.h"
#include "base/counter.h"
#include "base/strong_id.h"
#include "client/routing/partition_map.h"
#include "gateway/api/api_call.h"
#include "gateway/api/api_error.h"
#include "gateway/api/authorization.h"
#include "gateway/api/cluster_routing.h"
#include "gateway/api/leader_router.h"
#include "gateway/api/parameter_reader.h"
#include "gateway/api/parameters.h"
#include "gateway/api/shared_loop.h"
#include "gateway/audit_lines.h"
#include "gateway/gateway_counters.h"
#include "gateway/gateway_limits.h"
#include "gateway/ledger/offsite_replies.h"
#include "net/http_request.h"
#include "net/web_handler.h"
#include "protocol/timeline/log_point.h"
#include "protocol/timeline/timeline.h"

namespace lockstep {
namespace {

class HttpApiReply final : public ApiReply {
 public:
  // `target` is the request's path and query, for a redirect.
  HttpApiReply(std::shared_ptr<HttpResponder> responder, std::string target)
      : responder_(std::move(responder)), target_(std::move(target)) {}

  void Send(ApiResponse response) override {
    HttpReply reply;
    reply.status = response.status;
    reply.body = std::move(response.body);
    if (response.retry_after_s != 0) {
      reply.headers.emplace_back("Retry-After", std::to_string(response.retry_after_s));
    }
    if (response.is_decided.value_or(false) && response.status != kHttpOk) {
      reply.headers.emplace_back(kDecidedHeader, "true");
    }
    if (response.is_csv) {
      reply.content_type = kCsvContentType;
    }
    if (!response.next_page.empty()) {
      reply.headers.emplace_back(kNextPageHeader, std::move(response.next_page));
    }
    if (!response.allow.empty()) {
      reply.headers.emplace_back("Allow", std::move(response.allow));
    }
    if (!response.redirect_to.empty()) {
      reply.headers.emplace_back("Location", response.redirect_to + target_);
    }
    if (points_ != nullptr) {
      points_->Stamp(reply);
    }
    responder_->Send(std::move(reply));
  }

  void StampWith(const PointGate& points) { points_ = &points; }

 private:
  const PointGate* points_ = nullptr;
  std::shared_ptr<HttpResponder> responder_;
  std::string target_;
};

// A request that is waiting for a leader, with everything needed to handle it later.
struct HeldRequest {
  const AdminEndpoint& endpoint;
  ApiCall call;
  Parameters parameters;
  std::string json;
  std::string peer;
  std::string point;  // empty: the sender is no witness
  std::string watching;
  std::shared_ptr<HttpApiReply> reply;
};

}  // namespace

class AdminGateway::Impl final : public HttpHandler {
 public:
  explicit Impl(const Dependencies& deps)
      : reference_(deps.shared.reference),
        keys_(deps.keys),
        second_operator_(deps.second_operator),
        trading_(deps.trading),
        partition_(deps.partition),
        allows_max_position_per_cluster_(deps.customers.allows_max_position_per_cluster),
        timeline_(deps.timeline),
        points_(deps.timeline, deps.trading),
        authorization_(deps.keys, deps.clock),
        in_flight_(deps.shared.in_flight),
        router_(deps.shared.leader_router),
        audit_(deps.audit, deps.trading, deps.clock),
        executor_(SessionId(deps.shared.first_session), {.ingress = deps.shared.ingress,
                                                         .egress = deps.shared.egress,
                                                         .audit = audit_,
                                                         .clock = deps.clock,
                                                         .counters = counters_,
                                                         .in_flight = in_flight_,
                                                         .router = router_}),
        queries_(SessionId(deps.shared.first_session + 1), deps.shared.ingress, deps.shared.egress,
                 counters_),
        reads_(reference_, queries_, deps, trading_),
        money_reads_(deps, queries_),
        offsite_(router_.cluster(), deps.clock, trading_),
        ages_(queries_, deps.clock),
        ceilings_(queries_, deps.clock) {
    trading_.Every(kGatewayTick, [this] { OnTick(); });
    trading_.Every(std::chrono::seconds(2), [this] { CheckAges(); });
    trading_.Every(std::chrono::seconds(10), [this] { ceilings_.Check(Leads()); });
  }

  void Handle(const HttpRequest& request, std::shared_ptr<HttpResponder> responder) override {
    const AdminEndpointMatch match = FindAdminEndpoint(request.method(), request.path());
    ApiCall call;
    call.received_ns = request.received_ns();
    const auto reply = std::make_shared<HttpApiReply>(
        std::move(responder), router_.is_clustered() ? TargetOf(request) : std::string());
    call.reply = reply;
    if (match.endpoint == nullptr) {
      call.Reject(MakeRouteError(AllowedMethods(AdminEndpoints(), request.path())));
      return;
    }
    Run(*match.endpoint, call, request, reply);
  }

  void SetRefusal(TradingRefusal refusal) {
    trading_.Post([this, refusal] {
      executor_.SetRefusal(ErrorOf(refusal));
      in_flight_.OnStorage(refusal == TradingRefusal::kStorageFailed);
    });
  }

  bool Drain(std::int64_t timeout_ns) {
    auto drained = std::make_shared<std::promise<void>>();
    auto done = drained->get_future();
    trading_.Post([this, drained] {
      if (!executor_.refusal()) {  // a storage failure takes precedence
        executor_.SetRefusal(ErrorKind::kShuttingDown);
      }
      drained_ = drained;
      OnTick();
    });
    return done.wait_for(std::chrono::nanoseconds(timeout_ns)) == std::future_status::ready;
  }

  [[nodiscard]] const GatewayCounters& counters() const { return counters_; }
  [[nodiscard]] const PaymentAges& ages() const { return ages_; }
  [[nodiscard]] const CeilingWatch& ceilings() const { return ceilings_; }

 private:
  void Run(const AdminEndpoint& endpoint, ApiCall& call, const HttpRequest& request,
           const std::shared_ptr<HttpApiReply>& reply) {
    OperatorRequest received(request, NameOf(endpoint), static_cast<std::uint64_t>(endpoint.id),
                             authorization_, reference_, endpoint.roles,
                             static_cast<std::uint64_t>(TwinOf(endpoint.id)));
    const AuditAttempt& attempt = received.attempt();
    if (!received.identity()) {
      Reject(call, attempt, received.identity().error());
      return;
    }
    call.identity = *received.identity();
    if (const IrreversibleAct* const act = FindIrreversibleAct(endpoint.id)) {
      call.reply = offsite_.InFrontOf(std::move(call.reply), act->bodies);
    }
    const std::string_view point = points_.PointOf(request, call.identity);
    if (point.empty() && !endpoint.action.empty() && executor_.RespondIfDuplicate(call)) {
      return;
    }
    const bool is_admitted = router_.Admits(NeedOf(endpoint));
    if (is_admitted && point.empty()) {
      return Serve(endpoint, call, attempt, received.reader());
    }
    const auto held = std::make_shared<HeldRequest>(
        HeldRequest{.endpoint = endpoint,
                    .call = call,
                    .parameters = received.parameters().Copy(),
                    .json = std::string(attempt.parameters),
                    .peer = std::string(attempt.peer),
                    .point = std::string(point),
                    .watching = std::string(request.Header(kWatchingHeader)),
                    .reply = reply});
    if (is_admitted) {
      CheckPoint(held);
    } else {
      router_.Divert(call, NeedOf(endpoint), [this, held] { CheckPoint(held); });
    }
  }

  void CheckPoint(const std::shared_ptr<HeldRequest>& held) {
    if (held->point.empty()) {
      return Resume(*held);
    }
    points_.Admit(held->point, held->watching, held->call, [this, held] {
      held->reply->StampWith(points_);
      Resume(*held);
    });
  }

  // Returns the endpoint's name in the audit log.
  static std::string_view NameOf(const AdminEndpoint& endpoint) {
    return endpoint.action.empty() ? endpoint.path : endpoint.action;
  }

  static LeaderRouter::Need NeedOf(const AdminEndpoint& endpoint) {
    return endpoint.action.empty() ? LeaderRouter::Need::kLease : LeaderRouter::Need::kCommands;
  }

  void Serve(const AdminEndpoint& endpoint, const ApiCall& call, const AuditAttempt& attempt,
             ParameterReader& reader) {
    CheckScope(endpoint.scope, reader);
    if (!endpoint.action.empty()) {
      RunAction(endpoint, call, attempt, reader);
    } else if (!money_reads_.TryHandle(endpoint.id, call, reader)) {
      reads_.Handle(endpoint.id, call, reader);
    }
  }

  // Only one cluster may take custody commands, because only its log knows the deposits so far.
  void CheckScope(AdminScope scope, ParameterReader& reader) const {
    if (scope == AdminScope::kCluster) {
      const auto cluster = reader.Optional("cluster");
      if (cluster && (partition_ == nullptr || *cluster != partition_->own())) {
        reader.Fail(MakeAdminError(AdminErrorKind::kWrongCluster, "the request names another one"));
      }
    }
    if (scope != AdminScope::kCustody || partition_ == nullptr) {
      return;
    }
    const auto state = partition_->state();
    if (state == nullptr) {
      reader.Fail(ErrorKind::kOwnerUnknown);
    } else if (const std::string& custody = state->map().custody_cluster;
               custody != partition_->own()) {
      reader.Fail(MakeAdminError(AdminErrorKind::kWrongCluster,
                                 custody.empty() ? "first run `lockstep admin cluster custody NAME`"
                                                 : "custody is on cluster " + custody));
    }
  }

  void Resume(HeldRequest& held) {
    if (!held.endpoint.action.empty() && executor_.RespondIfDuplicate(held.call)) {
      return;  // a duplicate arrived in the meantime
    }
    const AuditAttempt attempt{.by = "HTTP",
                               .action = NameOf(held.endpoint),
                               .parameters = held.json,
                               .api_key = held.call.identity.api_key,
                               .account = held.call.identity.account,
                               .peer = held.peer};
    ParameterReader reader(held.parameters, reference_);
    Serve(held.endpoint, held.call, attempt, reader);
  }

  void RunAction(const AdminEndpoint& endpoint, const ApiCall& call, const AuditAttempt& attempt,
                 ParameterReader& reader) {
    if (endpoint.id == AdminEndpointId::kCreateSymbol) {
      CheckPlacement(reader);
    }
    const auto make = IsImportAction(endpoint.id)                  ? MakeImportAction
                      : endpoint.id == AdminEndpointId::kCopyTerms ? MakeTermCopies
                                                                   : MakeAction;
    AdminAction action = make({.endpoint = endpoint.id,
                               .id = call.identity.request_id,
                               .account = call.identity.account,
                               .main_account = keys_.MainAccountOf(call.identity.account),
                               .received_ns = call.received_ns,
                               .partition = partition_,
                               .allows_max_position_per_cluster = allows_max_position_per_cluster_},
                              reader, reference_);
    reader.CheckAllRead();
    if (!reader.failed()) {
      const TimelineState timeline = timeline_ != nullptr ? timeline_->state() : TimelineState();
      second_operator_.Apply(
          action,
          {endpoint, call.identity, keys_, reference_, partition_, timeline, call.received_ns},
          reader);
    }
    if (reader.failed()) {
      Reject(call, attempt, *reader.error());
    } else {
      executor_.Execute(call, std::move(action), attempt);
    }
  }

  // A request for a new market may name a cluster, and then no other cluster accepts it. With a
  // Coordinator the name is mandatory, because a market that is not in the map cannot be traded.
  void CheckPlacement(ParameterReader& reader) const {
    const auto cluster = reader.Optional("cluster");
    if (!cluster && partition_ != nullptr) {
      reader.Fail(ErrorKind::kMandatoryParameter, "cluster");
    }
    if (cluster && (partition_ == nullptr || *cluster != partition_->own())) {
      reader.Fail(ErrorKind::kInvalidParameter, "cluster");
    }
    if (const auto market = reader.Optional("market");
        market && *market != "SPOT" && *market != kPerpetualMarket) {
      reader.Fail(ErrorKind::kInvalidParameter, "market");
    }
  }

  // Requests with an unknown key are not audited; the transport only counts them.
  void Reject(const ApiCall& call, AuditAttempt attempt, const ApiError& error) {
    Count(counters_.messages_refused);
    if (const auto key = keys_.Find(attempt.api_key)) {
      attempt.account = key->account;
      audit_.RecordRejection(attempt, error);
    }
    call.Reject(error);
  }

  [[nodiscard]] bool Leads() const { return in_flight_.AcceptsCommands() && !executor_.refusal(); }

  void CheckAges() {
    ages_.CheckTransfers(Leads() && partition_ != nullptr);
    const bool has_custody = Leads() && !reference_.custody_terms().empty();
    ages_.CheckClaims(has_custody);
    ages_.CheckShortfalls(has_custody);
  }

  void OnTick() {
    executor_.OnTick();
    if (drained_ != nullptr && executor_.in_flight() == 0 && queries_.in_flight() == 0 &&
        offsite_.empty()) {
      std::exchange(drained_, nullptr)->set_value();
    }
  }

  const ReferenceData& reference_;
  const KeyStore& keys_;
  const SecondOperatorRule second_operator_;
  IoThread& trading_;
  const PartitionView* const partition_;
  const bool allows_max_position_per_cluster_;
  const TimelineKeeper* const timeline_;
  PointGate points_;
  GatewayCounters counters_;
  Authorization authorization_;
  CommandsInFlight& in_flight_;
  LeaderRouter& router_;
  AdminAudit audit_;
  AdminExecutor executor_;
  EngineQueries queries_;
  AdminReads reads_;
  MoneyReads money_reads_;
  OffsiteReplies offsite_;
  PaymentAges ages_;
  CeilingWatch ceilings_;
  std::shared_ptr<std::promise<void>> drained_;  // set while draining
};

AdminGateway::AdminGateway(const Dependencies& deps) : impl_(std::make_unique<Impl>(deps)) {}

AdminGateway::~AdminGateway() = default;

HttpHandler& AdminGateway::handler() { return *impl_; }
void AdminGateway::SetRefusal(TradingRefusal refusal) { impl_->SetRefusal(refusal); }
bool AdminGateway::Drain(std::int64_t timeout_ns) { return impl_->Drain(timeout_ns); }
const GatewayCounters& AdminGateway::counters() const { return impl_->counters(); }
const PaymentAges& AdminGateway::ages() const { return impl_->ages(); }
const CeilingWatch& AdminGateway::ceilings() const { return impl_->ceilings(); }

}  // namespace lockstep
