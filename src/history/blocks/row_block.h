// A block: consecutive rows of one series (history/store/keys.h), packed into one RocksDB row. RocksDB's cost
// depends far more on the number of its rows than on their size.
//
// Shape: the block's key is the key of its last row, with the table's letter in upper case. Blocks
// never overlap, so the first block at or after a row's key is the only one that can hold the row.
// docs/reference/formats/history.md describes the value.
// Threads: one for each object.
#pragma once

#include <cstddef>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/status.h"

namespace lockstep {

// Where the row with this key belongs among the blocks. Also converts a key prefix.
[[nodiscard]] std::string BlockKeyOf(std::string_view row_key);
// Includes the tables after 'z', whose blocks have the characters after 'Z'.
[[nodiscard]] constexpr bool IsBlockKey(std::string_view key) {
  return key.front() >= 'A' && key.front() <= '^';
}

// The letter of the table to which a row or a block belongs.
[[nodiscard]] constexpr char TableLetterOf(std::string_view key) {
  return IsBlockKey(key) ? static_cast<char>(key.front() - 'A' + 'a') : key.front();
}

class BlockBuilder {
 public:
  // A lookup of one row unpacks its whole block.
  static constexpr std::size_t kMaxRows = 64;

  [[nodiscard]] static bool Fits(std::string_view key, std::string_view value);

  // Requires a row that Fits, a key above the previous one, and fewer than kMaxRows rows so far.
  void Add(std::string_view key, std::string_view value);
  // Returns the block's value, which is valid until the next Finish, and starts a new block.
  [[nodiscard]] std::string_view Finish();
  void Clear() {
    record_bytes_ = 0;
    rows_ = 0;
  }

  [[nodiscard]] std::size_t rows() const { return rows_; }

 private:
  std::vector<char> records_;  // the first record_bytes_ are in use
  std::size_t record_bytes_ = 0;
  std::size_t rows_ = 0;
  std::vector<std::byte> packed_;
};

// The unpacked rows of a block.
class RowBlock {
 public:
  struct Row {
    std::string_view key;
    std::string_view value;
  };

  RowBlock() = default;
  RowBlock(const RowBlock&) = delete;
  RowBlock& operator=(const RowBlock&) = delete;

  // Replaces the rows with those of a block's value. A block has at least one row.
  // Errors: kUnimplemented for a version that this build does not know, kCorruption. There are no
  // rows after an error.
  [[nodiscard]] Status Unpack(std::string_view value);
  void Clear() { rows_.clear(); }

  // Sorted by key. Valid until the next Unpack.
  [[nodiscard]] std::span<const Row> rows() const { return rows_; }
  // Whether `key` is between the first and the last row, inclusive.
  [[nodiscard]] bool Covers(std::string_view key) const {
    return !rows_.empty() && rows_.front().key <= key && key <= rows_.back().key;
  }
  // The index of the first row at or after `key`; the number of rows if there is none.
  [[nodiscard]] std::size_t LowerBound(std::string_view key) const;
  [[nodiscard]] std::optional<std::string_view> Find(std::string_view key) const {
    const std::size_t index = LowerBound(key);
    return index < rows_.size() && rows_[index].key == key ? std::optional(rows_[index].value)
                                                           : std::nullopt;
  }

 private:
  [[nodiscard]] bool ListRows(std::string_view records);

  std::vector<char> records_;
  std::vector<Row> rows_;
};

}  // namespace lockstep
