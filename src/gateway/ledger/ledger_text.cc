#include "gateway/ledger/ledger_text.h"

#include <time.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <cstddef>
#include <cstdint>
#include <ctime>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "base/int128.h"
#include "base/power_of_ten.h"
#include "base/strong_id.h"
#include "base/threads/yield_counter.h"
#include "base/time_units.h"
#include "gateway/ledger/csv_writer.h"
#include "lockstep_sbe/LedgerBook.h"
#include "lockstep_sbe/LedgerReason.h"
#include "protocol/decimal.h"
#include "protocol/text/json_writer.h"

namespace lockstep {
namespace {

constexpr std::size_t kUsualCsvLineBytes = 160;

// Formats times as 2026-11-24T10:00:00.000Z. Neighbouring rows usually share their second.
class IsoTimes {
 public:
  // The text is valid until the next call.
  std::string_view Of(std::int64_t time_ns) {
    if (const std::time_t second = time_ns / kNsPerSecond; second != second_) {
      second_ = second;
      std::tm utc{};
      gmtime_r(&second, &utc);
      size_ = std::strftime(text_.data(), text_.size(), "%Y-%m-%dT%H:%M:%S.000Z", &utc);
    }
    std::int64_t ms = time_ns / kNsPerMs;
    for (std::size_t digit = 0; digit < 3; ++digit, ms /= 10) {
      text_[size_ - 2 - digit] = static_cast<char>('0' + ms % 10);
    }
    return {text_.data(), size_};
  }

