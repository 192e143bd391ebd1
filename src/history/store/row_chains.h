// Hands out the rows of an unsorted batch by series, each row once.
//
// Cost: linear in the rows that were added since the last call, and in those that it returns. A
// prefix that covers several series visits all series.
// Threads: one.
#pragma once

#include <cstdint>
#include <vector>

#include "history/store/keys.h"
#include "history/store/row_batch.h"

namespace lockstep {

class RowChains {
 public:
  // The batch must outlive this object, and stay unsorted until Clear.
  explicit RowChains(const RowBatch& batch) : batch_(batch) {}

  // Returns the indexes of the rows that no earlier call has returned, in the series that may have
  // this key prefix. The rows of a series come oldest first.
  [[nodiscard]] std::vector<std::uint32_t> Take(const HistoryKey& prefix);
  void Clear();

 private:
  const RowBatch& batch_;
  // The rows of a series that have not been taken are a chain, newest first. A link is a row's
  // index + 1.
  std::vector<std::uint32_t> newest_;  // by series
  std::vector<std::uint32_t> older_;   // by row
};

}  // namespace lockstep
