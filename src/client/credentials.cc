#include "client/credentials.h"

#include <rapidjson/document.h>

#include <cstdlib>
#include <string_view>

#include "base/os/plain_text.h"
#include "protocol/text/json_reader.h"

namespace lockstep {
namespace {

bool ReadMember(const rapidjson::Document& document, const char* name, Credentials& to) {
  const auto member = document.FindMember(name);
  if (member == document.MemberEnd() || !member->value.IsObject()) {
    return false;
  }
  const auto key = member->value.FindMember("apiKey");
  const auto secret = member->value.FindMember("apiSecret");
  const auto end = member->value.MemberEnd();
  if (key == end || secret == end || !key->value.IsString() || !secret->value.IsString()) {
    return false;
  }
  to = {key->value.GetString(), secret->value.GetString()};
  return true;
}

void AppendMember(std::string_view name, const Credentials& from, std::string& to) {
  to.append("\"").append(name).append("\":{\"apiKey\":\"").append(from.api_key);
  to.append("\",\"apiSecret\":\"").append(from.api_secret).append("\"}");
}

}  // namespace

Result<KeysFile> ReadKeysFile(const std::string& path) {
  const auto text = ReadTextFile(path);
  if (!text) {
    return Error(text.error().code(), "the keys file " + text.error().message());
  }
  const rapidjson::Document document = ParseJson(*text);
  KeysFile keys;
  if (document.HasParseError() || !document.IsObject() ||
      !ReadMember(document, "maker", keys.maker) || !ReadMember(document, "taker", keys.taker) ||
      !ReadMember(document, "admin", keys.admin)) {
    return Error(StatusCode::kInvalidArgument,
                 path + " does not hold apiKey and apiSecret of maker, taker and admin");
  }
  return keys;
}

std::string KeysFileText(const KeysFile& keys) {
  std::string text = "{";
  AppendMember("maker", keys.maker, text);
  text.append(",\n ");
  AppendMember("taker", keys.taker, text);
  text.append(",\n ");
  AppendMember("admin", keys.admin, text);
  return text.append("}\n");
}

std::optional<Credentials> EnvironmentKey() {
  const char* const key = std::getenv("LOCKSTEP_API_KEY");
  const char* const secret = std::getenv("LOCKSTEP_API_SECRET");
  if (key == nullptr || secret == nullptr) {
    return std::nullopt;
  }
  // Strip the carriage return that ends each value when a shell reads a Windows .env file.
  return Credentials{.api_key = PlainLine(key), .api_secret = PlainLine(secret)};
}

}  // namespace lockstep
