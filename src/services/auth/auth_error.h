// The errors of the Auth service: codes from -9101 downwards, each with an HTTP status and a text.
// The table in the .cc is the only definition; docs/operate/auth.md shows it.
#pragma once

#include <cstdint>
#include <expected>
#include <string>
#include <string_view>

#include "base/status.h"
#include "net/web_handler.h"

namespace lockstep {

// "{}" in a text stands for the argument of MakeAuthError.
enum class AuthErrorKind : std::uint8_t {
  kBadRequest,          // -9101 {what is wrong}
  kNameTaken,           // -9102
  kWrongLogin,          // -9103: unknown user or wrong password; the response does not say which
  kCodeNeeded,          // -9104
  kWrongCode,           // -9105
  kNotLoggedIn,         // -9106
  kTooManyAttempts,     // -9107
  kNotAllowed,          // -9108 {why}
  kNotFound,            // -9109 {what}
  kTooMany,             // -9110 {how many of what}
  kConflict,            // -9111 {the current state}
  kBusy,                // -9112
  kStoreFailed,         // -9113
  kNoSuchEndpoint,      // -9114
  kWrongMethod,         // -9115
  kFeedRefused,         // -9116
  kPasswordNeeded,      // -9117
  kOnHold,              // -9113: see KeyHold
  kWrongOneTimeCode,    // -9118
  kNeedsOtherOperator,  // -9119 {what the other operator must do}
};

struct AuthError {
  AuthErrorKind kind;
  unsigned status;
  int code;
  std::string message;
  std::uint32_t retry_after_s = 0;
};

template <class T>
using AuthResult = std::expected<T, AuthError>;

[[nodiscard]] AuthError MakeAuthError(AuthErrorKind kind, std::string_view argument = {});
[[nodiscard]] inline std::unexpected<AuthError> Refuse(AuthErrorKind kind,
                                                       std::string_view argument = {}) {
  return std::unexpected(MakeAuthError(kind, argument));
}
[[nodiscard]] AuthError TooManyAttempts(std::uint32_t retry_after_s);
// {"code":…,"msg":…}
[[nodiscard]] std::string AuthErrorJson(const AuthError& error);
[[nodiscard]] HttpReply ReplyOf(const AuthError& error);

}  // namespace lockstep
