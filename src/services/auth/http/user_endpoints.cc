// The HTTP endpoints for users, sessions, passwords and authenticators.
#include <array>
#include <cstddef>
#include <expected>
#include <string>
#include <utility>
#include <vector>

#include "auth/permission_names.h"
#include "base/hex.h"
#include "protocol/text/json_writer.h"
#include "services/auth/auth_service.h"
#include "services/auth/credentials/totp.h"
#include "services/auth/http/auth_endpoint.h"
#include "services/auth/http/endpoint_helpers.h"
#include "services/auth/http/json_body.h"
#include "services/auth/user_records.h"
#include "services/auth/user_roles.h"
#include "services/auth/user_service.h"

namespace lockstep::auth_api {
namespace {

void WriteAccount(JsonWriter& json, const UserAccount& account) {
  json.Field("accountId", account.id);
  json.Field("label", account.label);
}

std::string UserResponse(const User& user) {
  return JsonObject([&](JsonWriter& json) { WriteUser(json, user); });
}

std::string TokensResponse(const Tokens& tokens) {
  return JsonObject([&](JsonWriter& json) {
    json.Field("name", tokens.user);
    json.Field("tokenType", "Bearer");
    json.Field("accessToken", tokens.access_token);
    json.Field("expiresIn", tokens.expires_in_s);
    json.Field("refreshToken", tokens.refresh_token);
  });
}

}  // namespace

void WriteUser(JsonWriter& json, const User& user) {
  json.Field("name", user.name);
  json.Field("createdAt", user.created_ms);
  json.Field("isOperator", user.is_operator);
  json.ListField("roles", PermissionNames(RolesOf(user)));
  json.Field("hasAuthenticator", !user.totp_secret.empty());
  json.Field("recoveryCodesLeft", user.recovery_hashes.size());
  if (user.reset_hold_until_ms != 0) {
    json.Field("heldUntil", user.reset_hold_until_ms);
  }
  json.ObjectsField("accounts", user.accounts,
                    [&](const UserAccount& account) { WriteAccount(json, account); });
}

Response Register(AuthService& service, const AuthRequest& request) {
  JsonBody body(request.body);
  const std::string name = body.Text("name");
  const std::string password = body.Text("password");
  if (auto error = body.Finish()) {
    return std::unexpected(std::move(*error));
  }
  return Written(service.users().Register(request.caller, name, password), UserResponse);
}

Response LogIn(AuthService& service, const AuthRequest& request) {
  JsonBody body(request.body);
  const std::string name = body.Text("name");
  const std::string password = body.Text("password");
  const std::string code = body.OptionalText("code").value_or("");
  const SessionAttributes attributes{.account = ReadAccount(body),
                                     .permissions = ReadPermissions(body)};
  if (auto error = body.Finish()) {
    return std::unexpected(std::move(*error));
  }
  return Written(service.users().LogIn(request.caller, name, password, code, attributes),
                 TokensResponse);
}

Response Refresh(AuthService& service, const AuthRequest& request) {
  JsonBody body(request.body);
  const std::string token = body.Text("refreshToken");
  if (auto error = body.Finish()) {
    return std::unexpected(std::move(*error));
  }
  return Written(service.users().Refresh(request.caller, token), TokensResponse);
}

Response ShowUser(AuthService& service, const AuthRequest& request) {
  return AsUser(service, request,
                [](const LoggedIn& who) -> Response { return UserResponse(who.user); });
}

Response ShowSessions(AuthService& service, const AuthRequest& request) {
  return AsUser(service, request, [](const LoggedIn& who) -> Response {
    return JsonObject([&](JsonWriter& json) {
      json.ObjectsField("sessions", who.user.sessions, [&](const UserSession& session) {
        json.Field("id", session.id);
        json.Field("isThisOne", session.id == who.session);
        json.Field("createdAt", session.created_ms);
        json.Field("usedAt", session.used_ms);
        json.Field("expiresAt", session.expires_ms);
        json.Field("address", session.peer);
        json.Field("client", session.client);
      });
    });
  });
}

Response EndSession(AuthService& service, const AuthRequest& request) {
  return AsUser(service, request, [&](const LoggedIn& who) -> Response {
    const auto id = Parameter(request, "id");
    if (id && !id->empty() && *id != who.session &&
        !(HasDefaultPermissions(who) && IsForMainAccount(who))) {
      return RefuseLimitedSession();
    }
    return id ? Done(service.users().EndSession(request.caller, who.user.name,
                                                id->empty() ? who.session : *id))
              : id;
  });
}

Response ChangePassword(AuthService& service, const AuthRequest& request) {
  return AsUser(
      service, request,
      [](JsonBody& body) {
        return std::array{body.Text("password"), body.Text("newPassword"),
                          body.OptionalText("code").value_or("")};
      },
      [&](const LoggedIn& who, const std::array<std::string, 3>& texts) {
        return Done(
            service.users().ChangePassword(request.caller, who, texts[0], texts[1], texts[2]));
      });
}

Response RedeemPasswordCode(AuthService& service, const AuthRequest& request) {
  JsonBody body(request.body);
  const std::string name = body.Text("name");
  const std::string code = body.Text("oneTimeCode");
  const std::string password = body.Text("newPassword");
  if (auto error = body.Finish()) {
    return std::unexpected(std::move(*error));
  }
  return Done(service.users().RedeemPasswordCode(request.caller, name, code, password));
}

Response OfferTotp(AuthService& service, const AuthRequest& request) {
  return AsUser(
      service, request, [](JsonBody& body) { return body.Text("password"); },
      [&](const LoggedIn& who, const std::string& password) {
        return Written(service.users().OfferTotp(request.caller, who, password),
                       [&](const std::string& digits) {
                         std::array<std::byte, kTotpSecretBytes> secret{};
                         static_cast<void>(HexDecode(digits, secret));
                         return JsonObject([&](JsonWriter& json) {
                           json.Field("secret", Base32Encode(secret));
                           json.Field("uri", TotpUri(who.user.name, secret));
                         });
                       });
      });
}

Response ConfirmTotp(AuthService& service, const AuthRequest& request) {
  return AsUser(
      service, request, [](JsonBody& body) { return body.Text("code"); },
      [&](const LoggedIn& who, const std::string& code) {
        return Written(
            service.users().ConfirmTotp(request.caller, who, code),
            [](const std::vector<std::string>& codes) {
              return JsonObject([&](JsonWriter& json) { json.ListField("recoveryCodes", codes); });
            });
      });
}

Response RemoveTotp(AuthService& service, const AuthRequest& request) {
  return AsUser(
      service, request,
      [](JsonBody& body) { return std::array{body.Text("password"), body.Text("code")}; },
      [&](const LoggedIn& who, const std::array<std::string, 2>& texts) {
        return Done(service.users().RemoveTotp(request.caller, who, texts[0], texts[1]));
      });
}

Response AddAccount(AuthService& service, const AuthRequest& request) {
  return AsUser(
      service, request, [](JsonBody& body) { return body.Text("label"); },
      [&](const LoggedIn& who, const std::string& label) {
        return Written(service.users().AddAccount(request.caller, who.user.name, label),
                       [](const UserAccount& account) {
                         return JsonObject([&](JsonWriter& json) { WriteAccount(json, account); });
                       });
      });
}

}  // namespace lockstep::auth_api
