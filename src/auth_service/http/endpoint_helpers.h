// Helpers for the service's endpoints: they authenticate the caller, read the request and write the
// JSON answer.
//
// Threads: any.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "auth_service/auth_error.h"
#include "auth_service/auth_service.h"
#include "auth_service/http/auth_endpoint.h"
#include "auth_service/http/json_body.h"
#include "protocol/text/json_writer.h"

namespace lockstep::auth_api {

using Answer = AuthResult<std::string>;

template <class T, class Write>
Answer Written(const AuthResult<T>& result, const Write& write) {
  return result ? Answer(write(*result)) : std::unexpected(result.error());
}

inline Answer Done(const AuthResult<std::string>& result) {
  return Written(result, [](const std::string&) { return std::string("{}"); });
}

// Reads the only parameter that the query may have; empty: not given.
[[nodiscard]] AuthResult<std::string> Parameter(const AuthRequest& request, std::string_view name);

// Authenticates the request's token and returns the result of `act(user)`.
template <class Action>
Answer AsUser(AuthService& service, const AuthRequest& request, const Action& action) {
  const auto who = service.users().Authenticate(request.access_token);
  return who ? action(*who) : Answer(std::unexpected(who.error()));
}

// Read "accountId" and "permissions"; nothing: not given.
[[nodiscard]] std::optional<std::uint64_t> ReadAccount(JsonBody& body);
[[nodiscard]] std::optional<std::uint32_t> ReadPermissions(JsonBody& body);

// The same for requests with a body: calls `read(body)` first, then `act(user, fields)`. These
// requests can grant permissions, so a session with fewer than the usual permissions may not use
// them.
template <class Read, class Action>
Answer AsUser(AuthService& service, const AuthRequest& request, const Read& read,
              const Action& action) {
  return AsUser(service, request, [&](const LoggedIn& who) -> Answer {
    if ((who.permissions & kUsualPermissions) != kUsualPermissions) {
      return Refuse(AuthErrorKind::kNotAllowed,
                    "This session has limited permissions and cannot change anything here.");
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

Answer Register(AuthService& service, const AuthRequest& request);
Answer LogIn(AuthService& service, const AuthRequest& request);
Answer Refresh(AuthService& service, const AuthRequest& request);
Answer ShowUser(AuthService& service, const AuthRequest& request);
Answer ShowSessions(AuthService& service, const AuthRequest& request);
Answer EndSession(AuthService& service, const AuthRequest& request);
Answer ChangePassword(AuthService& service, const AuthRequest& request);
Answer OfferTotp(AuthService& service, const AuthRequest& request);
Answer ConfirmTotp(AuthService& service, const AuthRequest& request);
Answer RemoveTotp(AuthService& service, const AuthRequest& request);
Answer AddAccount(AuthService& service, const AuthRequest& request);
Answer ShowKeys(AuthService& service, const AuthRequest& request);
Answer CreateKey(AuthService& service, const AuthRequest& request);
Answer ChangeKey(AuthService& service, const AuthRequest& request);
Answer RotateKey(AuthService& service, const AuthRequest& request);
Answer RevokeKey(AuthService& service, const AuthRequest& request);

}  // namespace lockstep::auth_api
