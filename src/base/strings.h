// Trims, splits and joins strings, and parses the integers in them.
#pragma once

#include <charconv>
#include <cstddef>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace lockstep {

[[nodiscard]] inline std::span<const std::byte> AsBytes(std::string_view text) {
  return std::as_bytes(std::span(text));
}

[[nodiscard]] constexpr std::string_view Trimmed(std::string_view text,
                                                 std::string_view blanks = " \t") {
  const std::size_t begin = text.find_first_not_of(blanks);
  return begin == std::string_view::npos
             ? std::string_view()
             : text.substr(begin, text.find_last_not_of(blanks) + 1 - begin);
}

// Returns every part between separators, even an empty one, so the result is never empty.
[[nodiscard]] inline std::vector<std::string_view> SplitAt(std::string_view text, char separator) {
  std::vector<std::string_view> parts;
  while (true) {
    const std::size_t end = text.find(separator);
    parts.push_back(text.substr(0, end));
    if (end == std::string_view::npos) {
      return parts;
    }
    text.remove_prefix(end + 1);
  }
}

[[nodiscard]] inline std::string JoinWithCommas(const std::vector<std::string>& texts) {
  std::string joined;
  for (const std::string& text : texts) {
    joined.append(joined.empty() ? "" : ",").append(text);
  }
  return joined;
}

// "/a" and "/a/b" are at or below "/a"; "/ab" is not.
[[nodiscard]] constexpr bool IsAtOrBelow(std::string_view path, std::string_view root) {
  return path.starts_with(root) && (path.size() == root.size() || path[root.size()] == '/');
}

// Returns false unless all of `text` is one integer that fits; `number` may change even then.
template <class Number>
[[nodiscard]] bool ParseExact(std::string_view text, Number& number, int base = 10) {
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number, base);
  return error == std::errc() && end == text.data() + text.size();
}

template <class Number>
[[nodiscard]] std::optional<Number> ParseExact(std::string_view text) {
  Number number = 0;
  return ParseExact(text, number) ? std::optional(number) : std::nullopt;
}

// Returns the integer at the start of `text`, or `fallback` if there is none that fits.
template <class Number>
[[nodiscard]] Number LeadingNumber(std::string_view text, Number fallback = 0) {
  std::from_chars(text.data(), text.data() + text.size(), fallback);
  return fallback;
}

}  // namespace lockstep
