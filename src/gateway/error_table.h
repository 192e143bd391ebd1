// Error tables: one row per kind, in enum order, with HTTP status, code and text.
//
// Threads: pure.
#pragma once

#include <cstddef>
#include <initializer_list>
#include <string>
#include <string_view>

namespace lockstep {

template <class Kind>
struct ErrorRow {
  Kind kind;
  unsigned status;
  int code;
  std::string_view text;  // each "{}" is a placeholder for an argument
};

template <class Rows>
consteval bool IsIndexedByKind(const Rows& rows) {
  for (std::size_t i = 0; i < rows.size(); ++i) {
    if (static_cast<std::size_t>(rows[i].kind) != i) {
      return false;
    }
  }
  return true;
}

[[nodiscard]] inline std::string FormatErrorText(
    std::string_view text, std::initializer_list<std::string_view> arguments) {
  std::string message;
  for (const std::string_view argument : arguments) {
    const std::size_t placeholder = text.find("{}");
    if (placeholder == std::string_view::npos) {
      break;
    }
    message.append(text.substr(0, placeholder)).append(argument);
    text.remove_prefix(placeholder + 2);
  }
  return message.append(text);
}

}  // namespace lockstep
