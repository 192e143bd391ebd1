#include "history/folds/book_totals.h"

#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <string>
#include <vector>

#include "base/strong_id.h"
#include "base/time_units.h"
#include "history/records/history_records.h"
#include "history/store/history_cursor.h"
#include "history/store/keys.h"
#include "lockstep_sbe/LedgerBook.h"

namespace lockstep {
namespace {

HistoryKey TotalsPrefix(std::uint32_t asset, std::size_t book) {
  return HistoryKey(HistoryTable::kBookTotals).Put32(asset).Put8(static_cast<std::uint8_t>(book));
}

// Reads the totals of the last minute that begins before `time_ns`. Leaves `line` unchanged if there
// is no such minute.
Status ReadTotalsBefore(HistoryCursor& cursor, std::int64_t time_ns, TrialBalanceLine& line) {
  const HistoryKey prefix = TotalsPrefix(line.asset.value(), line.book);
  const bool is_found =
      time_ns > 0 &&
      cursor.SeekForPrev(HistoryKey(prefix).Put64(static_cast<std::uint64_t>(time_ns - 1))) &&
      cursor.key().starts_with(prefix.view());
  return is_found ? DecodeBookTotals(cursor.value(), line.debits, line.credits) : cursor.status();
}

}  // namespace

Result<std::vector<TrialBalanceLine>> ReadTrialBalance(const HistoryStore& store,
                                                       std::int64_t start_ns, std::int64_t end_ns) {
  std::vector<TrialBalanceLine> lines;
  HistoryCursor cursor(store, HistoryKey(HistoryTable::kBookTotals));
  for (bool has = cursor.SeekToFirst(); has;) {
    const std::uint32_t asset = KeyNumber32(cursor.key(), 1);
    const auto book = static_cast<std::uint8_t>(cursor.key()[1 + sizeof(asset)]);
    if (book > sbe::LedgerBook::CLUSTERS) {
      return std::unexpected(Status(StatusCode::kUnimplemented, "history: an unknown book"));
    }
    TrialBalanceLine before{.asset = AssetId(asset), .book = sbe::LedgerBook::get(book)};
    TrialBalanceLine line = before;
    LOCKSTEP_RETURN_IF_ERROR(ReadTotalsBefore(cursor, start_ns, before));
    LOCKSTEP_RETURN_IF_ERROR(ReadTotalsBefore(cursor, end_ns, line));
    if (line.debits != 0 || line.credits != 0) {
      line.opening = before.closing();
      line.debits -= before.debits;
      line.credits -= before.credits;
      lines.push_back(line);
    }
    has = cursor.Seek(TotalsPrefix(asset, book + 1U));
  }
  LOCKSTEP_RETURN_IF_ERROR(cursor.status());
  return lines;
}

Status BookTotals::Load(const HistoryStore& store) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto lines, ReadTrialBalance(store, 0, INT64_MAX));
  for (const TrialBalanceLine& line : lines) {
    SumsOf(line.asset.value()).books[line.book] = {.debits = line.debits, .credits = line.credits};
  }
  return Status::Ok();
}

BookTotals::AssetSums& BookTotals::SumsOf(std::uint32_t asset) {
  const std::uint32_t at = index_.FindOrAdd({asset, 0}, static_cast<std::uint32_t>(assets_.size()));
  if (at == assets_.size()) {
    assets_.push_back({.asset = asset});
  }
  return assets_[at];
}

void BookTotals::Add(const LedgerEntry& entry, RowBatch& rows) {
  if (entry.time_ns - minute_ns_ >= kNsPerMinute) {
    Finish(rows);
    minute_ns_ = entry.time_ns - entry.time_ns % kNsPerMinute;
  }
  for (const LedgerEntry::Leg& leg : entry.legs()) {
    AssetSums& sums = SumsOf(leg.asset);
    sums.books[leg.amount > 0 ? entry.book : leg.counter_book].credits += std::abs(leg.amount);
    sums.books[leg.amount > 0 ? leg.counter_book : entry.book].debits += std::abs(leg.amount);
    sums.changed_books |= 1U << entry.book | 1U << leg.counter_book;
  }
}

void BookTotals::Finish(RowBatch& rows) {
  std::string value;
  for (AssetSums& sums : assets_) {
    for (std::size_t book = 0; sums.changed_books != 0; ++book, sums.changed_books >>= 1U) {
      if ((sums.changed_books & 1U) != 0) {
        EncodeBookTotals(sums.books[book].debits, sums.books[book].credits, value);
        rows.Put(TotalsPrefix(sums.asset, book).Put64(static_cast<std::uint64_t>(minute_ns_)),
                 value);
      }
    }
  }
}

}  // namespace lockstep
