#include "admin/audited_actions.h"

#include <algorithm>
#include <cstddef>
#include <utility>

#include "admin/actions/admin_error.h"
#include "admin/actions/second_operator_rule.h"
#include "admin/operator_request.h"
#include "base/limits.h"
#include "protocol/text/json_writer.h"

namespace lockstep {

AuditedActions::AuditedActions(const Dependencies& deps)
    : keys_(deps.keys),
      endpoint_(deps.endpoint),
      authorization_(deps.keys, deps.clock),
      audit_(deps.audit, deps.loop, deps.clock),
      separates_duties_(deps.separates_duties) {}

void AuditedActions::Reject(HttpResponder& responder, const ApiError& error) {
  HttpReply reply;
  reply.status = error.status;
  AppendErrorJson(reply.body, error);
  if (!error.allow.empty()) {
    reply.headers.emplace_back("Allow", error.allow);
  }
  responder.Send(std::move(reply));
}

ApiError AuditedActions::ErrorOf(const Status& status) {
  ErrorKind kind = ErrorKind::kUnsupportedOperation;
  if (status.code() == StatusCode::kInvalidArgument) {
    kind = ErrorKind::kInvalidParameter;
  } else if (status.code() == StatusCode::kUnavailable) {
    kind = ErrorKind::kDisconnected;
  }
  ApiError error = MakeError(kind);
  error.message = status.message();
  return error;
}

void AuditedActions::Admit(std::string_view name, const HttpRequest& request,
                           HttpResponder& responder, std::uint32_t roles,
                           const OnAdmitted& on_admitted) {
  OperatorRequest received(request, name, endpoint_, authorization_, no_symbols_, roles);
  const auto reject = [&](const ApiError& error) {
    if (const auto key = keys_.Find(received.attempt().api_key)) {
      AuditAttempt rejected = received.attempt();
      rejected.account = key->account;
      audit_.RecordRejection(rejected, error);
    }
    Reject(responder, error);
  };
  if (!received.identity()) {
    return reject(received.identity().error());
  }
  on_admitted(received, reject);
}

bool AuditedActions::HasSecondOperator(const Identity& sender, const Execution& execution) {
  return !separates_duties_ || !separates_duties_() ||
         (sender.permissions & kPermissionRelay) != 0 ||
         approvals_.Second(execution.action, keys_.MainAccountOf(sender.account), sender.request_id,
                           execution.received_ns);
}

const AuditedActions::Execution* AuditedActions::FindOriginal(const Execution& copy) const {
  const auto original = std::ranges::find_if(executions_, [&](const Execution& one) {
    return one.account == copy.account && one.request == copy.request &&
           one.action == copy.action &&
           copy.received_ns - one.received_ns < limits::kRequestMemoryNs;
  });
  return original == executions_.end() ? nullptr : &*original;
}

void AuditedActions::Show(std::string_view name, const HttpRequest& request,
                          HttpResponder& responder,
                          const std::function<void(ParameterReader&)>& respond,
                          std::uint32_t roles) {
  Admit(name, request, responder, roles,
        [&](OperatorRequest& received, const RejectFn& /*reject*/) { respond(received.reader()); });
}

void AuditedActions::Run(std::string_view name, MovesValue moves_value, const HttpRequest& request,
                         const std::shared_ptr<HttpResponder>& responder, const Prepare& prepare,
                         std::uint32_t roles, bool task_knows_copies) {
  Admit(name, request, *responder, roles, [&](OperatorRequest& received, const RejectFn& reject) {
    ParameterReader& reader = received.reader();
    Task task = prepare(reader);
    reader.CheckAllRead();
    if (reader.failed()) {
      return reject(*reader.error());
    }
    const Identity& sender = *received.identity();
    const Execution execution{.account = sender.account,
                              .request = sender.request_id,
                              .action = HashOfRequest(name, received.parameters()),
                              .received_ns = request.received_ns()};
    if (const Execution* const original = task_knows_copies ? nullptr : FindOriginal(execution)) {
      HttpReply reply;
      reply.body = original->response;
      return responder->Send(std::move(reply));
    }
    if (moves_value != MovesValue::kNever && !HasSecondOperator(sender, execution)) {
      return reject(NeedsSecondOperator());
    }
    audit_.Announce(received.attempt(), [this, name, task = std::move(task), execution,
                                         responder](const Result<std::uint64_t>& number) {
      if (number) {
        Execute(name, task, *number, execution, responder);
      } else {
        Reject(*responder,
               MakeAdminError(AdminErrorKind::kAuditUnavailable, number.error().message()));
      }
    });
  });
}

void AuditedActions::Execute(std::string_view name, const Task& task, std::uint64_t intent,
                             const Execution& execution,
                             const std::shared_ptr<HttpResponder>& responder) {
  constexpr std::size_t kKeptExecutions = 256;
  task([this, name, intent, execution, responder](const Result<std::string>& done) {
    if (!done) {
      const ApiError error = ErrorOf(done.error());
      audit_.Conclude(
          {.intent = intent, .result = "REFUSED", .code = error.code, .reason = error.message});
      return Reject(*responder, error);
    }
    audit_.Conclude({.intent = intent, .result = "DONE"});
    HttpReply reply;
    JsonWriter response(reply.body);
    response.BeginObject();
    response.Field("act", name);
    response.Field("audit", intent);
    if (!done->empty()) {
      response.Raw(*done);
    }
    response.EndObject();
    executions_.push_front(execution);
    executions_.front().response = reply.body;
    if (executions_.size() > kKeptExecutions) {
      executions_.pop_back();
    }
    responder->Send(std::move(reply));
  });
}

}  // namespace lockstep
