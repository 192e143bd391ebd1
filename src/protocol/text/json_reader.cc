#include "protocol/text/json_reader.h"

#include <rapidjson/stringbuffer.h>
#include <rapidjson/writer.h>

#include <cstddef>

namespace lockstep {
namespace {

bool IsNestedTooDeeply(std::string_view json) {
  int depth = 0;
  bool is_in_string = false;
  for (std::size_t at = 0; at < json.size(); ++at) {
    const char character = json[at];
    if (character == '"') {
      is_in_string = !is_in_string;
    } else if (is_in_string) {
      at += character == '\\' ? 1 : 0;
    } else if (character == ']' || character == '}') {
      --depth;
    } else if ((character == '[' || character == '{') && ++depth > kMaxJsonDepth) {
      return true;
    }
  }
  return false;
}

}  // namespace

rapidjson::Document ParseJson(std::string_view text, JsonNumbers numbers) {
  // RapidJSON would stop at a NUL and ignore the rest.
  if (text.empty() || text.contains('\0') || IsNestedTooDeeply(text)) {
    text = "";  // a parse error
  }
  rapidjson::Document document;
  if (numbers == JsonNumbers::kAsStrings) {
    document.Parse<rapidjson::kParseNumbersAsStringsFlag>(text.data(), text.size());
  } else {
    document.Parse(text.data(), text.size());
  }
  return document;
}

bool ParseJson(std::string_view text, rapidjson::Document& document) {
  document = ParseJson(text);
  return !document.HasParseError();
}

std::string SerializeJson(const rapidjson::Value& value) {
  rapidjson::StringBuffer buffer;
  rapidjson::Writer<rapidjson::StringBuffer> writer(buffer);
  value.Accept(writer);
  return {buffer.GetString(), buffer.GetSize()};
}

}  // namespace lockstep
