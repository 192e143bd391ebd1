// Reads pages of orders, fills or trades. Their ids are assigned in time order, so rows that are
// sorted by id are also sorted by time.
//
// Cost: a search by time, then one step for each skipped or returned row. The search starts at the
// newest row, so its seeks grow with the logarithm of the newer rows, and older rows cost nothing.
// Threads: the same as HistoryStore.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "base/status.h"
#include "history/api/history.h"
#include "history/store/history_cursor.h"
#include "history/store/store.h"

namespace lockstep {

// `decode(key, value, row)` returns a Status. `time_of(row)` returns the row's time in ns, which
// never decreases as the id grows. The id is big-endian and follows the prefix; several rows may
// share an id.
template <class Row, class Decode, class TimeOf>
class RowRange {
 public:
  RowRange(const HistoryStore& store, const HistoryKey& prefix, Decode decode, TimeOf time_of)
      : prefix_(prefix), cursor_(store, prefix), decode_(decode), time_of_(time_of) {}

  [[nodiscard]] Result<std::vector<Row>> Read(const HistoryRange& range) {
    std::vector<Row> rows;
    if (range.limit != 0) {
      if (range.HasLowerBound()) {
        ReadOldest(range, rows);
      } else {
        ReadNewest(range, rows);
      }
    }
    if (status_.ok()) {
      status_ = cursor_.status();
    }
    if (!status_.ok()) {
      return std::unexpected(status_);
    }
    return rows;
  }

 private:
  [[nodiscard]] HistoryKey KeyOf(std::uint64_t id) const { return HistoryKey(prefix_).Put64(id); }
  [[nodiscard]] std::uint64_t Id() const {
    return KeyNumber64(cursor_.key(), prefix_.view().size());
  }

  // Decodes the row at the cursor. Returns false if the row is unreadable.
  bool DecodeRow(Row& row) {
    status_ = decode_(cursor_.key(), cursor_.value(), row);
    return status_.ok();
  }

  // The smallest id from which all rows have a time of at least `time_ns`. Empty if all rows are
  // earlier or a row is unreadable.
  std::optional<std::uint64_t> FirstIdSince(std::int64_t time_ns) {
    Row row;
    if (!cursor_.SeekToLast() || !DecodeRow(row) || time_of_(row) < time_ns) {
      return std::nullopt;
    }
    std::uint64_t since = Id();
    const std::uint64_t newest = since;
    if (!cursor_.SeekToFirst() || !DecodeRow(row)) {
      return std::nullopt;
    }
    std::uint64_t before = Id();
    if (time_of_(row) >= time_ns) {
      return before;
    }
    while (since - before > 1) {
      // Goes back in growing strides until it has passed the time, and bisects from then on.
      constexpr std::uint64_t kFirstStride = 1'024;
      const std::uint64_t stride = std::max(kFirstStride, 3 * (newest - since));
      const std::uint64_t middle = since - std::min(stride, (since - before) / 2);
      if (!cursor_.Seek(KeyOf(middle)) || !DecodeRow(row)) {
        return std::nullopt;
      }
      if (time_of_(row) >= time_ns) {
        since = middle;
      } else {
        before = Id();
      }
    }
    return since;
  }

  void ReadOldest(const HistoryRange& range, std::vector<Row>& rows) {
    std::uint64_t first = range.from_id.value_or(0);
    if (range.resume_at) {
      first = range.resume_at->first;
    } else if (range.start_ns) {
      const auto since = FirstIdSince(*range.start_ns);
      if (!since) {
        return;
      }
      first = std::max(first, *since);
    }
    bool more = cursor_.Seek(KeyOf(first));
    for (std::size_t skipped = 0; more && skipped < range.skip; ++skipped) {
      more = cursor_.Next();
    }
    Row row;
    for (; more && rows.size() < range.limit && DecodeRow(row) &&
           time_of_(row) <= range.end_ns.value_or(INT64_MAX);
         more = cursor_.Next()) {
      rows.push_back(std::move(row));
      row = Row();
    }
  }

  void ReadNewest(const HistoryRange& range, std::vector<Row>& rows) {
    bool more = false;
    const std::int64_t end_ns = range.end_ns.value_or(INT64_MAX);
    const auto behind =
        end_ns == INT64_MAX || range.resume_at ? std::nullopt : FirstIdSince(end_ns + 1);
    if (!status_.ok()) {
      return;
    }
    if (range.resume_at) {
      more = cursor_.SeekForPrev(KeyOf(range.resume_at->first));
    } else if (behind) {
      more = cursor_.Seek(KeyOf(*behind)) && cursor_.Prev();
    } else {
      more = cursor_.SeekToLast();
    }
    for (std::size_t skipped = 0; more && skipped < range.skip; ++skipped) {
      more = cursor_.Prev();
    }
    Row row;
    for (; more && rows.size() < range.limit && DecodeRow(row); more = cursor_.Prev()) {
      rows.push_back(std::move(row));
      row = Row();
    }
    std::ranges::reverse(rows);
  }

  HistoryKey prefix_;
  HistoryCursor cursor_;
  Decode decode_;
  TimeOf time_of_;
  Status status_;
};

template <class Row, class Decode, class TimeOf>
Result<std::vector<Row>> ReadRowRange(const HistoryStore& store, const HistoryKey& prefix,
                                      const HistoryRange& range, Decode decode, TimeOf time_of) {
  return RowRange<Row, Decode, TimeOf>(store, prefix, decode, time_of).Read(range);
}

}  // namespace lockstep
