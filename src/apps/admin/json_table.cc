#include "apps/admin/json_table.h"

#include <algorithm>
#include <array>
#include <string>
#include <string_view>
#include <vector>

#include "base/ascii.h"
#include "protocol/text/json_reader.h"

namespace lockstep {
namespace {

// These members are text, even if they look like amounts.
constexpr std::array<std::string_view, 7> kTextMembers = {
    "address", "addressTag", "clientOrderId", "externalId", "label", "name", "txId"};

bool IsNumberText(std::string_view text) {
  return text.find_first_not_of("-.0123456789") == std::string_view::npos &&
         std::ranges::count(text, '.') <= 1;
}

// "accountId" becomes "ACCOUNT_ID".
std::string ColumnTitle(std::string_view member) {
  std::string title;
  for (const char c : member) {
    title.append(IsUpper(c) ? "_" : "")
        .push_back(IsLower(c) ? static_cast<char>(c - 'a' + 'A') : c);
  }
  return title;
}

std::vector<JsonColumn> AllColumns(const rapidjson::Value::ConstArray& rows) {
  std::vector<JsonColumn> columns;
  for (const rapidjson::Value& row : rows) {
    if (!row.IsObject()) {
      continue;
    }
    for (const auto& [key, value] : row.GetObject()) {
      const std::string name(JsonStringView(key));
      if (std::ranges::find(columns, name, &JsonColumn::member) == columns.end()) {
        columns.push_back({.title = ColumnTitle(name),
                           .member = name,
                           .is_left_aligned = !IsNumberText(CellText(name, value))});
      }
    }
  }
  return columns;
}

std::string TableLine(const std::vector<JsonColumn>& columns, const auto& cell_of) {
  std::string line;
  for (const JsonColumn& column : columns) {
    const std::string cell = cell_of(column);
    const std::string padding(column.min_width - cell.size(), ' ');
    line.append(column.is_left_aligned ? cell + padding : padding + cell).push_back(' ');
  }
  line.erase(line.find_last_not_of(' ') + 1);
  return line + "\n";
}

}  // namespace

std::string CellText(std::string_view name, const rapidjson::Value& value) {
  if (!value.IsString()) {
    return SerializeJson(value);
  }
  std::string text(JsonStringView(value));
  if (text.contains('.') && IsNumberText(text) &&
      std::ranges::find(kTextMembers, name) == kTextMembers.end()) {
    text.erase(text.find_last_not_of('0') + 1);
    if (text.ends_with('.')) {
      text.pop_back();
    }
  }
  std::ranges::replace_if(text, [](unsigned char c) { return c < ' ' || c == '\x7f'; }, '?');
  return text;
}

std::string MemberText(const rapidjson::Value& object, const char* name) {
  const rapidjson::Value* const value = FindJsonMember(object, name);
  return value != nullptr ? CellText(name, *value) : "-";
}

std::string TableText(const rapidjson::Value::ConstArray& rows, std::vector<JsonColumn> columns) {
  if (columns.empty()) {
    columns = AllColumns(rows);
  }
  if (columns.empty()) {
    return "none\n";
  }
  for (JsonColumn& column : columns) {
    column.min_width = std::max(column.min_width, column.title.size());
    for (const rapidjson::Value& row : rows) {
      column.min_width = std::max(column.min_width, MemberText(row, column.member.c_str()).size());
    }
  }
  std::string text = TableLine(columns, [](const JsonColumn& column) { return column.title; });
  for (const rapidjson::Value& row : rows) {
    text += TableLine(
        columns, [&](const JsonColumn& column) { return MemberText(row, column.member.c_str()); });
  }
  return text;
}

}  // namespace lockstep
