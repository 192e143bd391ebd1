// The gateways' interface to the ledger and the stored payments. docs/operate/ledger.md explains
// the books.
//
// Units: amounts are in the asset's smallest unit. A credit is positive, a debit negative.
// Lifetime and threads: the same as the HistoryView that returns the BooksView.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "base/int128.h"
#include "base/status.h"
#include "base/strong_id.h"
#include "lockstep_sbe/LedgerBook.h"
#include "lockstep_sbe/LedgerReason.h"
#include "lockstep_sbe/PaymentKind.h"
#include "protocol/custody.h"
#include "protocol/reference_data.h"

namespace lockstep {

// Whether the book has a balance for each account. The other books are house books.
[[nodiscard]] constexpr bool IsAccountBook(sbe::LedgerBook::Value book) {
  return book <= sbe::LedgerBook::INSURANCE;
}

// Identifies a row, and orders the rows. The log alone determines the id, so all nodes agree on it.
struct LedgerRowId {
  std::uint64_t account = 0;  // 0: a row between two house books
  std::int64_t time_ns = 0;
  std::int64_t log_position = 0;
  std::uint32_t index = 0;  // among the account's rows of this log entry

  friend auto operator<=>(const LedgerRowId&, const LedgerRowId&) = default;
};

// Credits `amount` to `book`, and debits it to `counter_book`.
struct LedgerRow {
  LedgerRowId id;
  sbe::LedgerBook::Value book = sbe::LedgerBook::NONE;
  sbe::LedgerBook::Value counter_book = sbe::LedgerBook::NONE;
  sbe::LedgerReason::Value reason = sbe::LedgerReason::NONE;
  AssetId asset;
  SymbolId symbol;  // 0: none
  std::int64_t amount = 0;
  std::int64_t balance = 0;     // after this row; 0 in a house book
  std::uint64_t reference = 0;  // the id of the trade, payment or transfer; 0: none
  std::uint64_t counter_account = 0;
  std::string note;

  friend bool operator==(const LedgerRow&, const LedgerRow&) = default;
};

struct StatementCursor {
  LedgerRowId from;  // the page has no row before this id
  // All pages end at the log position of the first page, so together they show one moment.
  std::int64_t last_position = 0;
};

struct StatementQuery {
  std::optional<AccountId> account = std::nullopt;  // empty: the house's rows and all accounts
  std::int64_t start_ns = 0;
  std::int64_t end_ns = INT64_MAX;  // exclusive
  std::size_t limit = 1'000;
  std::optional<StatementCursor> cursor = std::nullopt;
};

struct StatementPage {
  std::vector<LedgerRow> rows;
  std::int64_t last_position = 0;
  std::optional<StatementCursor> next;  // empty on the last page
};

struct TrialBalanceLine {
  AssetId asset;
  sbe::LedgerBook::Value book = sbe::LedgerBook::NONE;
  Int128 opening = 0;
  Int128 debits = 0;  // never negative, like credits
  Int128 credits = 0;

  [[nodiscard]] Int128 closing() const { return opening + credits - debits; }
};

// A manual payment is an operator's direct credit or debit. History lists it among the deposits or
// the withdrawals, with an id that the engine never assigns.
inline constexpr std::uint64_t kFirstManualPaymentId = std::uint64_t{1} << 62U;

struct PaymentQuery {
  AccountId account;
  sbe::PaymentKind::Value kind = sbe::PaymentKind::NONE;
  // Both bounds are inclusive, and apply to the creation time.
  std::int64_t start_ns = 0;
  std::int64_t end_ns = INT64_MAX;
  std::size_t skip = 0;  // counts matching payments
  std::size_t limit = 1'000;
  std::function<bool(const Payment&)> matches = {};  // empty: all payments match
};

// The progress of a PaymentQuery that is spread over several history queries.
struct PaymentScan {
  std::vector<Payment> payments;  // the result so far
  std::size_t examined = 0;
  std::size_t matched = 0;
  std::string next_key;  // empty: the scan has not begun
};

class BooksView {
 public:
  static constexpr std::size_t kMaxScannedPayments = 50'000;

  virtual ~BooksView() = default;

  // The first read error. HistoryView::status reports this error too.
  [[nodiscard]] virtual Status read_status() const = 0;
  // Defines the asset of every row and line that this view returns.
  [[nodiscard]] virtual const ReferenceData& reference() const = 0;
  // Whether history has recorded the opening of the ledger and every log entry since.
  [[nodiscard]] virtual bool IsComplete() const = 0;

  // Sorted by id. The work is bounded, so a page over all accounts may be short or even empty
  // although more pages follow.
  [[nodiscard]] virtual StatementPage Statement(const StatementQuery& query) const = 0;
  // Covers the minutes that begin at or after `start_ns` and before `end_ns`. Sorted by asset and
  // book. Cost: three seeks a line.
  [[nodiscard]] virtual std::vector<TrialBalanceLine> TrialBalance(std::int64_t start_ns,
                                                                   std::int64_t end_ns) const = 0;
  // Newest first. Examines only the newest kMaxScannedPayments of the period.
  [[nodiscard]] virtual std::vector<Payment> Payments(const PaymentQuery& query) const = 0;
  // Does one step of Payments, and returns true if more follow. This default takes a single step.
  [[nodiscard]] virtual bool ScanPayments(const PaymentQuery& query, PaymentScan& scan) const {
    scan.payments = Payments(query);
    return false;
  }
};

}  // namespace lockstep
