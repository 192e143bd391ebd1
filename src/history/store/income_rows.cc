#include "history/store/income_rows.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <string_view>
#include <utility>

#include "base/limits.h"
#include "history/records/history_records.h"
#include "history/store/history_cursor.h"
#include "history/store/keys.h"
#include "history/store/row_range.h"

namespace lockstep {
namespace {

// Offsets in an income key.
constexpr std::size_t kIncomeSymbol = 1 + 8;
constexpr std::size_t kIncomeKind = kIncomeSymbol + 4;
constexpr std::size_t kIncomePosition = kIncomeKind + 1;
constexpr std::size_t kIncomeNumber = kIncomePosition + 8;

// The log position, and the row's number in that entry.
RowPlace PlaceOfIncome(std::string_view key) {
  return {KeyNumber64(key, kIncomePosition), KeyNumber32(key, kIncomeNumber)};
}

// A cursor on the next row of one contract and kind.
struct IncomeRun {
  RowPlace place;
  std::unique_ptr<HistoryCursor> cursor;
};

// The key prefixes of the account's runs that the filters select.
Result<std::vector<HistoryKey>> ListIncomeRuns(const HistoryStore& store, AccountId account,
                                               std::optional<SymbolId> symbol,
                                               std::optional<IncomeKind> kind) {
  HistoryCursor cursor(store, symbol ? HistoryKey::Prefix(HistoryTable::kIncomes, account, *symbol)
                                     : HistoryKey(HistoryTable::kIncomes).Put64(account.value()));
  std::vector<HistoryKey> prefixes;
  for (bool more = cursor.SeekToFirst(); more;) {
    HistoryKey prefix = HistoryKey::FromBytes(cursor.key().substr(0, kIncomePosition));
    if (!kind || *kind == static_cast<IncomeKind>(cursor.key()[kIncomeKind])) {
      prefixes.push_back(prefix);
    }
    more = cursor.Seek(prefix.Put64(UINT64_MAX));
  }
  LOCKSTEP_RETURN_IF_ERROR(cursor.status());
  return prefixes;
}

// Adds the run to `runs` if it has a row in the range, at the end where the query starts.
Status OpenIncomeRun(const HistoryStore& store, const HistoryKey& prefix, const HistoryRange& range,
                     std::vector<IncomeRun>& runs) {
  if (range.resume_at) {
    const HistoryKey key =
        HistoryKey(prefix).Put64(range.resume_at->first).Put32(range.resume_at->second);
    auto resumed = std::make_unique<HistoryCursor>(store, prefix);
    if (!(range.start_ns ? resumed->Seek(key) : resumed->SeekForPrev(key))) {
      return resumed->status();
    }
    const RowPlace next = PlaceOfIncome(resumed->key());
    runs.push_back({.place = next, .cursor = std::move(resumed)});
    return Status::Ok();
  }
  struct Row {
    RowPlace place;
    StoredIncome income;
  };
  const auto first = ReadRowRange<Row>(
      store, prefix,
      {.from_id = {}, .start_ns = range.start_ns, .end_ns = range.end_ns, .limit = 1},
      [](std::string_view key, std::string_view value, Row& row) {
        row.place = PlaceOfIncome(key);
        return DecodeIncome(value, row.income);
      },
      [](const Row& row) { return row.income.time_ns; });
  if (!first || first->empty()) {
    return first ? Status::Ok() : first.error();
  }
  const RowPlace place = first->front().place;
  auto cursor = std::make_unique<HistoryCursor>(store, prefix);
  if (!cursor->Seek(HistoryKey(prefix).Put64(place.first).Put32(place.second))) {
    return cursor->status();
  }
  runs.push_back({.place = place, .cursor = std::move(cursor)});
  return Status::Ok();
}

// The log position and the number do not fit into 53 bits side by side. Multiples of 2^53 divided
// by the golden ratio stay as far apart as possible: if entries have up to n income rows, no two
// ids are equal within 2^51 / n bytes of log.
std::uint64_t IncomeIdAt(const RowPlace& place) {
  constexpr std::uint64_t kGoldenStep = 5'566'755'282'872'655;
  return (place.first + (std::uint64_t{place.second} + 1) * kGoldenStep) &
         limits::kMaxClientVisibleId;
}

// The response to a transfer gives the log position as its id, so the account's first transfer in
// an entry has that id here too.
Status IdentifyIncome(const HistoryStore& store, std::string_view key, StoredIncome& income) {
  const RowPlace place = PlaceOfIncome(key);
  income.symbol = SymbolId(KeyNumber32(key, kIncomeSymbol));
  income.kind = static_cast<IncomeKind>(key[kIncomeKind]);
  income.id = IncomeIdAt(place);
  if (income.kind != IncomeKind::kTransfer) {
    return Status::Ok();
  }
  HistoryCursor entry(store, HistoryKey::FromBytes(key.substr(0, kIncomeNumber)));
  if (entry.SeekToFirst() && entry.key() == key) {
    income.id = place.first;
  }
  return entry.status();
}

Result<std::vector<StoredIncome>> MergeIncomeRuns(const HistoryStore& store,
                                                  std::vector<IncomeRun> runs,
                                                  const HistoryRange& range, RowPlace* last_read) {
  const bool is_forward = range.start_ns.has_value();
  const auto comes_later = [is_forward](const IncomeRun& a, const IncomeRun& b) {
    return is_forward ? a.place > b.place : a.place < b.place;
  };
  std::ranges::make_heap(runs, comes_later);
  std::vector<StoredIncome> rows;
  for (std::size_t passed = 0; !runs.empty() && rows.size() < range.limit; ++passed) {
    std::ranges::pop_heap(runs, comes_later);
    HistoryCursor& cursor = *runs.back().cursor;
    StoredIncome income;
    LOCKSTEP_RETURN_IF_ERROR(DecodeIncome(cursor.value(), income));
    if (income.time_ns > range.end_ns.value_or(INT64_MAX)) {
      break;
    }
    if (passed >= range.skip) {
      LOCKSTEP_RETURN_IF_ERROR(IdentifyIncome(store, cursor.key(), income));
      rows.push_back(income);
      if (last_read != nullptr) {
        *last_read = runs.back().place;
      }
    }
    if (is_forward ? cursor.Next() : cursor.Prev()) {
      runs.back().place = PlaceOfIncome(cursor.key());
      std::ranges::push_heap(runs, comes_later);
    } else {
      LOCKSTEP_RETURN_IF_ERROR(cursor.status());
      runs.pop_back();
    }
  }
  if (!is_forward) {
    std::ranges::reverse(rows);
  }
  return rows;
}

}  // namespace

Result<std::vector<StoredIncome>> ReadIncomes(const HistoryStore& store, AccountId account,
                                              std::optional<SymbolId> symbol,
                                              std::optional<IncomeKind> kind,
                                              const HistoryRange& range, RowPlace* last_read) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto prefixes, ListIncomeRuns(store, account, symbol, kind));
  std::vector<IncomeRun> runs;
  for (const HistoryKey& prefix : prefixes) {
    LOCKSTEP_RETURN_IF_ERROR(OpenIncomeRun(store, prefix, range, runs));
  }
  return MergeIncomeRuns(store, std::move(runs), range, last_read);
}

}  // namespace lockstep
