#include "traffic/single_request.h"

#include <string>

#include "lockstep_sbe/Redirect.h"
#include "lockstep_sbe/Reject.h"
#include "lockstep_sbe/SessionReject.h"

namespace lockstep {
namespace {

Status RefusalOf(std::span<const std::byte> message) {
  if (auto reject = As<sbe::Reject>(message)) {
    return {StatusCode::kInvalidArgument, std::string("the exchange rejected the command: ") +
                                              sbe::RejectReason::c_str(reject->reason())};
  }
  if (auto reject = As<sbe::SessionReject>(message)) {
    return {StatusCode::kInvalidArgument, std::string("the gateway refused the command: ") +
                                              sbe::SessionError::c_str(reject->sessionError())};
  }
  if (TemplateIdOf(message) == sbe::Redirect::sbeTemplateId()) {
    return {StatusCode::kInvalidArgument,
            "this node does not lead its cluster: use the leader's address"};
  }
  return Status::Ok();
}

}  // namespace

Status Ask(SbeClient& client, std::span<const std::byte> message,
           const std::function<bool(std::span<const std::byte>)>& take, std::int64_t timeout_ms) {
  if (Status status = client.Send(message); !status.ok()) {
    return status;
  }
  for (;;) {
    const auto response = client.Receive(timeout_ms);
    if (!response) {
      return response.error();
    }
    if (take(*response)) {
      return Status::Ok();
    }
    if (Status refusal = RefusalOf(*response); !refusal.ok()) {
      return refusal;
    }
  }
}

}  // namespace lockstep
