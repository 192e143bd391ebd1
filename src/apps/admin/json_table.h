// Formats JSON values, and arrays of objects as tables.
// Threads: pure functions.
#pragma once

#include <rapidjson/document.h>

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace lockstep {

// Formats a member's value. Amounts lose their trailing zeros, and control characters become '?',
// because a customer's text must not control the operator's terminal.
[[nodiscard]] std::string CellText(std::string_view name, const rapidjson::Value& value);
// Returns "-" if the member is missing.
[[nodiscard]] std::string MemberText(const rapidjson::Value& object, const char* name);

struct JsonColumn {
  std::string title;
  std::string member;
  std::size_t min_width = 0;
  bool is_left_aligned = false;
};

// Returns a line of titles and a line for each row. Without `columns`, each member gets a column.
[[nodiscard]] std::string TableText(const rapidjson::Value::ConstArray& rows,
                                    std::vector<JsonColumn> columns = {});

}  // namespace lockstep
