#include "history/store/closing_rows.h"

#include <algorithm>
#include <cstddef>
#include <string_view>
#include <utility>

#include "base/time_units.h"
#include "history/api/closings.h"
#include "history/records/history_records.h"
#include "history/store/history_cursor.h"
#include "history/store/keys.h"
#include "history/store/row_range.h"

namespace lockstep {
namespace {

struct PlacedClosing {
  std::pair<std::uint64_t, std::uint32_t> place;  // log position, number in the entry
  StoredClosing closing;
};

Result<std::vector<PlacedClosing>> ReadClosingsOfKind(const HistoryStore& store, AccountId account,
                                                      SymbolId symbol, ClosingKind kind,
                                                      const HistoryRange& range) {
  const HistoryKey prefix = HistoryKey::OfClosings(account, symbol, kind);
  const auto decode = [&](std::string_view key, std::string_view value, PlacedClosing& row) {
    row.place = {KeyNumber64(key, prefix.view().size()),
                 KeyNumber32(key, prefix.view().size() + 8)};
    row.closing.symbol = symbol;
    row.closing.kind = kind;
    Status status = DecodeClosing(value, row.closing);
    if (row.closing.id == 0) {
      row.closing.id = ClosingIdOf(row.closing.time_ns, static_cast<std::int64_t>(row.place.first),
                                   row.place.second);
    }
    return status;
  };
  return ReadRowRange<PlacedClosing>(store, prefix, range, decode,
                                     [](const PlacedClosing& row) { return row.closing.time_ns; });
}

// The closings of the second that `id` contains.
Result<std::vector<StoredClosing>> ReadClosingsAround(const HistoryStore& store, AccountId account,
                                                      SymbolId symbol, std::uint64_t id) {
  const std::int64_t second_ns = SecondOfClosingNs(id);
  return ReadClosings(store, account, symbol, std::nullopt,
                      {.from_id = {},
                       .start_ns = second_ns,
                       .end_ns = second_ns + kNsPerSecond - 1,
                       .limit = SIZE_MAX});
}

// The time just after the list's last ordinary row with an id below `id`; 0 if there is none.
Result<std::int64_t> TimeAfterRowsBelow(const HistoryStore& store, AccountId account,
                                        SymbolId symbol, MixedList list, std::uint64_t id) {
  const HistoryKey prefix =
      list == MixedList::kFills
          ? HistoryKey::Prefix(HistoryTable::kFills, account, symbol)
          : HistoryKey::OfContractOrders(account, symbol, ContractOrders::kPlain);
  HistoryCursor cursor(store, prefix);
  if (id == 0 || !cursor.SeekForPrev(HistoryKey(prefix).Put64(id - 1).Put64(UINT64_MAX))) {
    LOCKSTEP_RETURN_IF_ERROR(cursor.status());
    return 0;
  }
  if (list == MixedList::kFills) {
    StoredFill fill;
    LOCKSTEP_RETURN_IF_ERROR(DecodeFill(cursor.value(), fill));
    return fill.time_ns + 1;
  }
  std::uint64_t created_ns = 0;
  LOCKSTEP_RETURN_IF_ERROR(DecodeNumber(cursor.value(), created_ns));
  return static_cast<std::int64_t>(created_ns) + 1;
}

// Where a page starts among the closings.
struct ClosingBound {
  std::int64_t start_ns = 0;
  std::size_t passed = 0;  // closings from start_ns on that belong to earlier pages
};

// If no closing has the id, for example because it has expired, the page starts with its second.
Result<ClosingBound> BoundAtClosing(const HistoryStore& store, AccountId account, SymbolId symbol,
                                    std::uint64_t from_id) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto around, ReadClosingsAround(store, account, symbol, from_id));
  const std::size_t is_after = from_id % 2;
  const auto named = std::ranges::find(around, from_id - is_after, &StoredClosing::id);
  if (named == around.end()) {
    return ClosingBound{.start_ns = SecondOfClosingNs(from_id), .passed = 0};
  }
  const auto first = std::ranges::find(around, named->time_ns, &StoredClosing::time_ns);
  return ClosingBound{.start_ns = named->time_ns,
                      .passed = static_cast<std::size_t>(named - first) + is_after};
}

}  // namespace

Result<std::vector<StoredClosing>> ReadClosings(const HistoryStore& store, AccountId account,
                                                SymbolId symbol, std::optional<ClosingKind> kind,
                                                const HistoryRange& range) {
  const HistoryRange by_time{
      .from_id = {}, .start_ns = range.start_ns, .end_ns = range.end_ns, .limit = range.limit};
  std::vector<PlacedClosing> rows;
  for (const ClosingKind each :
       {ClosingKind::kTakeover, ClosingKind::kDeleveraging, ClosingKind::kDelisting}) {
    if (kind.value_or(each) != each) {
      continue;
    }
    LOCKSTEP_ASSIGN_OR_RETURN(const auto more,
                              ReadClosingsOfKind(store, account, symbol, each, by_time));
    rows.insert(rows.end(), more.begin(), more.end());
  }
  std::ranges::sort(rows, {}, &PlacedClosing::place);
  const std::size_t kept = std::min(rows.size(), range.limit);
  const std::size_t first = range.start_ns ? 0 : rows.size() - kept;
  std::vector<StoredClosing> closings;
  closings.reserve(kept);
  for (std::size_t i = first; i < first + kept; ++i) {
    closings.push_back(rows[i].closing);
  }
  return closings;
}

Result<std::optional<StoredClosing>> FindClosing(const HistoryStore& store, AccountId account,
                                                 SymbolId symbol, std::uint64_t id) {
  if (!IsClosingId(id)) {
    return std::nullopt;
  }
  LOCKSTEP_ASSIGN_OR_RETURN(const auto around, ReadClosingsAround(store, account, symbol, id));
  const auto found = std::ranges::find(around, id, &StoredClosing::id);
  return found == around.end() ? std::nullopt : std::optional(*found);
}

Result<MixedPage> ReadMixedPage(const HistoryStore& store, AccountId account, SymbolId symbol,
                                MixedList list, const HistoryRange& range) {
  HistoryRange others = range;
  HistoryRange own = range;
  std::size_t passed = 0;
  if (range.from_id && IsClosingId(*range.from_id)) {
    LOCKSTEP_ASSIGN_OR_RETURN(const auto bound,
                              BoundAtClosing(store, account, symbol, *range.from_id));
    if (bound.start_ns >= range.start_ns.value_or(0)) {
      own.start_ns = others.start_ns = bound.start_ns;
      passed = bound.passed;
    }
    others.from_id.reset();
  } else if (range.from_id) {
    LOCKSTEP_ASSIGN_OR_RETURN(const auto after_ns,
                              TimeAfterRowsBelow(store, account, symbol, list, *range.from_id));
    own.start_ns = std::max(after_ns, range.start_ns.value_or(0));
  }
  own.limit += passed;
  LOCKSTEP_ASSIGN_OR_RETURN(auto closings, ReadClosings(store, account, symbol, std::nullopt, own));
  const auto dropped = static_cast<std::ptrdiff_t>(std::min(passed, closings.size()));
  closings.erase(closings.begin(), closings.begin() + dropped);
  return MixedPage{.closings = std::move(closings), .others = others};
}

}  // namespace lockstep
