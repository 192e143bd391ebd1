#include "history/store/row_batch.h"

#include <algorithm>
#include <iterator>
#include <string>

#include "base/assert.h"
#include "base/os/prefetch.h"

namespace lockstep {
namespace {

// Fewer rows gain little from a block, and a lookup finds a single row faster.
constexpr std::size_t kMinPackedRows = 4;
constexpr std::size_t kPackedRowsAhead = 16;
constexpr std::size_t kBufferStepBytes = 65'536;

// Keeps the first `bytes` bytes of a big-endian word, 0 to 8.
std::uint64_t LeadingBytes(std::uint64_t word, std::size_t bytes) {
  return bytes == 0 ? 0 : word & UINT64_MAX << (64 - 8 * bytes);
}

// Keeps the first `bytes` bytes of two big-endian words, 0 to 16.
FlatIndex::Key LeadingBytes(const FlatIndex::Key& words, std::size_t bytes) {
  const std::size_t first = std::min<std::size_t>(bytes, 8);
  return {LeadingBytes(words.first, first), LeadingBytes(words.second, bytes - first)};
}

}  // namespace

void RowBatch::Store(std::string_view key, std::string_view value, Slot& slot) {
  const std::size_t at = used_bytes_;
  used_bytes_ += key.size() + value.size();
  if (used_bytes_ > bytes_.size()) {
    LOCKSTEP_ASSERT(used_bytes_ + kBufferStepBytes <= UINT32_MAX);
    bytes_.resize(used_bytes_ + kBufferStepBytes);
  }
  char* const row = bytes_.data() + at;
  PrefetchAhead(row, std::min(used_bytes_ - at, 4 * kCacheLineBytes));
  key.copy(row, key.size());
  value.copy(row + key.size(), value.size());
  slot.at = static_cast<std::uint32_t>(at);
  slot.value_bytes = static_cast<std::uint32_t>(value.size());
  slot.key_bytes = static_cast<std::uint8_t>(key.size());
}

void RowBatch::Add(const HistoryKey& key, std::string_view value, Kind kind) {
  LOCKSTEP_ASSERT(kind != Kind::kAppend || HasBlocks(key.table()));
  Slot& slot = slots_.emplace_back();
  PrefetchAhead(&slot, sizeof(slot));
  slot.kind = kind;
  Store(key.view(), value, slot);
  const std::size_t length = SeriesBytes(key.table());
  const KeyPart prefix = LeadingBytes({key.WordAt(0), key.WordAt(8)}, length);
  slot.after_series = {key.WordAt(length), key.WordAt(length + 8)};
  slot.is_long = slot.key_bytes > length + sizeof(KeyPart);
  const auto next = static_cast<std::uint32_t>(series_.size());
  slot.series = series_numbers_.FindOrAdd(prefix, next);
  if (slot.series == next) {
    series_.emplace_back(prefix, next);
  }
}

std::vector<std::uint32_t> RowBatch::SeriesWith(const HistoryKey& prefix) const {
  const std::size_t length = std::min(prefix.view().size(), SeriesBytes(prefix.table()));
  const KeyPart wanted = LeadingBytes({prefix.WordAt(0), prefix.WordAt(8)}, length);
  std::vector<std::uint32_t> found;
  if (length < SeriesBytes(prefix.table())) {
    for (const auto& [its_prefix, number] : series_) {
      if (LeadingBytes(its_prefix, length) == wanted) {
        found.push_back(number);
      }
    }
  } else if (const auto number = series_numbers_.Find(wanted)) {
    found.push_back(*number);
  }
  return found;
}

// A counting sort.
std::vector<std::uint32_t> RowBatch::GroupBySeries() {
  std::ranges::sort(series_);
  std::vector<std::uint32_t> next(
      series_.size());  // by number: the count, then the next free place
  for (const Slot& slot : slots_) {
    ++next[slot.series];
  }
  std::vector<std::uint32_t> ends;
  ends.reserve(series_.size());
  std::uint32_t end = 0;
  for (const auto& [prefix, number] : series_) {
    end += std::exchange(next[number], end);
    ends.push_back(end);
  }
  spare_.resize(slots_.size());
  for (const Slot& slot : slots_) {
    Slot& place = spare_[next[slot.series]++];
    PrefetchAhead(&place, sizeof(place), 4 * kCacheLineBytes);
    place = slot;
  }
  return ends;
}

// Rows with the same key keep the order in which they were added.
void RowBatch::SortSeries(std::span<Slot> series, std::span<Slot> scratch) const {
  const auto is_before = [this](const Slot& a, const Slot& b) { return std::is_lt(Compare(a, b)); };
  // A merge sort: a series is often a few interleaved runs, which are the worst case of quicksort.
  if (std::ranges::is_sorted(series, is_before)) {
    return;
  }
  const std::span<Slot> front = series.first(series.size() / 2);
  const std::span<Slot> back = series.subspan(front.size());
  SortSeries(front, scratch);
  SortSeries(back, scratch);
  std::ranges::merge(front, back, scratch.begin(), is_before);
  std::ranges::copy(scratch.first(series.size()), series.begin());
}

void RowBatch::Sort() {
  std::size_t kept = 0;
  std::size_t begin = 0;
  for (const std::size_t end : GroupBySeries()) {
    SortSeries(std::span(spare_).subspan(begin, end - begin), std::span(slots_).subspan(begin));
    for (; begin < end; ++begin) {
      const Slot& slot = spare_[begin];
      if (begin + 1 == end || std::is_neq(Compare(slot, spare_[begin + 1]))) {
        slots_[kept++] = slot;
      }
    }
  }
  slots_.resize(kept);
}

void RowBatch::PackSeries(std::size_t begin, std::size_t end) {
  const std::span<Slot> series = std::span(slots_).subspan(begin, end - begin);
  const auto is_packable = [this](const Slot& slot) {
    return slot.kind == Kind::kAppend && BlockBuilder::Fits(KeyOf(slot), ValueOf(slot));
  };
  auto left = static_cast<std::size_t>(std::ranges::count_if(series, is_packable));
  const bool has_enough = left >= kMinPackedRows;
  for (std::size_t i = begin; i < end; ++i) {
    Slot& slot = slots_[i];
    if (!has_enough || !is_packable(slot)) {
      slot.kind = slot.kind == Kind::kAppend ? Kind::kPut : slot.kind;
      continue;
    }
    Prefetch(i + kPackedRowsAhead);
    block_.Add(KeyOf(slot), ValueOf(slot));
    if (--left == 0 || block_.rows() == BlockBuilder::kMaxRows) {
      const std::string key = BlockKeyOf(KeyOf(slot));
      Store(key, block_.Finish(), spare_.emplace_back());
    }
  }
}

// Upper case sorts before lower case, so all blocks come first.
void RowBatch::Pack() {
  spare_.clear();
  std::size_t begin = 0;
  for (std::size_t end = 1; end <= slots_.size(); ++end) {
    if (end == slots_.size() || slots_[end].series != slots_[begin].series) {
      PackSeries(std::exchange(begin, end), end);
    }
  }
  std::ranges::copy_if(slots_, std::back_inserter(spare_),
                       [](const Slot& slot) { return slot.kind != Kind::kAppend; });
  slots_.assign(spare_.begin(), spare_.end());
}

RowBatch::Row RowBatch::operator[](std::size_t index) const {
  const Slot& slot = slots_[index];
  return {.key = KeyOf(slot), .value = ValueOf(slot), .is_deletion = slot.kind == Kind::kDelete};
}

void RowBatch::Clear() {
  used_bytes_ = 0;
  slots_.clear();
  series_numbers_.Clear();
  series_.clear();
}

}  // namespace lockstep
