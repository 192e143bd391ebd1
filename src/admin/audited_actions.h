// Admin actions that are not engine commands. Requests are signed as in the Binance API, need
// kPermissionAdmin, and are written to the audit log before they execute.
//
// A duplicate of a successful request gets the same response, and has no effect. Only this process
// remembers the request, so a duplicate that reaches another process must be harmless too.
//
// Lifetime: must outlive the actions it has announced, so stop the audit log before destroying it.
// Threads: the given loop; actions may complete on it later.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <string>
#include <string_view>

#include "admin/actions/second_operator_rule.h"
#include "admin/admin_audit.h"
#include "admin/api/admin_endpoint.h"
#include "admin/pending_approvals.h"
#include "auth/audit/audit_log.h"
#include "auth/key_store.h"
#include "base/clock.h"
#include "base/status.h"
#include "base/strong_id.h"
#include "gateway/api/authorization.h"
#include "net/io_thread.h"
#include "net/web_handler.h"
#include "protocol/reference_data.h"

namespace lockstep {

class OperatorRequest;

class AuditedActions {
 public:
  struct Dependencies {
    const Clock& clock;
    const KeyStore& keys;
    AuditLog& audit;
    IoThread& loop;
    std::uint64_t endpoint;  // part of the request id; unique to each handler
    // Whether an action that moves value needs two operators now. Empty: it never does.
    std::function<bool()> separates_duties = {};
  };
  explicit AuditedActions(const Dependencies& deps);

  // Called once, on the loop, with the outcome. The string holds the response's JSON members,
  // without braces, and may be empty.
  using Finish = std::function<void(const Result<std::string>&)>;
  using Task = std::function<void(Finish)>;
  // Parses the action's parameters, and returns the task to run.
  using Prepare = std::function<Task(ParameterReader&)>;
  // `name` must be a string literal. Each of `roles` suffices instead of ADMIN. With
  // `task_knows_copies`, a duplicate reruns the task, which reports the original's progress.
  void Run(std::string_view name, MovesValue moves_value, const HttpRequest& request,
           const std::shared_ptr<HttpResponder>& responder, const Prepare& prepare,
           std::uint32_t roles = 0, bool task_knows_copies = false);

  // Serves a read-only request, which is audited only if it is rejected. `respond` is called
  // synchronously, or not at all.
  void Show(std::string_view name, const HttpRequest& request, HttpResponder& responder,
            const std::function<void(ParameterReader&)>& respond, std::uint32_t roles = 0);

  static void Reject(HttpResponder& responder, const ApiError& error);
  [[nodiscard]] static ApiError ErrorOf(const Status& status);

 private:
  struct Execution {
    AccountId account;
    RequestId request;
    ActionHash action{};  // a nonce may be reused for another action
    std::int64_t received_ns = 0;
    std::string response = {};
  };
  using RejectFn = std::function<void(const ApiError&)>;
  using OnAdmitted = std::function<void(OperatorRequest&, const RejectFn&)>;
  // Calls `on_admitted` if the sender is authorized, and otherwise rejects the request.
  void Admit(std::string_view name, const HttpRequest& request, HttpResponder& responder,
             std::uint32_t roles, const OnAdmitted& on_admitted);
  [[nodiscard]] bool HasSecondOperator(const Identity& sender, const Execution& execution);
  // Returns null unless `copy` repeats a recent request that has succeeded.
  [[nodiscard]] const Execution* FindOriginal(const Execution& copy) const;
  // Called once the intent is in the audit log.
  void Execute(std::string_view name, const Task& task, std::uint64_t intent,
               const Execution& execution, const std::shared_ptr<HttpResponder>& responder);

  const KeyStore& keys_;
  const std::uint64_t endpoint_;
  const ReferenceData no_symbols_;  // no parameter names a symbol
  Authorization authorization_;
  AdminAudit audit_;
  const std::function<bool()> separates_duties_;
  PendingApprovals approvals_;
  std::deque<Execution> executions_;  // the newest first
};

}  // namespace lockstep
