// An import's files as tables, and the errors that are found in them.
// Threads: one.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "apps/import/import_job.h"
#include "base/tables/exact_decimals.h"
#include "base/tables/named_table.h"

namespace lockstep {

class ImportFile {
 public:
  using Row = NamedTable::Row;

  // An empty `path`, or a file that cannot be read, gives no rows. `numbers` names the columns with
  // decimals. `columns` must outlive this object.
  ImportFile(std::string path, std::span<const NamedColumn> columns,
             std::span<const std::string_view> numbers, std::optional<char> decimal_sign);

  [[nodiscard]] const std::string& path() const { return path_; }
  [[nodiscard]] bool is_unreadable() const { return is_unreadable_; }
  [[nodiscard]] const NamedTable& table() const { return table_; }
  [[nodiscard]] std::span<const NamedColumn> columns() const { return columns_; }
  [[nodiscard]] bool IsNumber(std::string_view column) const;
  // The column's heading in the file; empty: it is absent.
  [[nodiscard]] std::string_view Heading(std::string_view column) const;
  [[nodiscard]] const std::string& Field(const Row& row, std::string_view column) const;

  // These add an error and return nullopt if the field is empty or invalid.
  [[nodiscard]] std::optional<std::string> Text(const Row& row, std::string_view column);
  // See ExactDecimals::Read.
  [[nodiscard]] std::optional<std::string> Decimal(const Row& row, std::string_view column,
                                                   int scale);

  // Line 0 stands for the whole file.
  void AddError(std::uint64_t line, const std::string& problem);
  // Quotes the field before `problem`.
  void AddError(const Row& row, std::string_view column, const std::string& problem);
  // "path:line: problem", sorted by line. Errors of the whole file come last: a row may cause them.
  [[nodiscard]] std::vector<std::string> Errors() const;

 private:
  [[nodiscard]] std::size_t IndexOf(std::string_view column) const;

  std::string path_;
  std::span<const NamedColumn> columns_;
  std::span<const std::string_view> numbers_;
  NamedTable table_;
  ExactDecimals decimals_;
  bool is_unreadable_ = false;
  std::vector<NamedTable::BadRow> errors_;  // with their whole text
};

// The columns of assets and markets have the names of the admin API's parameters.
struct ImportFiles {
  explicit ImportFiles(const ImportOptions& options);

  [[nodiscard]] std::vector<const ImportFile*> All() const {
    return {&assets, &markets, &users, &balances, &addresses, &totals};
  }

  ImportFile assets;
  ImportFile markets;
  ImportFile users;
  ImportFile balances;
  ImportFile addresses;
  ImportFile totals;
};

[[nodiscard]] std::string UpperCaseName(std::string_view text);

}  // namespace lockstep
