#include "services/auth/auth_error.h"

#include <array>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "auth/key_hold.h"
#include "gateway/error_table.h"
#include "net/web_handler.h"
#include "protocol/text/json_writer.h"

namespace lockstep {
namespace {

using Row = ErrorRow<AuthErrorKind>;

constexpr std::array kRows = {
    Row{AuthErrorKind::kBadRequest, 400, -9101, "{}"},
    Row{AuthErrorKind::kNameTaken, 409, -9102, "This name is taken."},
    Row{AuthErrorKind::kWrongLogin, 401, -9103, "Wrong name or password."},
    Row{AuthErrorKind::kCodeNeeded, 401, -9104,
        "'code' must be an authenticator code or a recovery code."},
    Row{AuthErrorKind::kWrongCode, 401, -9105, "The code is wrong or was already used."},
    Row{AuthErrorKind::kNotLoggedIn, 401, -9106,
        "The token is missing, wrong or expired, or its session has ended."},
    Row{AuthErrorKind::kTooManyAttempts, 429, -9107, "Too many attempts; try again later."},
    Row{AuthErrorKind::kNotAllowed, 403, -9108, "{}"},
    Row{AuthErrorKind::kNotFound, 404, -9109, "No such {}."},
    Row{AuthErrorKind::kTooMany, 409, -9110, "The limit is {}."},
    Row{AuthErrorKind::kConflict, 409, -9111, "{}"},
    Row{AuthErrorKind::kBusy, 503, -9112, "Too many passwords are being checked; try again."},
    Row{AuthErrorKind::kStoreFailed, 503, -9113,
        "The user store has failed. The request was probably not executed."},
    Row{AuthErrorKind::kNoSuchEndpoint, 404, -9114, "No such endpoint."},
    Row{AuthErrorKind::kWrongMethod, 405, -9115, "This endpoint does not support this method."},
    Row{AuthErrorKind::kFeedRefused, 403, -9116,
        "The request is not sealed with the feed's secret."},
    Row{AuthErrorKind::kPasswordNeeded, 403, -9117,
        "Such a key is stronger than a login: send the 'password' too."},
    Row{AuthErrorKind::kOnHold, 503, -9113, kOnHoldText},
    Row{AuthErrorKind::kWrongOneTimeCode, 401, -9118,
        "The name or the one-time code is wrong, or the code is used or has expired."},
    Row{AuthErrorKind::kNeedsOtherOperator, 409, -9119,
        "Nothing has changed yet: another operator must {}."},
};

static_assert(IsIndexedByKind(kRows), "the table is indexed by kind");

}  // namespace

AuthError MakeAuthError(AuthErrorKind kind, std::string_view argument) {
  const Row& row = kRows[static_cast<std::size_t>(kind)];
  return {.kind = kind,
          .status = row.status,
          .code = row.code,
          .message = FormatErrorText(row.text, {argument})};
}

AuthError TooManyAttempts(std::uint32_t retry_after_s) {
  AuthError error = MakeAuthError(AuthErrorKind::kTooManyAttempts);
  error.retry_after_s = retry_after_s;
  return error;
}

std::string AuthErrorJson(const AuthError& error) {
  return JsonObject([&](JsonWriter& json) {
    json.Field("code", error.code);
    json.Field("msg", error.message);
  });
}

HttpReply ReplyOf(const AuthError& error) {
  HttpReply reply;
  reply.status = error.status;
  reply.body = AuthErrorJson(error);
  if (error.retry_after_s != 0) {
    reply.headers.emplace_back("Retry-After", std::to_string(error.retry_after_s));
  }
  return reply;
}

}  // namespace lockstep
