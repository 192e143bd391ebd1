// One of the places in which rows are kept. HistoryCursor merges them.
//
// Threads: one.
#pragma once

#include <string_view>

#include "base/status.h"

namespace lockstep {

// Reads the rows with a key prefix, in key order.
class RowSource {
 public:
  virtual ~RowSource() = default;

  // Moves to the first row at or after `key`, or to the last row before it. Requires a key that has
  // the prefix, or is the first key after the prefix. Returns false if there is no such row.
  virtual bool Seek(std::string_view key) = 0;
  virtual bool SeekBefore(std::string_view key) = 0;
  // These require a current row.
  virtual bool Next() = 0;
  virtual bool Prev() = 0;
  [[nodiscard]] virtual std::string_view key() const = 0;
  [[nodiscard]] virtual std::string_view value() const = 0;

  // Why a move has failed; Ok at the end of the rows.
  [[nodiscard]] virtual Status status() const = 0;
};

}  // namespace lockstep
