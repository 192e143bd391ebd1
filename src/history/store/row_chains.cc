#include "history/store/row_chains.h"

#include <algorithm>
#include <cstddef>
#include <utility>

namespace lockstep {

std::vector<std::uint32_t> RowChains::Take(const HistoryKey& prefix) {
  newest_.resize(batch_.series_count());
  for (std::size_t row = older_.size(); row < batch_.size(); ++row) {
    older_.push_back(
        std::exchange(newest_[batch_.SeriesOfRow(row)], static_cast<std::uint32_t>(row + 1)));
  }
  std::vector<std::uint32_t> rows;
  for (const std::uint32_t series : batch_.SeriesWith(prefix)) {
    for (auto link = std::exchange(newest_[series], 0); link != 0; link = older_[link - 1]) {
      rows.push_back(link - 1);
    }
  }
  std::ranges::reverse(rows);
  return rows;
}

void RowChains::Clear() {
  newest_.clear();
  older_.clear();
}

}  // namespace lockstep
