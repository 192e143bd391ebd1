// What `lockstep inspect` prints: tables on standard output, notes on standard error.
#pragma once

#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <cstdio>
#include <string>
#include <string_view>
#include <vector>

#include "apps/common/command_error.h"

namespace lockstep {

inline void PrintInspectNote(std::string_view note) { PrintError("inspect", note); }

// The first row is the header.
using InspectTable = std::vector<std::vector<std::string>>;

// Prints an empty line and the table, or nothing if the table has only a header.
inline void PrintInspectTable(const InspectTable& table) {
  if (table.size() < 2) {
    return;
  }
  std::vector<std::size_t> widths(table.front().size());
  for (const auto& row : table) {
    for (std::size_t i = 0; i < row.size(); ++i) {
      widths[i] = std::max(widths[i], row[i].size());
    }
  }
  for (const auto& row : table) {
    fmt::print("\n{:<{}}", row[0], widths[0]);
    for (std::size_t i = 1; i < row.size(); ++i) {
      fmt::print("  {:>{}}", row[i], widths[i]);
    }
  }
  fmt::print("\n");
}

}  // namespace lockstep
