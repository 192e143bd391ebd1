// The retention rules: which rows stay in a store that has a retention period.
//
// RocksDB consults the filter for each row during compaction, so nothing has to scan for old rows.
// Some rows are always kept: open orders with their client ids, transfers, open interest, candles
// of a minute or longer, and each symbol's newest trade with its candle, which market data needs
// after a restart.
//
// Threads: KeptRows is immutable once published. Any thread may use KeptRowsFilter.
#pragma once

#include <rocksdb/compaction_filter.h>

#include <atomic>
#include <cstdint>
#include <memory>
#include <mutex>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "base/strong_id.h"
#include "history/api/history.h"

namespace lockstep {

// Event rows are the two tables of durable sessions, whose values are whole SBE events. No setting
// changes their retention. The extra hour lets a session that returns late finish its resend.
extern const std::int64_t kEventRowKeepNs;

struct EventStamp {
  std::int64_t log_position = 0;
  std::int64_t time_ns = 0;
};

// Empty if the value is too short for its event.
[[nodiscard]] std::optional<EventStamp> StampOfEventRow(std::string_view value);

struct NewestTrade {
  SymbolId symbol;
  StoredTrade trade;
};

struct KeptRows {
  // Rows older than this engine time are removed.
  std::int64_t since_ns = 0;
  // All open orders at some moment after since_ns; sorted.
  std::vector<std::pair<SymbolId, OrderId>> open_orders;
  std::vector<NewestTrade> newest_trades;  // one for each symbol, sorted by symbol

  [[nodiscard]] bool Contains(std::string_view key, std::string_view value) const;
};

class KeptRowsFilter final : public rocksdb::CompactionFilterFactory {
 public:
  // Until the first call, all rows are kept.
  void Publish(KeptRows kept);
  // Event rows ignore KeptRows, and are removed if they are older than `since_ns`.
  void KeepEventRows(std::int64_t since_ns) { events_since_ns_ = since_ns; }

  [[nodiscard]] const char* Name() const override { return "lockstep.KeptRows"; }
  std::unique_ptr<rocksdb::CompactionFilter> CreateCompactionFilter(
      const rocksdb::CompactionFilter::Context& context) override;

 private:
  std::mutex mutex_;  // guards kept_
  std::shared_ptr<const KeptRows> kept_;
  std::atomic<std::int64_t> events_since_ns_{0};
};

}  // namespace lockstep
