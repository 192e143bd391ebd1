#include "apps/admin/custody_record_file.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <ios>
#include <set>
#include <string>
#include <string_view>
#include <system_error>

#include "base/status.h"
#include "base/strings.h"
#include "base/tables/line_reader.h"
#include "base/tables/table_reader.h"
#include "base/time_units.h"
#include "protocol/decimal.h"
#include "recovery/reconcile/reconciler.h"
#include "services/feeder/utc_time.h"

namespace lockstep {
namespace {

class CustodyRecordReader {
 public:
  explicit CustodyRecordReader(LineReader& lines)
      : lines_(lines), table_(lines, "the custody's record, with a header", kColumns) {}

  Result<CustodyRecord> Read() {
    for (;;) {
      LOCKSTEP_ASSIGN_OR_RETURN(const auto more, table_.Next());
      if (!more) {
        return record_;
      }
      std::size_t kind = 0;
      LOCKSTEP_RETURN_IF_ERROR(table_.ReadWord(kKind, kind));
      LOCKSTEP_RETURN_IF_ERROR(kind == kWithdrawal ? AddWithdrawal()
                               : kind == kHolding  ? AddHolding()
                                                   : AddDeposit(kind));
    }
  }

 private:
  enum Column : std::uint8_t {
    kKind,
    kId,
    kAccount,
    kAsset,
    kAmount,
    kTxId,
    kNetwork,
    kAddress,
    kTag,
    kTime
  };
  enum Kind : std::uint8_t { kWithdrawal, kDeposit, kPending, kReversed, kHolding };
  static constexpr std::array<std::string_view, 5> kKinds = {"withdrawal", "deposit", "pending",
                                                             "reversed", "holding"};
  static constexpr std::array kColumns = {TableColumn{.name = "kind", .words = kKinds},
                                          TableColumn{.name = "id"},
                                          TableColumn{.name = "account"},
                                          TableColumn{.name = "asset"},
                                          TableColumn{.name = "amount"},
                                          TableColumn{.name = "txId"},
                                          TableColumn{.name = "network", .may_be_missing = true},
                                          TableColumn{.name = "address", .may_be_missing = true},
                                          TableColumn{.name = "tag", .may_be_missing = true},
                                          TableColumn{.name = "time", .may_be_missing = true}};

  Status AddWithdrawal() {
    CustodyRecord::Withdrawal& row = record_.withdrawals.emplace_back();
    LOCKSTEP_ASSIGN_OR_RETURN(row.id, Id(kId));
    LOCKSTEP_ASSIGN_OR_RETURN(row.account, Id(kAccount));
    LOCKSTEP_ASSIGN_OR_RETURN(row.asset, Text(kAsset));
    LOCKSTEP_ASSIGN_OR_RETURN(row.amount, Amount());
    LOCKSTEP_ASSIGN_OR_RETURN(row.transaction, Text(kTxId));
    return withdrawals_.insert(row.id).second ? Status::Ok()
                                              : lines_.LineError("the withdrawal is listed twice");
  }

  Status AddDeposit(std::size_t kind) {
    CustodyRecord::Deposit& row = record_.deposits.emplace_back();
    row.is_pending = kind == kPending;
    row.is_reversed = kind == kReversed;
    LOCKSTEP_ASSIGN_OR_RETURN(row.id, Text(kId));
    const bool has_exponent = row.id.find_first_not_of("0123456789.,eE+") == std::string::npos &&
                              (row.id.contains("E+") || row.id.contains("e+"));
    LOCKSTEP_RETURN_IF_ERROR(Require(!has_exponent, kId, " must have all its digits"));
    LOCKSTEP_ASSIGN_OR_RETURN(row.asset, Text(kAsset));
    LOCKSTEP_ASSIGN_OR_RETURN(row.amount, Amount());
    LOCKSTEP_ASSIGN_OR_RETURN(row.network, Text(kNetwork));
    row.address = table_.Field(kAddress);
    row.tag = table_.Field(kTag);
    if (row.address.empty() || !table_.Field(kAccount).empty()) {
      LOCKSTEP_ASSIGN_OR_RETURN(row.account, Id(kAccount));
    }
    if (!table_.Field(kTime).empty()) {
      std::int64_t time_ns = ParseUtcTime(table_.Field(kTime)).value_or(0);
      LOCKSTEP_RETURN_IF_ERROR(Require(time_ns > 0 || table_.ReadTime(kTime, time_ns).ok(), kTime,
                                       " must be a Unix time, or like 2026-05-01T12:00:00Z"));
      row.time_ms = time_ns / kNsPerMs;
    }
    return deposits_.insert(row.id).second ? Status::Ok()
                                           : lines_.LineError("the deposit is listed twice");
  }

  Status AddHolding() {
    LOCKSTEP_ASSIGN_OR_RETURN(const auto asset, Text(kAsset));
    LOCKSTEP_ASSIGN_OR_RETURN(const auto amount, Amount(true));
    return record_.holdings.emplace(asset, amount).second
               ? Status::Ok()
               : lines_.LineError("the asset has a second holding: give one total");
  }

  [[nodiscard]] Status Require(bool holds, Column column, const char* problem) const {
    return holds ? Status::Ok() : lines_.LineError(std::string(kColumns[column].name) + problem);
  }

