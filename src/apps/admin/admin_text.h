// Formats admin API responses as human-readable text.
// Threads: pure functions.
#pragma once

#include <cstdint>
#include <string>

namespace lockstep {

enum class AdminView : std::uint8_t {
  kAction,   // one line
  kRules,    // for a command whose response contains a symbol's rules
  kAssets,   // a table
  kSymbols,  // a table
  kFeeTiers,
  kAccount,
  kAudit,
  kTransfers,
};

// `json` is the body of a 200 response. A body of unexpected shape is returned unchanged.
[[nodiscard]] std::string AdminText(AdminView view, const std::string& json);

// Returns one line with the error code and message.
[[nodiscard]] std::string AdminErrorText(int status, const std::string& json);

}  // namespace lockstep
