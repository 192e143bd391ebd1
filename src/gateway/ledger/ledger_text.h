// Statements and trial balances as JSON and CSV, and a statement's cursor as text.
//
// Shape: docs/operate/ledger.md lists the fields.
// Threads: any.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "history/api/books.h"
#include "protocol/reference_data.h"

namespace lockstep {

struct LedgerSource {
  std::string_view cluster;
  const ReferenceData& reference;  // must define the asset of every row and line
  bool is_complete;                // see BooksView::IsComplete
};

[[nodiscard]] std::string StatementJson(const LedgerSource& source, const StatementPage& page);
[[nodiscard]] std::string StatementCsv(const LedgerSource& source, const StatementPage& page,
                                       bool has_header);

[[nodiscard]] std::string TrialBalanceJson(const LedgerSource& source,
                                           std::span<const TrialBalanceLine> lines);
[[nodiscard]] std::string TrialBalanceCsv(const LedgerSource& source,
                                          std::span<const TrialBalanceLine> lines);

// Digits and underscores, so a URL needs no escapes.
[[nodiscard]] std::string StatementCursorText(const StatementCursor& cursor);
// Empty if the text is malformed.
[[nodiscard]] std::optional<StatementCursor> ParseStatementCursor(std::string_view text);

}  // namespace lockstep
