// Executes admin actions on the engine, between their intent and outcome lines in the audit log.
//
// Shape: a request gets one response, however often it is sent (signed_requests.h). An action may
// consist of several commands, its steps, and executes only once its intent is durable. If the ring
// fills up after the first step, the others follow as soon as there is room. The response does not
// wait for the outcome line, which the audit log buffers until the disk accepts it.
//
// When this node loses leadership or its storage fails, an incomplete action is resolved as in
// commands_in_flight.h. If no step happened, the outcome is REFUSED and the request is redirected
// to the leader. Otherwise the outcome is UNKNOWN and the response is kTimeout; resending the same
// bytes executes the missing steps. If the process exits after the intent, the command log shows
// whether the action executed.
//
// Threads: the trading loop only.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <unordered_set>
#include <vector>

#include "admin/actions/admin_action.h"
#include "admin/admin_audit.h"
#include "auth/audit/audit_log.h"
#include "base/clock.h"
#include "base/strong_id.h"
#include "gateway/api/api_call.h"
#include "gateway/api/leader_router.h"
#include "gateway/api/signed_requests.h"
#include "gateway/commands_in_flight.h"
#include "gateway/egress_publisher.h"
#include "gateway/gateway_counters.h"
#include "gateway/ingress_adapter.h"

namespace lockstep {

struct ActionInFlight : SignedRequest {
  AdminAction action;
  std::string_view name;
  std::int64_t received_ns = 0;
  std::uint64_t intent = 0;  // audit log line number; 0: not durable yet
  std::size_t sent = 0;      // steps
  std::vector<std::optional<StepOutcome>> outcomes;
  std::size_t answered = 0;     // steps
  std::optional<ApiCall> call;  // kept for a redirect; set only in a cluster
};

class AdminExecutor final : public EgressSession, private CommandTable<ActionInFlight>::User {
 public:
  struct Parts {
    IngressAdapter& ingress;
    EgressPublisher& egress;
    AdminAudit& audit;
    const Clock& clock;
    GatewayCounters& counters;
    CommandsInFlight& in_flight;
    LeaderRouter& router;
  };
  static constexpr std::size_t kMaxInFlight = 1'024;
  static constexpr std::size_t kResponseBytes = std::size_t{8} << 20U;  // about 16,000 responses

  AdminExecutor(SessionId session, const Parts& parts);
  ~AdminExecutor() override;
  AdminExecutor(const AdminExecutor&) = delete;
  AdminExecutor& operator=(const AdminExecutor&) = delete;

  // Responds to a duplicate request, immediately or together with the original. False: it is new.
  [[nodiscard]] bool RespondIfDuplicate(const ApiCall& call) {
    return actions_.RespondIfDuplicate(call);
  }

  // Executes the action and responds to `call`, immediately if the action is rejected. `intent`
  // describes the action for the audit log. `call` must not be a duplicate.
  void Execute(const ApiCall& call, AdminAction action, const AuditAttempt& intent);

  // Rejects new actions with `error`; nullopt accepts them again.
  void SetRefusal(std::optional<ErrorKind> error) { refusal_ = error; }
  [[nodiscard]] const std::optional<ErrorKind>& refusal() const { return refusal_; }

  // Call a few times per second.
  void OnTick();

  [[nodiscard]] std::size_t in_flight() const { return actions_.in_flight(); }

  void OnPrivateEvent(const PrivateEvent& event) override;
  void FlushEvents() override;

 private:
  using Actions = SignedRequests<ActionInFlight>;
  struct IdHash {
    std::size_t operator()(const RequestId& id) const { return id.high ^ id.low; }
  };
  struct StepRef {
    RequestKey action;
    std::size_t step;
  };

  void OnIntent(const RequestKey& key, const Result<std::uint64_t>& number);
  // Called once the intent is durable, and again while the action waits for a reservation.
  void Begin(Actions::Place action);
  // Submits the remaining steps. Returns false if some are still unsent.
  bool SendSteps(ActionInFlight& action);
  void SendUnsent();
  // Called when every step has its outcome.
  void Complete(Actions::Place action);
  // Rejects an action before any step was sent.
  void Reject(Actions::Place action, const ApiError& error);
  void Finish(Actions::Place action, ApiResponse response);
  void OnResolution(Resolution resolution, Actions::Table::Commands& actions) override;
  // Redirects an action none of whose steps happened or ever will.
  void PassToLeaderRouter(ActionInFlight& action);
  void RespondUnknown(ActionInFlight& action);

  SessionId session_;
  Parts parts_;
  std::optional<ErrorKind> refusal_;
  Actions actions_;
  std::unordered_map<RequestId, StepRef, IdHash> steps_;  // keyed by the step's request id
  std::vector<Actions::Place> complete_;                  // since the last flush
  std::vector<RequestKey> unreserved_;                    // see IngressAdapter::ReserveTarget
  std::vector<RequestKey> unsent_;                  // begun actions whose further steps are due
  std::unordered_set<std::string> being_replaced_;  // AdminAction::replaces
};

}  // namespace lockstep
