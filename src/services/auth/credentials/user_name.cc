#include "services/auth/credentials/user_name.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "base/ascii.h"
#include "base/os/text_encoding.h"
#include "base/strings.h"

namespace lockstep {
namespace {

bool IsPlainInName(char c) { return IsAlphanumeric(c) || std::string_view("._-+@").contains(c); }

// Control characters, and those that are invisible or change the direction of the text around them.
// Some scripts need the joiners U+200C and U+200D.
bool HasHiddenCharacter(std::string_view utf8) {
  for (; !utf8.empty(); utf8.remove_prefix(1)) {
    const auto is_in = [&](std::string_view first, std::string_view last) {
      return utf8.substr(0, first.size()) >= first && utf8.substr(0, last.size()) <= last;
    };
    if (utf8 < " " || is_in("\x7F", "\x7F") || is_in("\xC2\x80", "\xC2\xA0") ||
        is_in("\xE2\x80\x80", "\xE2\x80\x8B") || is_in("\xE2\x80\x8E", "\xE2\x80\x8F") ||
        is_in("\xE2\x80\xA8", "\xE2\x80\xAF") || is_in("\xE2\x81\x9F", "\xE2\x81\xAF") ||
        utf8.starts_with("\xEF\xBB\xBF")) {
      return true;
    }
  }
  return false;
}

// Words between single dots, of letters, digits, characters beyond ASCII and `signs`.
bool IsDotted(std::string_view text, std::string_view signs) {
  return std::ranges::all_of(SplitAt(text, '.'), [&](std::string_view word) {
    return !word.empty() && std::ranges::all_of(word, [&](char c) {
      return IsAlphanumeric(c) || static_cast<unsigned char>(c) > 0x7F || signs.contains(c);
    });
  });
}

bool IsQuoted(std::string_view text) {
  std::size_t at = 1;
  while (at < text.size() && text[at] != '"') {
    at += text[at] == '\\' ? 2U : 1U;
  }
  return text.starts_with('"') && at + 1 == text.size();
}

bool IsMailAddress(std::string_view text) {
  const std::size_t at = text.rfind('@');
  if (at == 0 || at > 64 || at + 1 == text.size() || text.size() > 254) {
    return false;
  }
  const std::string_view local = text.substr(0, at);
  const std::string_view domain = text.substr(at + 1);
  const bool is_literal = domain.size() > 2 && domain.starts_with('[') && domain.ends_with(']');
  return (IsDotted(local, "!#$%&'*+-/=?^_`{|}~") || IsQuoted(local)) &&
         (is_literal ? IsDotted(domain.substr(1, domain.size() - 2), ":")
                     : IsDotted(domain, "-")) &&
         FindInvalidUtf8(text) == std::string_view::npos && !HasHiddenCharacter(text);
}

}  // namespace

bool IsUserName(std::string_view name) {
  return (name.size() >= 3 && name.size() <= 64 && std::ranges::all_of(name, IsPlainInName)) ||
         IsMailAddress(name);
}

std::string PercentEncoded(std::string_view text) {
  std::string encoded;
  for (const char c : text) {
    encoded +=
        IsPlainInName(c) ? std::string(1, c) : fmt::format("%{:02X}", static_cast<std::uint8_t>(c));
  }
  return encoded;
}

std::optional<std::string> PercentDecoded(std::string_view text) {
  std::string decoded;
  for (std::size_t at = 0; at < text.size(); at += text[at] == '%' ? 3U : 1U) {
    auto byte = static_cast<std::uint8_t>(text[at]);
    if (byte == '%' && (at + 3 > text.size() || !ParseExact(text.substr(at + 1, 2), byte, 16))) {
      return std::nullopt;
    }
    decoded.push_back(static_cast<char>(byte));
  }
  return decoded;
}

}  // namespace lockstep