  [[nodiscard]] Result<std::string> Text(Column column) const {
    LOCKSTEP_RETURN_IF_ERROR(Require(!table_.Field(column).empty(), column, " is missing"));
    return std::string(table_.Field(column));
  }

  // Rejects an exponent: a spreadsheet that writes one has rounded the id.
  [[nodiscard]] Result<std::uint64_t> Id(Column column) const {
    std::int64_t id = 0;
    const bool is_valid =
        ParseDecimal(table_.Field(column), 0, id) == DecimalError::kNone && id > 0;
    LOCKSTEP_RETURN_IF_ERROR(
        Require(is_valid, column, " must be a whole number above 0, with all its digits"));
    return static_cast<std::uint64_t>(id);
  }

  [[nodiscard]] Result<std::string> Amount(bool may_be_zero = false) const {
    constexpr int kScale = 8;
    std::string amount;
    LOCKSTEP_RETURN_IF_ERROR(table_.ReadFigure(kAmount, kScale, amount));
    LOCKSTEP_RETURN_IF_ERROR(Require(may_be_zero || amount != "0", kAmount, " must be above 0"));
    ExactAmount exact;
    const DecimalError error = ParseExactAmount(amount, kScale, exact);
    LOCKSTEP_RETURN_IF_ERROR(
        Require(error == DecimalError::kNone || error == DecimalError::kOutOfRange, kAmount,
                " has too many digits"));
    // An asset with a smaller scale can have larger amounts.
    return error == DecimalError::kNone ? ExactAmountText(exact, kScale) : amount;
  }

  LineReader& lines_;
  TableReader table_;
  CustodyRecord record_;
  std::set<std::uint64_t> withdrawals_;
  std::set<std::string> deposits_;
};

// A spreadsheet keeps 15 digits of a number, and writes zeros for the rest.
class LongIds {
 public:
  void Add(std::string_view id) {
    constexpr std::size_t kKeptDigits = 15;
    if (id.size() > kKeptDigits && id.find_first_not_of("0123456789") == std::string_view::npos) {
      has_any_ = true;
      has_exact_ = has_exact_ || id.find_first_not_of('0', kKeptDigits) != std::string_view::npos;
    }
  }
  [[nodiscard]] bool LookRounded() const { return has_any_ && !has_exact_; }

 private:
  bool has_any_ = false;
  bool has_exact_ = false;
};

// False for a pipe, which cannot be read again, and for gzip, which has its own check.
bool EndsWithinLine(const std::string& path) {
  if (std::error_code error; !std::filesystem::is_regular_file(path, error)) {
    return false;
  }
  constexpr int kGzipFirstByte = 0x1f;
  std::ifstream file(path, std::ios::binary);
  if (file.get() == kGzipFirstByte) {
    return false;
  }
  int last = file.seekg(-1, std::ios::end).get();
  if (last == 0) {  // UTF-16
    last = file.seekg(-2, std::ios::end).get();
  }
  return last != '\n' && last != '\r';
}

// Returns empty if each payment's asset has one.
std::string AssetWithoutHolding(const CustodyRecord& record) {
  const auto lacks = [&](const auto& row) { return !record.holdings.contains(row.asset); };
  if (const auto row = std::ranges::find_if(record.withdrawals, lacks);
      row != record.withdrawals.end()) {
    return row->asset;
  }
  const auto row = std::ranges::find_if(record.deposits, lacks);
  return row == record.deposits.end() ? "" : row->asset;
}

// Returns empty if the file looks whole.
std::string SignOfDamagedRecord(const std::string& path, const CustodyRecord& record) {
  LongIds withdrawals;
  LongIds deposits;
  LongIds accounts;
  for (const CustodyRecord::Withdrawal& row : record.withdrawals) {
    withdrawals.Add(std::to_string(row.id));
    accounts.Add(std::to_string(row.account));
  }
  for (const CustodyRecord::Deposit& row : record.deposits) {
    deposits.Add(row.id);
    accounts.Add(std::to_string(row.account));
  }
  if (withdrawals.LookRounded() || deposits.LookRounded() || accounts.LookRounded()) {
    return "the ids look rounded to 15 digits, as by a spreadsheet";
  }
  if (record.withdrawals.empty() && record.deposits.empty()) {
    return "the file has no payments";
  }
  if (EndsWithinLine(path)) {
    return "the last line has no line break, so the file may be cut off";
  }
  const std::string asset = AssetWithoutHolding(record);
  return asset.empty() ? "" : "no row of the kind 'holding' says how much " + asset + " is left";
}

}  // namespace

Result<CustodyRecord> ReadCustodyRecord(const std::string& path, bool is_trusted) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto lines, LineReader::Open(path));
  // A failed export must not pass for a record without payments.
  for (std::string_view line; Trimmed(line).empty();) {
    LOCKSTEP_ASSIGN_OR_RETURN(const auto more, lines->Next(line));
    if (!more) {
      return Error(StatusCode::kInvalidArgument, path + ": the file is empty");
    }
  }
  lines->Repeat();
  LOCKSTEP_ASSIGN_OR_RETURN(auto record, CustodyRecordReader(*lines).Read());
  if (const std::string sign = SignOfDamagedRecord(path, record); !sign.empty() && !is_trusted) {
    return Error(StatusCode::kInvalidArgument,
                 path + ": " + sign + ". Export it again, or add --trust-file if it is right");
  }
  return record;
}

}  // namespace lockstep
