#include "history/store/kept_rows.h"

#include <algorithm>
#include <cstddef>
#include <span>
#include <string>

#include "base/time_units.h"
#include "history/blocks/row_block.h"
#include "history/records/history_records.h"
#include "history/store/keys.h"
#include "history/store/order_group.h"
#include "history/store/segment_files.h"
#include "lockstep_sbe/EventHeader.h"
#include "protocol/candle.h"
#include "protocol/entry.h"
#include "protocol/sessions.h"

namespace lockstep {
namespace {

// Offsets in a key, after the table's letter.
constexpr std::size_t kPublicSymbol = 1;
constexpr std::size_t kPublicIds = kPublicSymbol + 4;
constexpr std::size_t kPrivateSymbol = 1 + 8;
constexpr std::size_t kLedgerTime = 1 + 8;

// The time of a row. An unreadable row never expires, so that a query reports it.
template <class Row, class Decode, class TimeOf>
std::int64_t TimeIn(std::string_view value, Decode decode, TimeOf time_of) {
  Row row{};
  return decode(value, row).ok() ? time_of(row) : INT64_MAX;
}

std::int64_t TimeOfRow(HistoryTable table, std::string_view value) {
  switch (table) {
    case HistoryTable::kOrders:
      return TimeIn<StoredOrder>(value, DecodeOrder, [](const StoredOrder& order) {
        return order.is_open ? INT64_MAX : order.updated_ns;
      });
    case HistoryTable::kOrderLists:
      return TimeIn<StoredOrderList>(value, DecodeOrderList, [](const StoredOrderList& list) {
        return list.is_done ? list.updated_ns : INT64_MAX;
      });
    case HistoryTable::kListClientIds:
      return TimeIn<StoredClientId>(value, DecodeClientId,
                                    [](const StoredClientId& id) { return id.time_ns; });
    case HistoryTable::kChanges:
      return TimeIn<StoredChange>(
          value, DecodeChange, [](const StoredChange& change) { return change.order.updated_ns; });
    case HistoryTable::kPreventedMatches:
    case HistoryTable::kPreventionsOfOrders:
      return TimeIn<StoredPrevention>(
          value, DecodePrevention,
          [](const StoredPrevention& prevention) { return prevention.time_ns; });
    case HistoryTable::kAmendments:
      return TimeIn<StoredAmendment>(value, DecodeAmendment, [](const StoredAmendment& amendment) {
        return amendment.time_ns;
      });
    case HistoryTable::kFills:
    case HistoryTable::kFillsOfOrders:
      return TimeIn<StoredFill>(value, DecodeFill,
                                [](const StoredFill& fill) { return fill.time_ns; });
    case HistoryTable::kIncomes:
      return TimeIn<StoredIncome>(value, DecodeIncome,
                                  [](const StoredIncome& income) { return income.time_ns; });
    case HistoryTable::kClosings:
      return TimeIn<StoredClosing>(value, DecodeClosing,
                                   [](const StoredClosing& closing) { return closing.time_ns; });
    case HistoryTable::kModifications:
      return TimeIn<StoredModification>(
          value, DecodeModification,
          [](const StoredModification& modification) { return modification.time_ns; });
    case HistoryTable::kMarginChanges:
      return TimeIn<StoredMarginChange>(
          value, DecodeMarginChange,
          [](const StoredMarginChange& change) { return change.time_ns; });
    case HistoryTable::kContractOrders:
      return TimeIn<std::uint64_t>(value, DecodeNumber, [](std::uint64_t created_ns) {
        return static_cast<std::int64_t>(created_ns);
      });
    case HistoryTable::kTrades:
      return TimeIn<StoredTrade>(value, DecodeTrade,
                                 [](const StoredTrade& trade) { return trade.time_ns; });
    case HistoryTable::kAggregateTrades:
      return TimeIn<StoredAggregateTrade>(
          value, DecodeAggregateTrade,
          [](const StoredAggregateTrade& trade) { return trade.time_ns; });
    default:
      return INT64_MAX;
  }
}

constexpr bool HasEventRows(HistoryTable table) {
  return table == HistoryTable::kAccountEvents || table == HistoryTable::kSessionEvents;
}

// The filter for one compaction.
class RetentionFilter final : public rocksdb::CompactionFilter {
 public:
  // If `kept` is null, only event rows expire.
  RetentionFilter(std::shared_ptr<const KeptRows> kept, std::int64_t events_since_ns)
      : kept_(std::move(kept)), events_since_ns_(events_since_ns) {}