 private:
  std::optional<std::time_t> second_;
  std::array<char, 32> text_{};
  std::size_t size_ = 0;
};

// Like DecimalText. A book's turnover outgrows 64 bits.
std::string WideDecimalText(Int128 units, int scale) {
  const Int128 magnitude = units < 0 ? -units : units;
  const std::int64_t ten_wholes = PowerOfTen(scale + 1);
  std::string text;
  for (Int128 tens = magnitude / ten_wholes; tens != 0; tens /= 10) {
    text.push_back(static_cast<char>('0' + tens % 10));
  }
  text.append(units < 0 ? "-" : "");
  std::ranges::reverse(text);
  AppendDecimal(text, static_cast<std::int64_t>(magnitude % ten_wholes), scale);
  return text;
}

std::string_view SymbolNameIn(const LedgerSource& source, SymbolId id) {
  const SymbolInfo* const symbol = source.reference.FindSymbol(id);
  return symbol == nullptr ? std::string_view() : symbol->name;
}

}  // namespace

std::string StatementJson(const LedgerSource& source, const StatementPage& page) {
  YieldCounter yields;
  return JsonObject([&](JsonWriter& json) {
    json.Field("cluster", source.cluster);
    json.Field("complete", source.is_complete);
    json.Field("position", page.last_position);
    json.ObjectsField("rows", page.rows, [&](const LedgerRow& row) {
      yields.Step();
      const AssetInfo& asset = *source.reference.FindAsset(row.asset);
      json.TimeField("time", row.id.time_ns);
      json.Field("position", row.id.log_position);
      json.Field("index", row.id.index);
      json.Field("accountId", row.id.account);
      json.Field("book", sbe::LedgerBook::c_str(row.book));
      json.Field("asset", asset.name);
      json.DecimalField("amount", row.amount, asset.scale);
      if (IsAccountBook(row.book)) {
        json.DecimalField("balance", row.balance, asset.scale);
      }
      json.Field("reason", sbe::LedgerReason::c_str(row.reason));
      json.Field("counterBook", sbe::LedgerBook::c_str(row.counter_book));
      json.Field("counterAccountId", row.counter_account);
      json.Field("symbol", SymbolNameIn(source, row.symbol));
      json.Field("reference", row.reference);
      json.Field("note", row.note);
    });
    if (page.next) {
      json.Field("next", StatementCursorText(*page.next));
    }
  });
}

std::string StatementCsv(const LedgerSource& source, const StatementPage& page, bool has_header) {
  std::string text = has_header ? "cluster,time,position,index,accountId,book,asset,amount,balance,"
                                  "reason,counterBook,counterAccountId,symbol,reference,note\n"
                                : "";
  text.reserve((page.rows.size() + 1) * kUsualCsvLineBytes);
  CsvWriter csv(text);
  IsoTimes times;
  YieldCounter yields;
  for (const LedgerRow& row : page.rows) {
    yields.Step();
    const AssetInfo& asset = *source.reference.FindAsset(row.asset);
    csv.Name(source.cluster).Plain(times.Of(row.id.time_ns));
    csv.Number(row.id.log_position).Number(row.id.index).Number(row.id.account);
    csv.Plain(sbe::LedgerBook::c_str(row.book)).Name(asset.name).Decimal(row.amount, asset.scale);
    IsAccountBook(row.book) ? csv.Decimal(row.balance, asset.scale) : csv.Plain("");
    csv.Plain(sbe::LedgerReason::c_str(row.reason));
    csv.Plain(sbe::LedgerBook::c_str(row.counter_book)).Id(row.counter_account);
    csv.Name(SymbolNameIn(source, row.symbol)).Id(row.reference).Text(row.note).EndLine();
  }
  return text;
}

std::string TrialBalanceJson(const LedgerSource& source, std::span<const TrialBalanceLine> lines) {
  return JsonObject([&](JsonWriter& json) {
    json.Field("cluster", source.cluster);
    json.Field("complete", source.is_complete);
    json.ObjectsField("rows", lines, [&](const TrialBalanceLine& line) {
      const AssetInfo& asset = *source.reference.FindAsset(line.asset);
      json.Field("asset", asset.name);
      json.Field("book", sbe::LedgerBook::c_str(line.book));
      json.Field("opening", WideDecimalText(line.opening, asset.scale));
      json.Field("debits", WideDecimalText(line.debits, asset.scale));
      json.Field("credits", WideDecimalText(line.credits, asset.scale));
      json.Field("closing", WideDecimalText(line.closing(), asset.scale));
    });
  });
}

std::string TrialBalanceCsv(const LedgerSource& source, std::span<const TrialBalanceLine> lines) {
  std::string text = "cluster,asset,book,opening,debits,credits,closing,complete\n";
  CsvWriter csv(text);
  for (const TrialBalanceLine& line : lines) {
    const AssetInfo& asset = *source.reference.FindAsset(line.asset);
    csv.Name(source.cluster).Name(asset.name).Plain(sbe::LedgerBook::c_str(line.book));
    for (const Int128 amount : {line.opening, line.debits, line.credits, line.closing()}) {
      csv.Plain(WideDecimalText(amount, asset.scale));
    }
    csv.Plain(source.is_complete ? "true" : "false").EndLine();
  }
  return text;
}

std::string StatementCursorText(const StatementCursor& cursor) {
  const LedgerRowId& from = cursor.from;
  return std::to_string(from.account) + '_' + std::to_string(from.time_ns) + '_' +
         std::to_string(from.log_position) + '_' + std::to_string(from.index) + '_' +
         std::to_string(cursor.last_position);
}

std::optional<StatementCursor> ParseStatementCursor(std::string_view text) {
  std::string_view rest = text;
  const auto take = [&](auto& number) {
    const std::string_view digits = rest.substr(0, rest.find('_'));
    std::from_chars(digits.data(), digits.data() + digits.size(), number);
    rest.remove_prefix(std::min(rest.size(), digits.size() + 1));
  };
  StatementCursor cursor;
  take(cursor.from.account);
  take(cursor.from.time_ns);
  take(cursor.from.log_position);
  take(cursor.from.index);
  take(cursor.last_position);
  // Any parse error gives a cursor with a different text.
  const bool is_valid = !text.contains('-') && StatementCursorText(cursor) == text;
  return is_valid ? std::optional(cursor) : std::nullopt;
}

}  // namespace lockstep
