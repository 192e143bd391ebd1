// Reads the values of a hand-edited TOML table, and names the line of the first mistake.
//
// A missing or wrong value reads as its default, so a caller checks once, after all reads.
// Lifetime: `table` and `problem` outlive the reader.
#pragma once

#include <toml++/toml.h>

#include <cstdint>
#include <initializer_list>
#include <string>
#include <string_view>
#include <vector>

#include "base/status.h"

namespace lockstep::setup {

// "FILE:LINE: ".
[[nodiscard]] std::string WhereIs(const toml::node& node);

class TableReader {
 public:
  struct Item {
    std::string text;
    std::string where;
  };
  using Names = std::initializer_list<std::string_view>;

  // Any key that is not among `names` is a mistake.
  TableReader(const toml::table& table, Names names, Status& problem);

  // Ignores letter case. Returns null if the key is absent.
  [[nodiscard]] const toml::node* Find(std::string_view name) const;
  // The key's line, or else the table's.
  [[nodiscard]] std::string Where(std::string_view name = {}) const;
  void Require(Names names) const;
  // Both set `problem`, unless it already holds an error.
  void Fail(std::string_view name, const std::string& why) const;
  void Note(const Status& status) const;

  [[nodiscard]] std::string Text(std::string_view name) const;
  // A number, with or without quotes, as decimal text.
  [[nodiscard]] std::string Decimal(std::string_view name, const std::string& otherwise) const;
  [[nodiscard]] bool Flag(std::string_view name, bool otherwise) const;
  [[nodiscard]] std::int64_t Number(std::string_view name, std::int64_t min,
                                    std::int64_t max) const;
  // A list of texts; a single text counts as a list of one.
  [[nodiscard]] std::vector<Item> List(std::string_view name) const;
  // A list of tables; a single table counts as a list of one.
  [[nodiscard]] std::vector<TableReader> Tables(std::string_view name, Names names) const;

 private:
  [[nodiscard]] std::vector<const toml::node*> Elements(std::string_view name) const;

  const toml::table& table_;
  Status& problem_;
};

}  // namespace lockstep::setup
