// Operators' acts: the intent goes into the audit log, then the commands to the engine, then the
// outcome into the audit log and the answer to the operator.
//
// Shape: one answer for each request, however often it is sent (signed_requests.h). An act may take
// several commands, its steps. An act whose intent cannot be made durable is not done. When the
// ring is full after the first step, the others follow as soon as there is room. The answer does
// not wait for the outcome's line, which the audit log keeps until the disk takes it.
//
// When this node stops leading or its storage fails, an act without all of its results meets one of
// the fates of commands_in_flight.h. If no step ever happened, the outcome is REFUSED and the
// request goes to the leader. Otherwise the outcome is UNKNOWN and the answer kTimeout: when the
// same bytes are sent again, the steps that are missing are done. If the process ends after the
// intent, the log of commands tells whether the act was done.
//
// Threads: the trading loop alone.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>
#include <unordered_map>
#include <unordered_set>
#include <vector>

#include "audit/audit_log.h"
#include "base/clock.h"
#include "base/strong_id.h"
#include "gateway/admin/actions/admin_action.h"
#include "gateway/admin/admin_audit.h"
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
  std::uint64_t intent = 0;  // number of its line in the audit log; 0: not durable yet
  std::size_t sent = 0;      // steps
  std::vector<std::optional<StepOutcome>> outcomes;
  std::size_t answered = 0;     // steps
  std::optional<ApiCall> call;  // to send it elsewhere; in a cluster only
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
    LeaderRouter& gate;
  };
  static constexpr std::size_t kMaxInFlight = 1'024;
  static constexpr std::size_t kResponseBytes = std::size_t{8} << 20U;  // some 16,000 answers

  AdminExecutor(SessionId session, const Parts& parts);
  ~AdminExecutor() override;
  AdminExecutor(const AdminExecutor&) = delete;
  AdminExecutor& operator=(const AdminExecutor&) = delete;

  // Answers a request that is known here: at once, or together with the first. False: it is new.
  [[nodiscard]] bool AnswerKnown(const ApiCall& call) { return actions_.AnswerKnown(call); }

  // Answers `call`, later or at once when it cannot be done. `intent`: what the audit log says of
  // it. Requires !AnswerKnown(call).
  void Do(const ApiCall& call, AdminAction action, const AuditAttempt& intent);

  // From now on new acts are answered with `error`. Nothing: they are accepted again.
  void SetRefusal(std::optional<ErrorKind> error) { refusal_ = error; }
  [[nodiscard]] const std::optional<ErrorKind>& refusal() const { return refusal_; }

  // A few times a second.
  void OnTick();

  [[nodiscard]] std::size_t in_flight() const { return actions_.in_flight(); }

  void OnPrivateEvent(const PrivateEvent& event) override;
  void FlushEvents() override;

 private:
  using Actions = SignedRequests<ActionInFlight>;
  struct IdHash {
    std::size_t operator()(const RequestId& id) const { return id.high ^ id.low; }
  };
  struct StepPlace {
    RequestKey action;
    std::size_t step;
  };

  void OnIntent(const RequestKey& key, const Result<std::uint64_t>& number);
  // Sends the steps that have not been sent. False: not all of them yet.
  bool SendSteps(ActionInFlight& action);
  // All steps have their outcome.
  void Complete(Actions::Place action);
  // Before any step was sent.
  void Refuse(Actions::Place action, const ApiError& error);
  void Finish(Actions::Place action, ApiResponse response);
  void OnResolution(Resolution resolution, Actions::Table::Commands& actions) override;
  // No step has happened, and none ever will.
  void PassToLeaderRouter(ActionInFlight& action);
  void AnswerAsUnknown(ActionInFlight& action);

  SessionId session_;
  Parts parts_;
  std::optional<ErrorKind> refusal_;
  Actions actions_;
  std::unordered_map<RequestId, StepPlace, IdHash> steps_;  // by the id of the step's command
  std::vector<Actions::Place> complete_;                    // since the last flush
  std::vector<RequestKey> unsent_;                    // with steps that the ring had no room for
  std::unordered_set<std::uint32_t> rules_changing_;  // symbols
};

}  // namespace lockstep
