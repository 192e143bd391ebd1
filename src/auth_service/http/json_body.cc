#include "auth_service/http/json_body.h"

#include <algorithm>
#include <utility>

namespace lockstep {

JsonBody::JsonBody(std::string_view text) {
  is_object_ = parser_.parse(text.data(), text.size()).get(object_) == simdjson::SUCCESS;
  if (!is_object_) {
    Fail("The body is not a JSON object.");
  }
}

void JsonBody::Fail(AuthError error) {
  if (!error_) {
    error_ = std::move(error);
  }
}

std::optional<simdjson::dom::element> JsonBody::Take(const char* name) {
  read_.emplace_back(name);
  simdjson::dom::element element;
  if (!is_object_ || object_.at_key(name).get(element) != simdjson::SUCCESS || element.is_null()) {
    return std::nullopt;
  }
  return element;
}

std::optional<std::string> JsonBody::OptionalText(const char* name) {
  const auto element = Take(name);
  std::string_view text;
  if (!element) {
    return std::nullopt;
  }
  if (element->get(text) != simdjson::SUCCESS) {
    Fail("'" + std::string(name) + "' must be a text.");
    return std::nullopt;
  }
  return std::string(text);
}

std::string JsonBody::Text(const char* name) {
  auto text = OptionalText(name);
  if (!text) {
    Fail("'" + std::string(name) + "' is missing.");
  }
  return std::move(text).value_or("");
}

std::optional<std::int64_t> JsonBody::OptionalNumber(const char* name) {
  const auto element = Take(name);
  std::int64_t number = 0;
  if (!element) {
    return std::nullopt;
  }
  if (element->get(number) != simdjson::SUCCESS || number < 0) {
    Fail("'" + std::string(name) + "' must be an integer of at least 0.");
    return std::nullopt;
  }
  return number;
}

std::optional<std::vector<std::string>> JsonBody::OptionalTexts(const char* name) {
  const auto element = Take(name);
  if (!element) {
    return std::nullopt;
  }
  simdjson::dom::array array;
  bool good = element->get(array) == simdjson::SUCCESS;
  std::vector<std::string> texts;
  if (good) {
    for (const simdjson::dom::element one : array) {
      std::string_view text;
      good = good && one.get(text) == simdjson::SUCCESS;
      texts.emplace_back(text);
    }
  }
  if (!good) {
    Fail("'" + std::string(name) + "' must be a list of texts.");
    return std::nullopt;
  }
  return texts;
}

std::optional<AuthError> JsonBody::Finish() {
  if (!error_ && is_object_) {
    for (const simdjson::dom::key_value_pair member : object_) {
      if (std::ranges::find(read_, member.key) == read_.end()) {
        Fail("Unknown field '" + std::string(member.key.substr(0, 64)) + "'.");
      }
    }
  }
  return error_;
}

}  // namespace lockstep
