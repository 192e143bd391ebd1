#include "services/feeder/json_fields.h"

#include "base/os/text_encoding.h"
#include "base/tables/numbers.h"
#include "protocol/text/json_reader.h"
#include "services/feeder/utc_time.h"

namespace lockstep {

Status ParseJsonObject(std::string_view text, rapidjson::Document& document) {
  document = ParseForeignJson(text);
  return document.HasParseError() || !document.IsObject()
             ? Status(StatusCode::kInvalidArgument,
                      "'" + PrintableText(text) + "' is not a complete JSON object")
             : Status::Ok();
}

void JsonFields::Fail(const char* name, std::string_view why) {
  if (status_.ok()) {
    const std::string_view text = Find(name);
    status_ = Status(
        StatusCode::kInvalidArgument,
        text.empty() ? "the message has no " + std::string(name)
                     : std::string(name) + " '" + PrintableText(text) + "' " + std::string(why));
  }
}

bool JsonFields::Has(const char* name) const {
  const rapidjson::Value* const value = FindJsonMember(object_, name);
  return value != nullptr && !value->IsNull();
}

JsonFields JsonFields::Object(const char* name) const {
  static const rapidjson::Value missing;
  const rapidjson::Value* const value = FindJsonMember(object_, name);
  return JsonFields(value != nullptr ? *value : missing);
}

rapidjson::Value::ConstArray JsonFields::List(const char* name) {
  static const rapidjson::Value missing(rapidjson::kArrayType);
  const rapidjson::Value* const value = FindJsonMember(object_, name);
  if (value == nullptr || !value->IsArray()) {
    Fail(name, "is not a list");
    return missing.GetArray();
  }
  return value->GetArray();
}

std::string_view JsonFields::Find(const char* name) const { return FindJsonString(object_, name); }

std::string_view JsonFields::Text(const char* name) {
  const std::string_view text = Find(name);
  if (text.empty()) {
    Fail(name, {});
  }
  return text;
}

WideDecimal JsonFields::NumberIfAny(const char* name) {
  const std::string_view text = Find(name);
  const auto number = WideDecimal::Parse(text);
  if (!number && !text.empty()) {
    Fail(name, text.starts_with('-') ? "is below 0" : "is not a decimal number");
  }
  return number.value_or(WideDecimal());
}

WideDecimal JsonFields::Price(const char* name) {
  const WideDecimal price = NumberIfAny(name);
  if (price.IsZero()) {
    Fail(name, "is not above 0");
  }
  return price;
}

std::int64_t JsonFields::EpochTime(const char* name) {
  std::int64_t time_ns = 0;
  if (const std::string_view error = ParseTime(Text(name), DecimalSign::kPoint, time_ns);
      !error.empty()) {
    Fail(name, error);
  }
  return time_ns;
}

std::int64_t JsonFields::UtcTime(const char* name) {
  const auto time_ns = ParseUtcTime(Text(name));
  if (!time_ns) {
    Fail(name, "is not a time such as 2026-05-01T12:00:00Z");
  }
  return time_ns.value_or(0);
}

}  // namespace lockstep
