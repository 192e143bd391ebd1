#include "admin/operator_request.h"

#include <optional>
#include <utility>

#include "admin/actions/admin_json.h"
#include "gateway/api/signed_text.h"

namespace lockstep {

OperatorRequest::OperatorRequest(const HttpRequest& request, std::string_view action,
                                 std::uint64_t endpoint, const Authorization& authorization,
                                 const ReferenceData& reference, std::uint32_t roles,
                                 std::optional<std::uint64_t> twin_endpoint)
    : reader_(parameters_, reference) {
  if (std::optional<ApiError> error = parameters_.AddUrlEncoded(request.query(), request.body())) {
    reader_.Fail(std::move(*error));
  }
  const SignedText text = FindSignedText(request.query(), request.body());
  const CredentialHeaders headers = ReadCredentialHeaders(request);
  sender_ = authorization.SenderName(text, headers, request.received_ns());
  json_ = ParametersJson(parameters_);
  const std::string route = RouteOf(request);
  // The next leader must recognise a claim's bytes at the release. Both steps are safe to repeat,
  // so they need no nonce.
  const bool is_unbound_claim =
      !parameters_.Has("signedRoute") && (route.ends_with("/claim") || route.ends_with("/release"));
  const AccessRequirements demand{.permissions = kPermissionAdmin,
                                  .endpoint = endpoint,
                                  .peer = request.peer_address(),
                                  .any_of = roles,
                                  .route = route,
                                  .twin_endpoint = twin_endpoint,
                                  .prefers_signature = is_unbound_claim};
  identity_ = authorization.Check(text, headers, demand, request.received_ns(), reader_);
  attempt_ = {.by = "HTTP",
              .action = action,
              .parameters = json_,
              .api_key = sender_,
              .account = identity_ ? identity_->account : AccountId(),
              .peer = request.peer_address()};
}

}  // namespace lockstep
