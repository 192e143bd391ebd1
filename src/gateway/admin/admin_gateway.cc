#include "gateway/admin/admin_gateway.h"

#include <chrono>
#include <future>
#include <string>
#include <string_view>
#include <utility>

#include "gateway/admin/actions/admin_action.h"
#include "gateway/admin/actions/admin_endpoint.h"
#include "gateway/admin/admin_audit.h"
#include "gateway/admin/admin_executor.h"
#include "gateway/admin/admin_reads.h"
#include "gateway/admin/operator_request.h"
#include "gateway/api/authorization.h"
#include "gateway/api/leader_router.h"
#include "gateway/api/parameters.h"
#include "gateway/gateway_limits.h"

namespace lockstep {
namespace {

class HttpResponse final : public ApiReply {
 public:
  // `target`: path and query of the request, for a redirect.
  HttpResponse(std::shared_ptr<HttpResponder> responder, std::string target)
      : responder_(std::move(responder)), target_(std::move(target)) {}

  void Send(ApiResponse response) override {
    HttpReply reply;
    reply.status = response.status;
    reply.body = std::move(response.body);
    if (response.retry_after_s != 0) {
      reply.headers.emplace_back("Retry-After", std::to_string(response.retry_after_s));
    }
    if (!response.redirect_to.empty()) {
      reply.headers.emplace_back("Location", response.redirect_to + target_);
    }
    responder_->Send(std::move(reply));
  }

 private:
  std::shared_ptr<HttpResponder> responder_;
  std::string target_;
};

// A request that waits for a leader: everything that is needed to handle it later.
struct Waiting {
  const AdminEndpoint& endpoint;
  ApiCall call;
  Parameters parameters;
  std::string json;
  std::string peer;
};

}  // namespace

class AdminGateway::Impl final : public HttpHandler {
 public:
  explicit Impl(const Surroundings& around)
      : reference_(around.shared.reference),
        keys_(around.keys),
        trading_(around.trading),
        partition_(around.partition),
        authorization_(around.keys, around.clock),
        in_flight_(around.shared.in_flight),
        gate_(around.shared.gate),
        audit_(around.audit, around.trading, around.clock),
        desk_(SessionId(around.shared.first_session), {.ingress = around.shared.ingress,
                                                       .egress = around.shared.egress,
                                                       .audit = audit_,
                                                       .clock = around.clock,
                                                       .counters = counters_,
                                                       .in_flight = in_flight_,
                                                       .gate = gate_}),
        queries_(SessionId(around.shared.first_session + 1), around.shared.ingress,
                 around.shared.egress, counters_),
        reads_(reference_, queries_, around.audit, around.history, trading_,
               static_cast<std::uint64_t>(around.clock.WallNs())) {
    trading_.Every(kGatewayTick, [this] { OnTick(); });
  }

  void Handle(const HttpRequest& request, std::shared_ptr<HttpResponder> responder) override {
    const AdminEndpointMatch match = FindAdminEndpoint(request.method(), request.path());
    ApiCall call;
    call.received_ns = request.received_ns();
    call.reply = std::make_shared<HttpResponse>(
        std::move(responder), gate_.is_clustered() ? TargetOf(request) : std::string());
    if (match.endpoint == nullptr) {
      call.Refuse(
          MakeError(match.path_known ? ErrorKind::kMethodNotAllowed : ErrorKind::kNotFound));
      return;
    }
    Run(*match.endpoint, call, request);
  }

  void SetRefusal(TradingRefusal refusal) {
    trading_.Post([this, refusal] {
      desk_.SetRefusal(ErrorOf(refusal));
      in_flight_.OnStorage(refusal == TradingRefusal::kStorageFailed);
    });
  }

  bool Drain(std::int64_t timeout_ns) {
    auto drained = std::make_shared<std::promise<void>>();
    auto done = drained->get_future();
    trading_.Post([this, drained] {
      if (!desk_.refusal()) {  // if storage has failed, the hold goes on
        desk_.SetRefusal(ErrorKind::kShuttingDown);
      }
      drained_ = drained;
      OnTick();
    });
    return done.wait_for(std::chrono::nanoseconds(timeout_ns)) == std::future_status::ready;
  }

  [[nodiscard]] const GatewayCounters& counters() const { return counters_; }

