#include "gateway/ledger/ledger_requests.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "base/time_units.h"
#include "gateway/api/api_error.h"
#include "gateway/ledger/ledger_text.h"
#include "history/api/books.h"

namespace lockstep {
namespace {

constexpr std::uint32_t kMaxStatementRows = 1'000;

bool ReadIsCsv(ParameterReader& reader) {
  const std::string_view format = reader.Optional("format").value_or("json");
  if (format != "json" && format != "csv") {
    reader.Fail(ErrorKind::kInvalidParameter, "format");
  }
  return format == "csv";
}

struct LedgerPeriod {
  std::int64_t start_ns;
  std::int64_t end_ns;
};

// Both times must be multiples of `step_ns`.
LedgerPeriod ReadLedgerPeriod(ParameterReader& reader, std::int64_t step_ns) {
  const auto read = [&](std::string_view name) {
    const auto time_ns = reader.TimeNs(name);
    if (time_ns.value_or(0) % step_ns != 0) {
      reader.Fail(ErrorKind::kInvalidParameter, name);
    }
    return time_ns;
  };
  const LedgerPeriod period{.start_ns = read("startTime").value_or(0),
                            .end_ns = read("endTime").value_or(INT64_MAX)};
  if (period.start_ns > period.end_ns) {
    reader.Fail(ErrorKind::kInvalidParameter, "startTime");
  }
  return period;
}

}  // namespace

BooksLookup ReadStatementRequest(ParameterReader& reader, std::optional<AccountId> account,
                                 std::string cluster) {
  const LedgerPeriod period = ReadLedgerPeriod(reader, 1);
  StatementQuery query{.account = account,
                       .start_ns = period.start_ns,
                       .end_ns = period.end_ns,
                       .limit = reader.Limit("limit", kMaxStatementRows, kMaxStatementRows)};
  if (const auto after = reader.Optional("after")) {
    query.cursor = ParseStatementCursor(*after);
    if (!query.cursor || (account && query.cursor->from.account != account->value())) {
      reader.Fail(ErrorKind::kInvalidParameter, "after");
    }
  }
  return [query, is_csv = ReadIsCsv(reader), name = std::move(cluster)](const HistoryView& view) {
    const BooksView& books = view.books();
    const StatementPage page = books.Statement(query);
    const LedgerSource source{name, books.reference(), books.IsComplete()};
    return ApiResponse{
        .body = is_csv ? StatementCsv(source, page, !query.cursor) : StatementJson(source, page),
        .is_csv = is_csv,
        .next_page = page.next ? StatementCursorText(*page.next) : ""};
  };
}

BooksLookup ReadTrialBalanceRequest(ParameterReader& reader, std::string cluster) {
  const LedgerPeriod period = ReadLedgerPeriod(reader, kNsPerMinute);
  return [period, is_csv = ReadIsCsv(reader), name = std::move(cluster)](const HistoryView& view) {
    const BooksView& books = view.books();
    const auto lines = books.TrialBalance(period.start_ns, period.end_ns);
    const LedgerSource source{name, books.reference(), books.IsComplete()};
    return ApiResponse{
        .body = is_csv ? TrialBalanceCsv(source, lines) : TrialBalanceJson(source, lines),
        .is_csv = is_csv};
  };
}

}  // namespace lockstep
