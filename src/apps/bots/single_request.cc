#include "apps/bots/single_request.h"

#include <string>

#include "lockstep_sbe/Redirect.h"
#include "lockstep_sbe/Reject.h"
#include "lockstep_sbe/SessionReject.h"

namespace lockstep {
namespace {

Status RejectToStatus(std::span<const std::byte> message) {
  if (auto reject = As<sbe::Reject>(message)) {
    return {StatusCode::kInvalidArgument, std::string("the exchange rejected the command: ") +
                                              sbe::RejectReason::c_str(reject->reason())};
  }
  if (auto reject = As<sbe::SessionReject>(message)) {
    return {StatusCode::kInvalidArgument, std::string("the gateway rejected the command: ") +
                                              sbe::SessionError::c_str(reject->sessionError())};
  }
  if (TemplateIdOf(message) == sbe::Redirect::sbeTemplateId()) {
    return {StatusCode::kInvalidArgument, "this node is not the leader: use the leader's address"};
  }
  return Status::Ok();
}

}  // namespace

Status SendAndWait(SbeClient& client, std::span<const std::byte> message,
                   const std::function<bool(std::span<const std::byte>)>& on_message,
                   std::int64_t timeout_ms) {
  LOCKSTEP_RETURN_IF_ERROR(client.Send(message));
  for (;;) {
    LOCKSTEP_ASSIGN_OR_RETURN(const auto response, client.Receive(timeout_ms));
    if (on_message(response)) {
      return Status::Ok();
    }
    LOCKSTEP_RETURN_IF_ERROR(RejectToStatus(response));
  }
}

}  // namespace lockstep