 private:
  void Run(const AdminEndpoint& endpoint, ApiCall& call, const HttpRequest& request) {
    OperatorRequest received(request, NameOf(endpoint), static_cast<std::uint64_t>(endpoint.id),
                             authorization_, reference_);
    const AuditAttempt& attempt = received.attempt();
    if (!received.identity()) {
      Refuse(call, attempt, received.identity().error());
      return;
    }
    call.identity = *received.identity();
    if (!endpoint.action.empty() && desk_.AnswerKnown(call)) {
      return;
    }
    if (gate_.Admits(NeedOf(endpoint))) {
      Serve(endpoint, call, attempt, received.reader());
    } else if (!gate_.Redirect(call)) {
      auto waiting = std::make_shared<Waiting>(Waiting{.endpoint = endpoint,
                                                       .call = call,
                                                       .parameters = received.parameters().Copy(),
                                                       .json = std::string(attempt.parameters),
                                                       .peer = std::string(attempt.peer)});
      gate_.Hold(call, NeedOf(endpoint), [this, waiting] { Resume(*waiting); });
    }
  }

  // In the audit log.
  static std::string_view NameOf(const AdminEndpoint& endpoint) {
    return endpoint.action.empty() ? endpoint.path : endpoint.action;
  }

  static LeaderRouter::Need NeedOf(const AdminEndpoint& endpoint) {
    return endpoint.action.empty() ? LeaderRouter::Need::kLease : LeaderRouter::Need::kCommands;
  }

  void Serve(const AdminEndpoint& endpoint, const ApiCall& call, const AuditAttempt& attempt,
             ParameterReader& reader) {
    if (endpoint.action.empty()) {
      reads_.Answer(endpoint.id, call, reader);
    } else {
      Action(endpoint, call, attempt, reader);
    }
  }

  void Resume(Waiting& waiting) {
    if (!waiting.endpoint.action.empty() && desk_.AnswerKnown(waiting.call)) {
      return;  // the same request came again meanwhile
    }
    const AuditAttempt attempt{.by = "HTTP",
                               .action = NameOf(waiting.endpoint),
                               .parameters = waiting.json,
                               .api_key = waiting.call.identity.api_key,
                               .account = waiting.call.identity.account,
                               .peer = waiting.peer};
    ParameterReader reader(waiting.parameters, reference_);
    Serve(waiting.endpoint, waiting.call, attempt, reader);
  }

  void Action(const AdminEndpoint& endpoint, const ApiCall& call, const AuditAttempt& attempt,
              ParameterReader& reader) {
    if (endpoint.id == AdminEndpointId::kCreateSymbol) {
      CheckPlacement(reader);
    }
    AdminAction action = MakeAction(
        {.endpoint = endpoint.id, .id = call.identity.request_id, .account = call.identity.account},
        reader, reference_);
    reader.CheckAllRead();
    if (reader.failed()) {
      Refuse(call, attempt, *reader.error());
    } else {
      desk_.Do(call, std::move(action), attempt);
    }
  }

  // A request for a new market may name one cluster; then no other cluster accepts it. Where there
  // is a Coordinator it must name one, since nobody can trade in a market that is not in the map.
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

  // Requests with an unknown key are only counted: the transport does that.
  void Refuse(const ApiCall& call, AuditAttempt attempt, const ApiError& error) {
    Count(counters_.messages_refused);
    if (const auto key = keys_.Find(attempt.api_key)) {
      attempt.account = key->account;
      audit_.NoteRefused(attempt, error);
    }
    call.Refuse(error);
  }

  void OnTick() {
    desk_.OnTick();
    if (drained_ != nullptr && desk_.in_flight() == 0 && queries_.in_flight() == 0) {
      std::exchange(drained_, nullptr)->set_value();
    }
  }

  const ReferenceData& reference_;
  const KeyStore& keys_;
  IoThread& trading_;
  const PartitionView* const partition_;
  GatewayCounters counters_;
  Authorization authorization_;
  CommandsInFlight& in_flight_;
  LeaderRouter& gate_;
  AdminAudit audit_;
  AdminExecutor desk_;
  EngineQueries queries_;
  AdminReads reads_;
  std::shared_ptr<std::promise<void>> drained_;  // set while draining
};

AdminGateway::AdminGateway(const Surroundings& surroundings)
    : impl_(std::make_unique<Impl>(surroundings)) {}

AdminGateway::~AdminGateway() = default;

HttpHandler& AdminGateway::handler() { return *impl_; }
void AdminGateway::SetRefusal(TradingRefusal refusal) { impl_->SetRefusal(refusal); }
bool AdminGateway::Drain(std::int64_t timeout_ns) { return impl_->Drain(timeout_ns); }
const GatewayCounters& AdminGateway::counters() const { return impl_->counters(); }

}  // namespace lockstep
