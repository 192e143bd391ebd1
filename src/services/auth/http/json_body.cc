#include "services/auth/http/json_body.h"

#include <algorithm>
#include <utility>

#include "base/os/text_encoding.h"
#include "protocol/text/json_reader.h"

namespace lockstep {
namespace {

// Checks the decoded string, because an escape such as \udc00 decodes to invalid UTF-8.
bool IsText(const rapidjson::Value& value) {
  return value.IsString() && FindInvalidUtf8(JsonStringView(value)) == std::string_view::npos;
}

}  // namespace

JsonBody::JsonBody(std::string_view text) {
  is_object_ = ParseJson(text, object_) && object_.IsObject() &&
               std::all_of(object_.MemberBegin(), object_.MemberEnd(),
                           [](const auto& member) { return IsText(member.name); });
  if (!is_object_) {
    Fail("The body is not a JSON object.");
  }
}

void JsonBody::Fail(AuthError error) {
  if (!error_) {
    error_ = std::move(error);
  }
}

const rapidjson::Value* JsonBody::Find(const char* name) {
  read_.emplace_back(name);
  if (!is_object_) {
    return nullptr;
  }
  const auto member = object_.FindMember(name);
  return member == object_.MemberEnd() || member->value.IsNull() ? nullptr : &member->value;
}

std::optional<std::string> JsonBody::OptionalText(const char* name) {
  const rapidjson::Value* const value = Find(name);
  if (value == nullptr) {
    return std::nullopt;
  }
  if (!IsText(*value)) {
    Fail("'" + std::string(name) + "' must be a string.");
    return std::nullopt;
  }
  return std::string(JsonStringView(*value));
}

std::string JsonBody::Text(const char* name) {
  auto text = OptionalText(name);
  if (!text) {
    Fail("'" + std::string(name) + "' is missing.");
  }
  return std::move(text).value_or("");
}

std::optional<std::int64_t> JsonBody::OptionalNumber(const char* name) {
  const rapidjson::Value* const value = Find(name);
  if (value == nullptr) {
    return std::nullopt;
  }
  if (!value->IsInt64() || value->GetInt64() < 0) {
    Fail("'" + std::string(name) + "' must be an integer of at least 0.");
    return std::nullopt;
  }
  return value->GetInt64();
}

std::optional<std::vector<std::string>> JsonBody::OptionalTexts(const char* name) {
  const rapidjson::Value* const list = Find(name);
  if (list == nullptr) {
    return std::nullopt;
  }
  if (!list->IsArray() || !std::all_of(list->Begin(), list->End(), IsText)) {
    Fail("'" + std::string(name) + "' must be a list of strings.");
    return std::nullopt;
  }
  std::vector<std::string> texts;
  for (const rapidjson::Value& value : list->GetArray()) {
    texts.emplace_back(JsonStringView(value));
  }
  return texts;
}

std::optional<AuthError> JsonBody::Finish() {
  if (!error_ && is_object_) {
    for (const auto& member : object_.GetObject()) {
      const std::string_view name = JsonStringView(member.name);
      if (std::ranges::find(read_, name) == read_.end()) {
        Fail("Unknown field '" + std::string(name.substr(0, 64)) + "'.");
      }
    }
  }
  return error_;
}

}  // namespace lockstep
