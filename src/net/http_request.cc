#include "net/http_request.h"

#include <algorithm>
#include <cstddef>

#include "base/ascii.h"
#include "base/strings.h"

namespace lockstep {
namespace {

// Whether `matches` holds for any byte. Blocks of a fixed size let the compiler test many at once.
bool AnyByteMatches(std::string_view text, auto matches) {
  constexpr std::size_t kBlock = 16;
  if (text.size() < kBlock) {
    return std::ranges::any_of(text,
                               [&](char c) { return matches(static_cast<unsigned char>(c)); });
  }
  for (std::size_t at = 0; at < text.size(); at += kBlock) {
    const char* const block = text.data() + std::min(at, text.size() - kBlock);
    unsigned char found = 0;
    for (std::size_t i = 0; i < kBlock; ++i) {
      found |= static_cast<unsigned char>(matches(static_cast<unsigned char>(block[i])));
    }
    if (found != 0) {
      return true;
    }
  }
  return false;
}

bool HasBlankOrControl(std::string_view text) {
  return AnyByteMatches(text, [](unsigned char c) { return c <= ' ' || c == 0x7f; });
}

bool IsWellFormed(std::string_view target, const HttpHeaders& headers) {
  return target.starts_with('/') && !HasBlankOrControl(target) &&
         std::ranges::none_of(headers, [](const auto& header) {
           return header.first.empty() || HasBlankOrControl(header.first) ||
                  header.first.contains(':') || HasControlCharacter(header.second);
         });
}

}  // namespace

std::string_view NameOf(HttpMethod method) {
  switch (method) {
    case HttpMethod::kHead:
      return "HEAD";
    case HttpMethod::kPost:
      return "POST";
    case HttpMethod::kPut:
      return "PUT";
    case HttpMethod::kDelete:
      return "DELETE";
    case HttpMethod::kOptions:
      return "OPTIONS";
    case HttpMethod::kGet:
    case HttpMethod::kOther:
      break;
  }
  return "GET";
}

bool ListsToken(std::string_view list, std::string_view token) {
  while (!list.empty()) {
    const std::size_t comma = std::min(list.find(','), list.size());
    if (EqualsIgnoringCase(Trimmed(list.substr(0, comma)), token)) {
      return true;
    }
    list.remove_prefix(std::min(comma + 1, list.size()));
  }
  return false;
}

bool HasControlCharacter(std::string_view text) {
  return AnyByteMatches(text, [](unsigned char c) { return (c < ' ' && c != '\t') || c == 0x7f; });
}

Result<std::string> HttpRequestText(HttpMethod method, std::string_view authority,
                                    std::string_view target, const HttpHeaders& headers,
                                    std::string_view body) {
  if (!IsWellFormed(target, headers)) {
    return Error(StatusCode::kInvalidArgument,
                 "the request's path or a header contains characters that HTTP does not allow");
  }
  std::string text;
  text.reserve(512 + target.size() + body.size());
  text.append(NameOf(method)).append(" ").append(target);
  text.append(" HTTP/1.1\r\nHost: ").append(authority).append("\r\n");
  for (const auto& [name, value] : headers) {
    text.append(name).append(": ").append(value).append("\r\n");
  }
  if (!body.empty() || method == HttpMethod::kPost || method == HttpMethod::kPut) {
    text.append("Content-Length: ").append(std::to_string(body.size())).append("\r\n");
  }
  return text.append("\r\n").append(body);
}

}  // namespace lockstep
