#include "feeder/json_fields.h"

#include "base/limits.h"
#include "base/os/text_encoding.h"
#include "feeder/utc_time.h"
#include "protocol/decimal.h"
#include "protocol/text/json_reader.h"
#include "traffic/replay/numbers.h"

namespace lockstep {

Status ParseJsonObject(std::string_view text, rapidjson::Document& document) {
  constexpr unsigned kFlags =
      rapidjson::kParseNumbersAsStringsFlag | rapidjson::kParseIterativeFlag;
  document.Parse<kFlags>(text.data(), text.size());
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

std::string_view JsonFields::Find(const char* name) const { return FindJsonString(object_, name); }

std::string_view JsonFields::Text(const char* name) {
  const std::string_view text = Find(name);
  if (text.empty()) {
    Fail(name, {});
  }
  return text;
}

std::int64_t JsonFields::PriceIfAny(const char* name) {
  const std::string_view text = Find(name);
  std::int64_t price = 0;
  if (text.empty()) {
    return 0;
  }
  switch (ParseDecimal(text, kTextDecimals, price)) {
    case DecimalError::kNone:
      break;
    case DecimalError::kMalformed:
      Fail(name, text.find_first_of("eE") != std::string_view::npos
                     ? "is in scientific notation: its digits may be incomplete"
                     : "is not a decimal number");
      return 0;
    case DecimalError::kTooPrecise:
      Fail(name, "has more than 8 decimals");
      return 0;
    case DecimalError::kOutOfRange:
      Fail(name, "is too large");
      return 0;
  }
  if (price < 0 || price > limits::kMaxAmount) {
    Fail(name, price < 0 ? "is below 0" : "is too large");
    return 0;
  }
  return price;
}

std::int64_t JsonFields::Price(const char* name) {
  const std::int64_t price = PriceIfAny(name);
  if (price == 0) {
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