  [[nodiscard]] const char* Name() const override { return "lockstep.KeptRows"; }
  // Returns true to remove the row. A block keeps its key when it loses some of its rows.
  bool Filter(int /*level*/, const rocksdb::Slice& key, const rocksdb::Slice& value,
              std::string* new_value, bool* value_changed) const override {
    if (kept_ == nullptr &&
        !HasEventRows(static_cast<HistoryTable>(TableLetterOf(key.ToStringView())))) {
      return false;
    }
    if (!IsBlockKey(key.ToStringView()) && !IsClosedBlockKey(key.ToStringView())) {
      return !IsKept(key.ToStringView(), value.ToStringView());
    }
    if (const auto reference = BlockReference::In(value.ToStringView())) {
      return kept_ != nullptr && reference->time_seconds * kNsPerSecond < kept_->since_ns;
    }
    if (!block_.Unpack(value.ToStringView()).ok()) {
      return false;  // a query reports it
    }
    const auto is_kept = [this](const RowBlock::Row& row) { return IsKept(row.key, row.value); };
    if (std::ranges::all_of(block_.rows(), is_kept)) {
      return false;
    }
    for (const RowBlock::Row& row : block_.rows()) {
      if (is_kept(row)) {
        rest_.Add(row.key, row.value);
      }
    }
    if (rest_.rows() == 0) {
      return true;
    }
    *new_value = rest_.Finish();
    *value_changed = true;
    return false;
  }

 private:
  [[nodiscard]] bool IsKept(std::string_view key, std::string_view value) const {
    if (!HasEventRows(static_cast<HistoryTable>(key.front()))) {
      return kept_ == nullptr || kept_->Contains(key, value);
    }
    const auto stamp = StampOfEventRow(value);
    return !stamp || stamp->time_ns >= events_since_ns_;
  }

  const std::shared_ptr<const KeptRows> kept_;
  const std::int64_t events_since_ns_;
  // RocksDB uses a filter from a factory on one thread only.
  mutable RowBlock block_;
  mutable BlockBuilder rest_;
};

}  // namespace

const std::int64_t kEventRowKeepNs = (kSessionRetentionSeconds + 3'600) * kNsPerSecond;

std::optional<EventStamp> StampOfEventRow(std::string_view value) {
  const auto event = std::as_bytes(std::span(value));
  if (event.size() < kMessageHeaderBytes + sbe::EventHeader::encodedLength() ||
      event.size() < kMessageHeaderBytes + ReadMessageHeader(event).block_length) {
    return std::nullopt;
  }
  // All events begin with the EventHeader, so any event's codec can read it.
  auto any = Decode<sbe::SessionEvent>(event);
  return EventStamp{.log_position = any.header().position(), .time_ns = any.header().timestampNs()};
}

bool KeptRows::Contains(std::string_view key, std::string_view value) const {
  const auto table = static_cast<HistoryTable>(key.front());
  if (table == HistoryTable::kClientIds) {
    StoredClientId id;
    return !DecodeClientId(value, id).ok() || id.time_ns == 0 || id.time_ns >= since_ns ||
           std::binary_search(open_orders.begin(), open_orders.end(),
                              std::pair(SymbolId(KeyNumber32(key, kPrivateSymbol)), id.order_id));
  }
  if (table == HistoryTable::kLedger) {
    return static_cast<std::int64_t>(KeyNumber64(key, kLedgerTime)) >= since_ns;
  }
  const bool is_short_candle = table == HistoryTable::kCandles &&
                               static_cast<CandleInterval>(key[kPublicIds]) == CandleInterval::k1s;
  const std::int64_t time_ns = is_short_candle
                                   ? static_cast<std::int64_t>(KeyNumber64(key, kPublicIds + 1))
                                   : TimeOfRow(table, value);
  if (time_ns >= since_ns) {
    return true;
  }
  if (table != HistoryTable::kTrades && !is_short_candle) {
    return false;
  }
  const SymbolId symbol(KeyNumber32(key, kPublicSymbol));
  const auto newest = std::ranges::lower_bound(newest_trades, symbol, {}, &NewestTrade::symbol);
  return newest != newest_trades.end() && newest->symbol == symbol &&
         (is_short_candle ? time_ns == CandleOpenNs(CandleInterval::k1s, newest->trade.time_ns)
                          : newest->trade.trade_id.value() == KeyNumber64(key, kPublicIds));
}

void KeptRowsFilter::Publish(KeptRows kept) {
  auto published = std::make_shared<const KeptRows>(std::move(kept));
  const std::lock_guard lock(mutex_);
  kept_ = std::move(published);
}

std::unique_ptr<rocksdb::CompactionFilter> KeptRowsFilter::CreateCompactionFilter(
    const rocksdb::CompactionFilter::Context& /*context*/) {
  const std::lock_guard lock(mutex_);
  return std::make_unique<RetentionFilter>(kept_, events_since_ns_.load());
}

}  // namespace lockstep
