// Writes CSV (RFC 4180, with LF line ends) that is safe to open in a spreadsheet.
//
// Threads: one.
#pragma once

#include <algorithm>
#include <array>
#include <charconv>
#include <concepts>
#include <cstdint>
#include <string>
#include <string_view>

#include "protocol/decimal.h"

namespace lockstep {

class CsvWriter {
 public:
  explicit CsvWriter(std::string& out) : out_(out) {}

  // A constant or a number, which needs no escapes.
  CsvWriter& Plain(std::string_view cell) {
    out_.append(cell).push_back(',');
    return *this;
  }
  CsvWriter& Number(std::integral auto number) {
    std::array<char, 24> text{};
    return Plain({text.data(), std::to_chars(text.begin(), text.end(), number).ptr});
  }
  // Leaves the cell empty for 0.
  CsvWriter& Id(std::uint64_t id) { return id == 0 ? Plain("") : Number(id); }
  CsvWriter& Decimal(std::int64_t units, int scale) {
    AppendDecimal(out_, units, scale);
    return Plain("");
  }
  // A user's text. The leading apostrophe keeps a spreadsheet from reading a formula, number or date.
  CsvWriter& Text(std::string_view text) {
    if (text.empty()) {
      return Plain("");
    }
    out_.append("\"'");
    for (const char c : text) {
      out_.append(c == '"' ? 2 : 1, c);
    }
    return Plain("\"");
  }
  // An operator-chosen name. Written unchanged unless it may be a formula or needs quotes.
  CsvWriter& Name(std::string_view name) {
    const bool is_plain = !name.starts_with('-') && std::ranges::none_of(name, [](char c) {
      return c <= ',' || c == ';' || c == '=' || c == '@';
    });
    return is_plain ? Plain(name) : Text(name);
  }
  // Requires a cell in the line.
  void EndLine() { out_.back() = '\n'; }

 private:
  std::string& out_;
};

}  // namespace lockstep
