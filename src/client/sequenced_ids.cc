#include "client/sequenced_ids.h"

#include <algorithm>

namespace lockstep {

std::optional<RequestId> SequencedIds::Next() {
  auto series = std::ranges::find_if(series_, [](const Series& candidate) {
    return candidate.window.Allows(candidate.window.highest() + 1);
  });
  if (series == series_.end()) {
    if (series_.size() == kMaxSeries) {
      return {};
    }
    series = series_.insert(series_.end(), {.high = next_high_++, .window = {}});
  }
  const std::uint64_t number = series->window.highest() + 1;
  series->window.Open(number);
  return RequestId{series->high, number};
}

void SequencedIds::Close(const RequestId& id) {
  if (const auto series = Find(id); series != series_.end()) {
    series->window.Close(id.low);
  }
}

void SequencedIds::GiveUp(const RequestId& id) {
  if (const auto series = Find(id); series != series_.end()) {
    series_.erase(series);
  }
}

std::vector<SequencedIds::Series>::iterator SequencedIds::Find(const RequestId& id) {
  return std::ranges::find(series_, id.high, &Series::high);
}

}  // namespace lockstep
