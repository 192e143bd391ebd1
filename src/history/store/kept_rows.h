// Which rows stay in a store that keeps them for a limited time.
//
// RocksDB asks for each row when it merges files, so nothing has to search for old rows.
// What is always kept: open orders with their client ids, transfers, candles of a minute and longer,
// and each symbol's newest trade with its candle, because market data needs them after a restart.
//
// Threads: KeptRows does not change once it is published; KeptRowsFilter: any.
#pragma once

#include <rocksdb/compaction_filter.h>

#include <cstdint>
#include <memory>
#include <mutex>
#include <string_view>
#include <utility>
#include <vector>

#include "base/strong_id.h"
#include "history/api/history.h"

namespace lockstep {

struct NewestTrade {
  SymbolId symbol;
  StoredTrade trade;
};

struct KeptRows {
  // Engine time. Rows from before it are removed.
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

  [[nodiscard]] const char* Name() const override { return "lockstep.KeptRows"; }
  std::unique_ptr<rocksdb::CompactionFilter> CreateCompactionFilter(
      const rocksdb::CompactionFilter::Context& context) override;

 private:
  std::mutex mutex_;  // guards kept_
  std::shared_ptr<const KeptRows> kept_;
};

}  // namespace lockstep
