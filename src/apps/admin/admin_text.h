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
  kActions,  // a Coordinator's queue
  kTables,   // any response, with a table for each array
  kWithdrawals,
  kPreview,  // of a new asset or symbol
};

// `json` is the body of a 200 response. A body of unexpected shape is returned unchanged.
[[nodiscard]] std::string AdminText(AdminView view, const std::string& json);

// Formats a response as kTables or as one line of JSON, with its cluster's name unless that is empty.
[[nodiscard]] std::string ClusterText(const std::string& cluster, const std::string& json,
                                      bool as_json);
// Describes what an action has left undone despite its 200 response; empty: nothing.
[[nodiscard]] std::string UnfinishedText(const std::string& json);

}  // namespace lockstep
