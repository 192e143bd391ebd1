#include "gateway/ledger/address_patterns.h"

#include <algorithm>
#include <charconv>
#include <cstddef>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

// With sanitizers, GCC warns about the moves of libstdc++'s own regex states.
#pragma GCC diagnostic push
#ifndef __clang__
#pragma GCC diagnostic ignored "-Wmaybe-uninitialized"
#endif
#include <regex>
#pragma GCC diagnostic pop

namespace lockstep {
namespace {

constexpr std::size_t kMaxPatternStates = 2'000;

// The length of the escape, the bracket expression or the character at the start.
std::size_t AtomLength(std::string_view rest) {
  std::size_t at = 0;
  while (rest.front() == '[' && at < rest.size() && rest[at] != ']') {
    at += rest[at] == '\\' ? 2U : 1U;
  }
  return std::min(rest.front() == '\\' ? 2 : at + 1, rest.size());
}

// The larger number in "{2}", "{2,}" or "{2,5}".
std::size_t RepeatsOf(std::string_view braces) {
  std::size_t most = 1;
  for (const std::size_t at : {std::size_t{0}, braces.find(',')}) {
    std::size_t count = 0;
    if (at != std::string_view::npos &&
        std::from_chars(braces.data() + at + 1, braces.data() + braces.size(), count).ec ==
            std::errc::result_out_of_range) {
      return kMaxPatternStates;
    }
    most = std::max(most, count);
  }
  return std::min(most, kMaxPatternStates);
}

// Whether the automaton stays small once every counted repeat is written out.
bool HasFewStates(std::string_view rest) {
  struct Group {
    std::size_t states = 0;
    bool looks_ahead = false;
  };
  std::vector<Group> open(1);
  for (std::size_t last = 0; !rest.empty();) {
    const std::size_t length =
        rest.front() == '{' ? std::min(rest.find('}'), rest.size() - 1) + 1 : AtomLength(rest);
    if (rest.front() == '(') {
      open.push_back({.looks_ahead = rest.starts_with("(?=") || rest.starts_with("(?!")});
    } else if (rest.front() == ')' && open.size() > 1) {
      // A lookahead reads the text again from each position.
      last = (open.back().states + 1) * (open.back().looks_ahead ? kMaxPaymentAddressBytes / 2 : 1);
      open.pop_back();
      open.back().states += last;
    } else if (rest.front() == '{') {
      open.back().states -= std::min(last, open.back().states);
      last *= RepeatsOf(rest.substr(0, length));
      open.back().states += last;
    } else {
      last = std::string_view("*+?").contains(rest.front()) ? last + 1 : 1;
      ++open.back().states;
    }
    if (open.back().states >= kMaxPatternStates) {
      return false;
    }
    rest.remove_prefix(length);
  }
  return true;
}

// Returns null for an unusable pattern. The result is valid until the thread's next call.
const std::regex* CompiledPattern(std::string_view pattern) {
  constexpr std::size_t kMaxCachedPatterns = 256;
  thread_local std::map<std::string, std::optional<std::regex>, std::less<>> cache;
  auto found = cache.find(pattern);
  if (found == cache.end()) {
    if (cache.size() == kMaxCachedPatterns) {
      cache.clear();
    }
    found = cache.emplace(pattern, std::nullopt).first;
    try {
      // __polynomial selects libstdc++'s matcher that never backtracks.
      if (HasFewStates(pattern)) {
        found->second.emplace(found->first, std::regex::ECMAScript | std::regex::nosubs |
                                                std::regex_constants::__polynomial);
      }
    } catch (const std::regex_error&) {
      return nullptr;
    }
  }
  const std::optional<std::regex>& compiled = found->second;
  return compiled ? &*compiled : nullptr;
}

}  // namespace

std::string_view ProblemOfPattern(std::string_view pattern, std::size_t max_bytes) {
  if (pattern.size() > max_bytes) {
    return "is too long";
  }
  if (!std::ranges::all_of(pattern, [](char c) { return c > ' ' && c <= '~'; })) {
    return "must be visible ASCII, without spaces";
  }
  if (!HasFewStates(pattern)) {
    return "repeats too much, so a match could be slow";
  }
  return CompiledPattern(pattern) == nullptr ? "is no regular expression, or has a back reference"
                                             : "";
}

bool MatchesPattern(std::string_view pattern, std::string_view text) {
  if (pattern.empty()) {
    return true;
  }
  const std::regex* const compiled = CompiledPattern(pattern);
  return compiled != nullptr && std::regex_match(text.begin(), text.end(), *compiled);
}

void CheckPatterns(ParameterReader& reader, const NetworkRules::OfAddresses& rules,
                   const PaymentAddress& address) {
  const std::string pattern(rules.address_pattern.view());
  const std::string memo_pattern(rules.memo_pattern.view());
  if (!MatchesPattern(pattern, address.address.view()) &&
      !MatchesPattern(pattern, CanonicalAddress(address).address.view())) {
    reader.Fail(
        {.code = -4007, .message = "Address validation is not passed: it must match " + pattern});
  } else if (!address.tag.view().empty() && !MatchesPattern(memo_pattern, address.tag.view())) {
    reader.Fail({.code = -4008,
                 .message = "Address tag validation is not passed: it must match " + memo_pattern});
  }
}

void CheckWithdrawalAddress(ParameterReader& reader, const NetworkRules::OfAddresses& rules,
                            const PaymentAddress& address) {
  CheckPatterns(reader, rules, address);
  if (rules.memo_required != 0 && address.tag.view().empty()) {
    reader.Fail(MissingMemoError());
  }
}

ApiError MissingMemoError() {
  return {.code = -4008, .message = "This network needs a memo: send it as addressTag."};
}

}  // namespace lockstep
