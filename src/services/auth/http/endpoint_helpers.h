// Helpers with which endpoints authenticate the caller, read the request and write the response.
//
// Threads: any.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "protocol/text/json_writer.h"
#include "services/auth/auth_error.h"
#include "services/auth/auth_service.h"
#include "services/auth/http/auth_endpoint.h"
#include "services/auth/http/json_body.h"

namespace lockstep::auth_api {

using Response = AuthResult<std::string>;

template <class T, class Write>
Response Written(const AuthResult<T>& result, const Write& write) {
  return result ? Response(write(*result)) : std::unexpected(result.error());
}

inline Response Done(const AuthResult<std::string>& result) {
  return Written(result, [](const std::string&) { return std::string("{}"); });
}

// Both add members to an open object, and write no secrets.
void WriteUser(JsonWriter& json, const User& user);
void WriteKey(JsonWriter& json, const ApiKey& key);

// Reads the only parameter that the query may have; empty: absent.
[[nodiscard]] AuthResult<std::string> Parameter(const AuthRequest& request, std::string_view name);

// Authenticates the request's token and returns the result of `action(user)`.
template <class Action>
Response AsUser(AuthService& service, const AuthRequest& request, const Action& action) {
  const auto who = service.users().Authenticate(request.access_token);
  return who ? action(*who) : Response(std::unexpected(who.error()));
}

// Read "accountId" and "permissions"; nullopt: absent.
[[nodiscard]] std::optional<std::uint64_t> ReadAccount(JsonBody& body);
[[nodiscard]] std::optional<std::uint32_t> ReadPermissions(JsonBody& body);

[[nodiscard]] inline bool HasDefaultPermissions(const LoggedIn& who) {
  return (who.permissions & kDefaultPermissions) == kDefaultPermissions;
}
[[nodiscard]] inline bool IsForMainAccount(const LoggedIn& who) {
  return who.account == who.user.accounts.at(0).id;
}
[[nodiscard]] inline std::unexpected<AuthError> RefuseLimitedSession() {
  return Refuse(AuthErrorKind::kNotAllowed,
                "This session has limited permissions and cannot change anything here.");
}

// AsUser for requests with a body: calls `read(body)`, then `action(user, fields)`. These requests
// can grant permissions, so the session needs at least the default permissions.
template <class Read, class Action>
Response AsUser(AuthService& service, const AuthRequest& request, const Read& read,
                const Action& action) {
  return AsUser(service, request, [&](const LoggedIn& who) -> Response {
    if (!HasDefaultPermissions(who)) {
      return RefuseLimitedSession();
    }
    if (const auto wait_s = request.is_counted ? service.users().CountChange(who) : std::nullopt) {
      return std::unexpected(TooManyAttempts(*wait_s));
    }
    JsonBody body(request.body);
    const auto fields = read(body);
    if (auto error = body.Finish()) {
      return std::unexpected(std::move(*error));
    }
    return action(who, fields);
  });
}

// ---- the endpoints of the table in auth_endpoint.cc ----

Response Register(AuthService& service, const AuthRequest& request);
Response LogIn(AuthService& service, const AuthRequest& request);
Response Refresh(AuthService& service, const AuthRequest& request);
Response ShowUser(AuthService& service, const AuthRequest& request);
Response ShowSessions(AuthService& service, const AuthRequest& request);
Response EndSession(AuthService& service, const AuthRequest& request);
Response ChangePassword(AuthService& service, const AuthRequest& request);
Response RedeemPasswordCode(AuthService& service, const AuthRequest& request);
Response OfferTotp(AuthService& service, const AuthRequest& request);
Response ConfirmTotp(AuthService& service, const AuthRequest& request);
Response RemoveTotp(AuthService& service, const AuthRequest& request);
Response AddAccount(AuthService& service, const AuthRequest& request);
Response ShowCustomer(AuthService& service, const AuthRequest& request);
Response ResetCustomerLogin(AuthService& service, const AuthRequest& request);
Response LiftCustomerHold(AuthService& service, const AuthRequest& request);
Response GrantToKey(AuthService& service, const AuthRequest& request);
Response ShowUsersForImport(AuthService& service, const AuthRequest& request);
Response ImportCustomers(AuthService& service, const AuthRequest& request);
Response LiftHoldsOfImport(AuthService& service, const AuthRequest& request);
Response ShowKeys(AuthService& service, const AuthRequest& request);
Response CreateKey(AuthService& service, const AuthRequest& request);
Response ChangeKey(AuthService& service, const AuthRequest& request);
Response RotateKey(AuthService& service, const AuthRequest& request);
Response RevokeKey(AuthService& service, const AuthRequest& request);

}  // namespace lockstep::auth_api
