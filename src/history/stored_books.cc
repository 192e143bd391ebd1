#include "history/stored_books.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "base/threads/yield_counter.h"
#include "history/blocks/ledger_chunk.h"
#include "history/completeness.h"
#include "history/folds/book_totals.h"
#include "history/folds/ledger_fold.h"
#include "history/folds/payment_rows.h"
#include "history/records/history_records.h"
#include "history/store/history_cursor.h"
#include "history/store/keys.h"

namespace lockstep {
namespace {

// Bounds the work of a page on which most accounts have no row in the period.
constexpr std::size_t kMaxSeeksPerPage = 500;

// Adds rows to the page, and sets its cursor if more rows may follow.
Status FillStatement(const HistoryStore& store, const StatementQuery& query, StatementPage& page) {
  HistoryKey prefix(HistoryTable::kLedger);
  LedgerRowId from = query.cursor ? query.cursor->from : LedgerRowId{};
  if (query.account) {
    from.account = query.account->value();
    prefix.Put64(from.account);
  }
  HistoryCursor chunks(store, prefix);
  std::vector<LedgerRow> rows;
  std::size_t seeks = 0;
  YieldCounter yields;
  const auto seek = [&] {
    if (++seeks > kMaxSeeksPerPage) {
      page.next = {.from = from, .last_position = page.last_position};
      return false;
    }
    return chunks.Seek(LedgerChunkKey(from));
  };
  const auto is_past_end = [&](const LedgerRow& row) {
    return row.id.time_ns >= query.end_ns || row.id.log_position > page.last_position;
  };
  for (bool has = seek(); has;) {
    const std::uint64_t account = KeyNumber64(chunks.key(), 1);
    from = std::max(from, LedgerRowId{.account = account, .time_ns = query.start_ns});
    if (chunks.key() < LedgerChunkKey(from).view()) {
      has = seek();
      continue;
    }
    LOCKSTEP_RETURN_IF_ERROR(DecodeLedgerChunk(account, chunks.value(), rows));
    auto row = std::ranges::lower_bound(rows, from, {}, &LedgerRow::id);
    for (; row != rows.end() && !is_past_end(*row); ++row) {
      if (page.rows.size() == query.limit) {
        page.next = {.from = row->id, .last_position = page.last_position};
        return Status::Ok();
      }
      page.rows.push_back(std::move(*row));
      yields.Step();
    }
    if (row == rows.end()) {
      has = chunks.Next();
    } else {
      from = {.account = account + 1, .time_ns = query.start_ns};
      has = !query.account && account != UINT64_MAX && seek();
    }
  }
  return chunks.status();
}

}  // namespace

bool StoredBooks::Check(const Status& status) const {
  if (status_.ok()) {
    status_ = status;
  }
  return status.ok();
}

// After a start, the store has its rows before the engine has repeated the definitions.
template <class Row>
bool StoredBooks::CheckAssets(const std::vector<Row>& rows) const {
  const auto is_known = [this](const Row& row) {
    return reference_.FindAsset(row.asset) != nullptr;
  };
  return std::ranges::all_of(rows, is_known) ||
         Check({StatusCode::kUnavailable, "history has not read the assets yet"});
}

bool StoredBooks::IsComplete() const {
  std::string value;
  const auto found = store_.Get(LedgerOpeningKey(), value);
  if (!found) {
    return Check(found.error());
  }
  std::uint64_t opened = 0;
  std::uint64_t gap_end = 0;
  return *found && Check(DecodeNumber(value, opened)) && Check(ReadLastGapEnd(store_, gap_end)) &&
         gap_end < opened;
}

StatementPage StoredBooks::Statement(const StatementQuery& query) const {
  StatementPage page;
  page.last_position = query.cursor ? query.cursor->last_position : stored_position_;
  if (page.last_position > stored_position_) {
    Check({StatusCode::kUnavailable, "history has not reached the cursor's log position"});
    return {};
  }
  if (!Check(FillStatement(store_, query, page)) || !CheckAssets(page.rows)) {
    return {};
  }
  return page;
}

std::vector<TrialBalanceLine> StoredBooks::TrialBalance(std::int64_t start_ns,
                                                        std::int64_t end_ns) const {
  auto lines = ReadTrialBalance(store_, start_ns, end_ns);
  if (!lines) {
    Check(lines.error());
    return {};
  }
  return CheckAssets(*lines) ? std::move(*lines) : std::vector<TrialBalanceLine>();
}

std::vector<Payment> StoredBooks::Payments(const PaymentQuery& query) const {
  PaymentScan scan;
  while (ScanPayments(query, scan)) {
  }
  return std::move(scan.payments);
}

bool StoredBooks::ScanPayments(const PaymentQuery& query, PaymentScan& scan) const {
  const auto has_more = ScanPaymentRows(store_, query, scan);
  return has_more ? *has_more : Check(has_more.error());
}

Result<std::map<std::uint64_t, std::int64_t>> ReadFirstLedgerTimes(const std::string& directory) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto store, HistoryStore::OpenReadOnly(directory));
  std::map<std::uint64_t, std::int64_t> times;
  StatementQuery query{
      .limit = 1, .cursor = StatementCursor{.from = {.account = 1}, .last_position = INT64_MAX}};
  while (query.cursor) {
    StatementPage page;
    page.last_position = INT64_MAX;
    LOCKSTEP_RETURN_IF_ERROR(FillStatement(*store, query, page));
    query.cursor = page.next;
    if (!page.rows.empty()) {
      const LedgerRowId& first = page.rows.front().id;
      times.emplace(first.account, first.time_ns);
      if (query.cursor) {
        query.cursor->from = {.account = first.account + 1};
      }
    }
  }
  return times;
}

}  // namespace lockstep
