// Converts answers of the admin API to text for people.
// Threads: pure functions.
#pragma once

#include <cstdint>
#include <string>

namespace lockstep {

enum class AdminView : std::uint8_t {
  kAction,   // one line
  kRules,    // for a command whose answer contains a symbol's rules
  kAssets,   // a table
  kSymbols,  // a table
  kFeeTiers,
  kAccount,
  kAudit,
  kTransfers,
};

// `json`: an answer with status 200. Unexpected answers are printed unchanged.
[[nodiscard]] std::string AdminText(AdminView view, const std::string& json);

// One line with the error and its reason.
[[nodiscard]] std::string AdminErrorText(int status, const std::string& json);

}  // namespace lockstep
