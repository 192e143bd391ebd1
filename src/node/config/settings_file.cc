#include "node/config/settings_file.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <vector>

#include "base/ascii.h"
#include "base/os/plain_text.h"
#include "base/os/text_encoding.h"

namespace lockstep {
namespace {

constexpr std::string_view kNoBreakSpace = "\xC2\xA0";
constexpr std::array<std::string_view, 8> kQuotes = {"“", "”", "„", "‟", "‘", "’", "‚", "‛"};

char Plain(char c) { return c == '-' ? '_' : LowerCase(c); }

// The byte length of the typographic quote at the start of `text`, or 0 if there is none.
std::size_t QuoteBytes(std::string_view text) {
  const auto* const found = std::ranges::find_if(
      kQuotes, [text](std::string_view quote) { return text.starts_with(quote); });
  return found == kQuotes.end() ? 0 : found->size();
}

// The offset after the string literal that starts at `at`, or the end of the text if the literal is
// unterminated.
std::size_t EndOfString(std::string_view text, std::size_t at) {
  const char quote = text[at];
  const std::string three(3, quote);
  const bool is_long = text.substr(at).starts_with(three);
  const std::string_view mark = is_long ? std::string_view(three) : text.substr(at, 1);
  for (at += mark.size(); at < text.size(); ++at) {
    if (text[at] == '\\' && quote == '"') {
      ++at;
    } else if (text.substr(at).starts_with(mark)) {
      return at + mark.size();
    } else if (text[at] == '\n' && !is_long) {
      return at;
    }
  }
  return text.size();
}

// The edit distance between two names; swapping adjacent letters counts as one edit.
std::size_t Distance(std::string_view from, std::string_view to) {
  std::vector<std::vector<std::size_t>> steps(from.size() + 1,
                                              std::vector<std::size_t>(to.size() + 1));
  for (std::size_t i = 0; i <= from.size(); ++i) {
    for (std::size_t j = 0; j <= to.size(); ++j) {
      if (i == 0 || j == 0) {
        steps[i][j] = i + j;
        continue;
      }
      const bool is_same = Plain(from[i - 1]) == Plain(to[j - 1]);
      steps[i][j] = std::min(
          {steps[i - 1][j] + 1, steps[i][j - 1] + 1, steps[i - 1][j - 1] + (is_same ? 0U : 1U)});
      if (i > 1 && j > 1 && Plain(from[i - 1]) == Plain(to[j - 2]) &&
          Plain(from[i - 2]) == Plain(to[j - 1])) {
        steps[i][j] = std::min(steps[i][j], steps[i - 2][j - 2] + 1);
      }
    }
  }
  return steps[from.size()][to.size()];
}

}  // namespace

std::string WithPlainQuotes(std::string_view toml) {
  std::string text;
  text.reserve(toml.size());
  for (std::size_t at = 0; at < toml.size();) {
    std::size_t end = at + 1;
    if (toml[at] == '#') {
      end = std::min(toml.find('\n', at), toml.size());
    } else if (toml[at] == '"' || toml[at] == '\'') {
      end = EndOfString(toml, at);
    } else if (toml.substr(at).starts_with(kNoBreakSpace)) {
      text.push_back(' ');
      at += kNoBreakSpace.size();
      continue;
    } else if (const std::size_t quote = QuoteBytes(toml.substr(at)); quote != 0) {
      std::size_t close = at + quote;
      while (close < toml.size() && toml[close] != '\n' && toml[close] != '"' &&
             QuoteBytes(toml.substr(close)) == 0) {
        ++close;
      }
      text.push_back('"');
      if (close < toml.size() && toml[close] != '\n') {
        text.append(toml.substr(at + quote, close - at - quote)).push_back('"');
        at = close + std::max<std::size_t>(QuoteBytes(toml.substr(close)), 1);
      } else {
        at += quote;
      }
      continue;
    }
    text.append(toml.substr(at, end - at));
    at = end;
  }
  return text;
}

Result<toml::table> ReadSettings(const std::string& path) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto text, ReadTextFile(path));
  const auto error = [&path](std::size_t line, const std::string& what) {
    return Error(StatusCode::kInvalidArgument, path + ":" + std::to_string(line) + ": " + what);
  };
  if (const std::size_t bad = FindInvalidUtf8(text); bad != std::string::npos) {
    const auto line = std::ranges::count(std::string_view(text).substr(0, bad), '\n') + 1;
    return error(static_cast<std::size_t>(line),
                 "the file contains a character in an old encoding: save the file as UTF-8");
  }
  try {
    return toml::parse(WithPlainQuotes(text), path);
  } catch (const toml::parse_error& wrong) {
    return error(wrong.source().begin.line, std::string(wrong.description()));
  }
}

bool IsSameSetting(std::string_view written, std::string_view name) {
  return std::ranges::equal(written, name, {}, Plain, Plain);
}

std::string NearestSetting(std::string_view written, std::span<const std::string_view> names) {
  constexpr std::size_t kMaxNameBytes = 64;
  if (names.empty() || written.size() > kMaxNameBytes) {
    return {};
  }
  const auto nearest = std::ranges::min_element(
      names, {}, [written](std::string_view name) { return Distance(written, name); });
  // At most one mistake in three letters.
  return Distance(written, *nearest) * 3 <= std::max(written.size(), nearest->size())
             ? "; did you mean '" + std::string(*nearest) + "'?"
             : "";
}

}  // namespace lockstep
