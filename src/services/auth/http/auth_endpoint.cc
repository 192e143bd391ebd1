#include "services/auth/http/auth_endpoint.h"

#include <array>
#include <span>
#include <string>
#include <string_view>

#include "gateway/api/parameters.h"
#include "net/http_request.h"
#include "services/auth/auth_error.h"
#include "services/auth/auth_service.h"
#include "services/auth/http/endpoint_helpers.h"

namespace lockstep {

AuthResult<std::string> auth_api::Parameter(const AuthRequest& request, std::string_view name) {
  Parameters parameters;
  if (const auto error = parameters.AddUrlEncoded(request.query)) {
    return Refuse(AuthErrorKind::kBadRequest, error->message);
  }
  std::string value;
  for (const auto& parameter : parameters.all()) {
    if (parameter.name != name) {
      return Refuse(AuthErrorKind::kBadRequest,
                    "Unknown parameter '" + std::string(parameter.name.substr(0, 64)) + "'.");
    }
    value = parameter.value;
  }
  return value;
}

namespace {

AuthResult<std::string> ShowTokenKeys(AuthService& service, const AuthRequest& /*request*/) {
  return service.tokens().KeySetJson();
}

using enum HttpMethod;

constexpr std::array kEndpoints = {
    AuthEndpoint{kPost, "/auth/v1/user", true, &auth_api::Register},
    AuthEndpoint{kGet, "/auth/v1/user", false, &auth_api::ShowUser},
    AuthEndpoint{kPost, "/auth/v1/login", true, &auth_api::LogIn},
    AuthEndpoint{kPost, "/auth/v1/refresh", false, &auth_api::Refresh},
    AuthEndpoint{kGet, "/auth/v1/sessions", false, &auth_api::ShowSessions},
    AuthEndpoint{kDelete, "/auth/v1/session", false, &auth_api::EndSession},
    AuthEndpoint{kPut, "/auth/v1/password", true, &auth_api::ChangePassword},
    AuthEndpoint{kPost, "/auth/v1/password", true, &auth_api::RedeemPasswordCode},
    AuthEndpoint{kPost, "/auth/v1/authenticator", true, &auth_api::OfferTotp},
    AuthEndpoint{kPut, "/auth/v1/authenticator", false, &auth_api::ConfirmTotp},
    AuthEndpoint{kPost, "/auth/v1/authenticator/removal", true, &auth_api::RemoveTotp},
    AuthEndpoint{kPost, "/auth/v1/account", false, &auth_api::AddAccount},
    AuthEndpoint{kGet, "/auth/v1/keys", false, &auth_api::ShowKeys},
    AuthEndpoint{kPost, "/auth/v1/key", false, &auth_api::CreateKey},
    AuthEndpoint{kPut, "/auth/v1/key", false, &auth_api::ChangeKey},
    AuthEndpoint{kPost, "/auth/v1/key/rotation", false, &auth_api::RotateKey},
    AuthEndpoint{kDelete, "/auth/v1/key", false, &auth_api::RevokeKey},
    AuthEndpoint{kGet, "/auth/v1/customer", false, &auth_api::ShowCustomer},
    AuthEndpoint{kPost, "/auth/v1/customer/reset", false, &auth_api::ResetCustomerLogin},
    AuthEndpoint{kPost, "/auth/v1/customer/lift-hold", false, &auth_api::LiftCustomerHold},
    AuthEndpoint{kPost, "/auth/v1/customer/grant", false, &auth_api::GrantToKey},
    AuthEndpoint{kGet, "/auth/v1/import", false, &auth_api::ShowUsersForImport},
    AuthEndpoint{kPost, "/auth/v1/import", false, &auth_api::ImportCustomers},
    AuthEndpoint{kPost, "/auth/v1/import/lift-holds", false, &auth_api::LiftHoldsOfImport},
    AuthEndpoint{kGet, "/.well-known/jwks.json", false, &ShowTokenKeys},
};

}  // namespace

std::span<const AuthEndpoint> AuthEndpoints() { return kEndpoints; }

}  // namespace lockstep
