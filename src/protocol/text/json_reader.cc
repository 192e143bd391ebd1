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

// RapidJSON would stop at a NUL and ignore the rest, so such a text becomes an empty one: an error.
template <unsigned kFlags>
rapidjson::Document Parse(std::string_view text) {
  if (text.empty() || text.contains('\0')) {
    text = "";
  }
  rapidjson::Document document;
  document.Parse<kFlags>(text.data(), text.size());
  return document;
}

}  // namespace

rapidjson::Document ParseJson(std::string_view text) {
  return Parse<rapidjson::kParseNoFlags>(IsNestedTooDeeply(text) ? "" : text);
}

bool ParseJson(std::string_view text, rapidjson::Document& document) {
  document = ParseJson(text);
  return !document.HasParseError();
}

rapidjson::Document ParseForeignJson(std::string_view text) {
  constexpr unsigned kFlags =
      rapidjson::kParseNumbersAsStringsFlag | rapidjson::kParseIterativeFlag;
  return Parse<kFlags>(text);
}

std::string SerializeJson(const rapidjson::Value& value) {
  rapidjson::StringBuffer buffer;
  rapidjson::Writer<rapidjson::StringBuffer> writer(buffer);
  value.Accept(writer);
  return {buffer.GetString(), buffer.GetSize()};
}

}  // namespace lockstep
