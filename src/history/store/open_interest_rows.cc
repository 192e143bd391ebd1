#include "history/store/open_interest_rows.h"

#include <algorithm>

#include "history/records/history_records.h"
#include "history/store/history_cursor.h"

namespace lockstep {

HistoryKey OpenInterestKeyAt(SymbolId symbol, std::int64_t time_ns) {
  return HistoryKey::Prefix(HistoryTable::kOpenInterests, symbol)
      .Put64(static_cast<std::uint64_t>(CandleOpenNs(CandleInterval::k5m, time_ns)));
}

Result<std::vector<StoredOpenInterest>> ReadOpenInterests(const HistoryStore& store,
                                                          SymbolId symbol, CandleInterval period,
                                                          const HistoryRange& range,
                                                          std::int64_t now_ns) {
  const HistoryKey prefix = HistoryKey::Prefix(HistoryTable::kOpenInterests, symbol);
  HistoryCursor cursor(store, prefix);
  const auto period_at_cursor = [&] {
    return CandleOpenNs(period,
                        static_cast<std::int64_t>(KeyNumber64(cursor.key(), prefix.view().size())));
  };
  const auto seek_last_before = [&](std::int64_t time_ns) {
    return time_ns > 0 && cursor.SeekForPrev(OpenInterestKeyAt(symbol, time_ns - 1));
  };
  const std::int64_t last_end_ns =
      CandleOpenNs(period, std::min(now_ns, range.end_ns.value_or(now_ns)));
  std::vector<StoredOpenInterest> rows;
  if (range.start_ns) {
    // The first period that ends at start_ns or later.
    std::int64_t open_ns = CandleOpenNs(period, std::max<std::int64_t>(*range.start_ns - 1, 0));
    while (rows.size() < range.limit && cursor.Seek(OpenInterestKeyAt(symbol, open_ns))) {
      open_ns = NextCandleOpenNs(period, period_at_cursor());
      if (open_ns > last_end_ns || !seek_last_before(open_ns)) {
        break;
      }
      rows.push_back({.time_ns = open_ns});
      LOCKSTEP_RETURN_IF_ERROR(DecodeOpenInterest(cursor.value(), rows.back()));
    }
  } else {
    for (std::int64_t end_ns = last_end_ns;
         rows.size() < range.limit && seek_last_before(end_ns);) {
      end_ns = period_at_cursor();
      rows.push_back({.time_ns = NextCandleOpenNs(period, end_ns)});
      LOCKSTEP_RETURN_IF_ERROR(DecodeOpenInterest(cursor.value(), rows.back()));
    }
    std::ranges::reverse(rows);
  }
  LOCKSTEP_RETURN_IF_ERROR(cursor.status());
  return rows;
}

}  // namespace lockstep
