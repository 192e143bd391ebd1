#include "history/completeness.h"

#include <string>

#include "history/records/history_records.h"
#include "history/store/history_cursor.h"
#include "history/store/keys.h"

namespace lockstep {
namespace {

HistoryKey GapPrefix() { return HistoryKey::OfMeta("gap"); }
HistoryKey MarkerPrefix() { return HistoryKey::OfMeta("marker"); }
HistoryKey MarkerCountKey() { return HistoryKey::OfMeta("count of markers"); }

}  // namespace

Status ReadLastGapEnd(const HistoryStore& store, std::uint64_t& up_to) {
  HistoryCursor gaps(store, GapPrefix());
  return gaps.SeekToLast() ? DecodeNumber(gaps.value(), up_to) : gaps.status();
}

Status Completeness::Load(const HistoryStore& store) {
  std::string value;
  const auto found = store.Get(MarkerCountKey(), value);
  LOCKSTEP_RETURN_IF_ERROR(!found   ? found.error()
                           : *found ? DecodeNumber(value, markers_)
                                    : Status::Ok());
  std::uint64_t present = 0;
  HistoryCursor markers(store, MarkerPrefix());
  for (bool has = markers.SeekToFirst(); has; has = markers.Next()) {
    ++present;
  }
  LOCKSTEP_RETURN_IF_ERROR(markers.status());
  if (present != markers_) {
    return {StatusCode::kCorruption, "a database file is missing"};
  }
  HistoryCursor gaps(store, GapPrefix());
  if (!gaps.SeekToFirst()) {
    return gaps.status();
  }
  std::uint64_t up_to = 0;
  const std::uint64_t after = KeyNumber64(gaps.key(), GapPrefix().view().size());
  Status read = DecodeNumber(gaps.value(), up_to);
  const std::scoped_lock lock(mutex_);
  first_gap_ = {.after = static_cast<std::int64_t>(after),
                .up_to = static_cast<std::int64_t>(up_to)};
  return read;
}

void Completeness::AddGap(const HistoryGap& gap, RowBatch& rows) {
  std::string value;
  EncodeNumber(static_cast<std::uint64_t>(gap.up_to), value);
  rows.Put(GapPrefix().Put64(static_cast<std::uint64_t>(gap.after)), value);
  const std::scoped_lock lock(mutex_);
  first_gap_ = first_gap_.value_or(gap);
}

void Completeness::Mark(RowBatch& rows) {
  unmarked_rows_ += rows.size();
  std::string value;
  if (unmarked_rows_ >= kRowsPerMarker) {
    unmarked_rows_ = 0;
    rows.Put(MarkerPrefix().Put64(++markers_), "");
  }
  // Every write stores the count, so the newest rows show how many markers to expect.
  EncodeNumber(markers_, value);
  rows.Put(MarkerCountKey(), value);
}

std::optional<HistoryGap> Completeness::first_gap() const {
  const std::scoped_lock lock(mutex_);
  return first_gap_;
}

}  // namespace lockstep
