// The body of a request: one flat JSON object, read field by field.
//
// The first error is sticky, and later reads return empty values. So a caller reads all the fields
// that it knows, then calls Finish once. Finish also rejects fields that were not read.
// Threads: one at a time.
#pragma once

#include <rapidjson/document.h>

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "services/auth/auth_error.h"

namespace lockstep {

class JsonBody {
 public:
  explicit JsonBody(std::string_view text);

  [[nodiscard]] std::string Text(const char* name);  // required
  [[nodiscard]] std::optional<std::string> OptionalText(const char* name);
  [[nodiscard]] std::optional<std::int64_t> OptionalNumber(const char* name);  // 0 or more
  [[nodiscard]] std::optional<std::vector<std::string>> OptionalTexts(const char* name);

  // Reports an error that the caller has found in a value.
  void Fail(AuthError error);
  [[nodiscard]] std::optional<AuthError> Finish();

 private:
  // Marks the field as read. Returns null if it is missing or null.
  [[nodiscard]] const rapidjson::Value* Find(const char* name);
  void Fail(const std::string& message) {
    Fail(MakeAuthError(AuthErrorKind::kBadRequest, message));
  }

  rapidjson::Document object_;
  bool is_object_ = false;
  std::vector<std::string_view> read_;
  std::optional<AuthError> error_;
};

}  // namespace lockstep
