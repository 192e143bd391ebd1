#include "gateway/admin/audited_actions.h"

#include <utility>

#include "gateway/admin/actions/admin_error.h"
#include "gateway/admin/operator_request.h"
#include "protocol/text/json_writer.h"

namespace lockstep {

AuditedActions::AuditedActions(const Surroundings& around)
    : keys_(around.keys),
      endpoint_(around.endpoint),
      authorization_(around.keys, around.clock),
      audit_(around.audit, around.loop, around.clock) {}

void AuditedActions::Refuse(HttpResponder& responder, const ApiError& error) {
  HttpReply reply;
  reply.status = error.status;
  AppendErrorJson(reply.body, error);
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
                           HttpResponder& responder, const LetIn& let_in) {
  OperatorRequest received(request, name, endpoint_, authorization_, nothing_);
  const auto refuse = [&](const ApiError& why) {
    if (const auto key = keys_.Find(received.attempt().api_key)) {
      AuditAttempt refused = received.attempt();
      refused.account = key->account;
      audit_.NoteRefused(refused, why);
    }
    Refuse(responder, why);
  };
  if (!received.identity()) {
    return refuse(received.identity().error());
  }
  let_in(received.reader(), received.attempt(), refuse);
}

void AuditedActions::Show(std::string_view name, const HttpRequest& request,
                          HttpResponder& responder,
                          const std::function<void(ParameterReader&)>& response) {
  Admit(name, request, responder,
        [&](ParameterReader& reader, const AuditAttempt& /*attempt*/,
            const RefuseAction& /*refuse*/) { response(reader); });
}

void AuditedActions::Run(std::string_view name, const HttpRequest& request,
                         const std::shared_ptr<HttpResponder>& responder, const Prepare& prepare) {
  Admit(name, request, *responder,
        [&](ParameterReader& reader, const AuditAttempt& attempt, const RefuseAction& refuse) {
          Deed deed = prepare(reader);
          reader.CheckAllRead();
          if (reader.failed()) {
            return refuse(*reader.error());
          }
          audit_.Announce(attempt, [this, name, deed = std::move(deed),
                                    responder](const Result<std::uint64_t>& number) {
            if (number) {
              Do(name, deed, *number, responder);
            } else {
              Refuse(*responder,
                     MakeAdminError(AdminErrorKind::kAuditUnavailable, number.error().message()));
            }
          });
        });
}

void AuditedActions::Do(std::string_view name, const Deed& deed, std::uint64_t intent,
                        const std::shared_ptr<HttpResponder>& responder) {
  deed([this, name, intent, responder](const Result<std::string>& done) {
    if (!done) {
      const ApiError refusal = ErrorOf(done.error());
      audit_.Conclude(
          {.intent = intent, .result = "REFUSED", .code = refusal.code, .reason = refusal.message});
      return Refuse(*responder, refusal);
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
    responder->Send(std::move(reply));
  });
}

}  // namespace lockstep
