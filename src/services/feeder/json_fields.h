// Reads the fields of a JSON object without losing precision. A number is parsed from its text,
// whether or not it is quoted.
//
// The first error is remembered, so a caller reads all fields and then checks once.
// Lifetime: the document must outlive this object.
// Threads: not synchronised.
#pragma once

#include <rapidjson/document.h>

#include <cstdint>
#include <string>
#include <string_view>

#include "base/status.h"
#include "services/feeder/wide_decimal.h"

namespace lockstep {

// Keeps all numbers as strings. kInvalidArgument: the text is not one complete JSON object.
[[nodiscard]] Status ParseJsonObject(std::string_view text, rapidjson::Document& document);

class JsonFields {
 public:
  // `object` must belong to a document parsed by ParseJsonObject.
  explicit JsonFields(const rapidjson::Value& object) : object_(object) {}

  // Whether the field exists and is not null.
  [[nodiscard]] bool Has(const char* name) const;
  // The fields of a nested object; none if it is missing. They have their own status.
  [[nodiscard]] JsonFields Object(const char* name) const;
  // The field is required, but the list may be empty.
  rapidjson::Value::ConstArray List(const char* name);
  // Returns an empty view if there is no such string field.
  [[nodiscard]] std::string_view Find(const char* name) const;
  // The field is required and must not be empty.
  std::string_view Text(const char* name);
  // The field is required and must be positive.
  WideDecimal Price(const char* name);
  // Like Price, but returns 0 if the field is missing, empty or 0.
  WideDecimal NumberIfAny(const char* name);
  // A required Unix time in ms, or in µs or ns if the value is large enough.
  std::int64_t EpochTime(const char* name);
  // A required RFC 3339 timestamp.
  std::int64_t UtcTime(const char* name);

  // kInvalidArgument names the first invalid field.
  [[nodiscard]] const Status& status() const { return status_; }

 private:
  void Fail(const char* name, std::string_view why);

  const rapidjson::Value& object_;
  Status status_;
};

}  // namespace lockstep
