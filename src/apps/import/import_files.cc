#include "apps/import/import_files.h"

#include <algorithm>
#include <array>
#include <utility>

#include "base/ascii.h"
#include "base/assert.h"
#include "base/os/text_encoding.h"

namespace lockstep {
namespace {

constexpr std::string_view kUserHeadings = "name username login email";
constexpr std::string_view kUserIdHeadings = "memberId customerId";
constexpr std::string_view kAssetHeadings = "currency currencyId coin code ticker symbol";

constexpr auto kAssetColumns = std::to_array<NamedColumn>({{"asset", kAssetHeadings, true},
                                                           {"scale", "decimals precision"},
                                                           {"supply"},
                                                           {"usdPrice"},
                                                           {"stepSize"}});
constexpr auto kAssetNumbers =
    std::to_array<std::string_view>({"scale", "supply", "usdPrice", "stepSize"});

constexpr auto kMarketColumns =
    std::to_array<NamedColumn>({{"symbol", "market pair", true},
                                {"baseAsset", "base baseUnit baseCurrency", true},
                                {"quoteAsset", "quote quoteUnit quoteCurrency", true},
                                {"priceScale", "pricePrecision"},
                                {"quantityScale", "quantityPrecision amountPrecision"},
                                {"tickSize"},
                                {"stepSize"},
                                {"price"},
                                {"minPrice"},
                                {"maxPrice"},
                                {"minQty", "minAmount"},
                                {"maxQty", "maxAmount"},
                                {"minNotional"},
                                {"maxNotional"},
                                {"makerFee"},
                                {"takerFee"},
                                {"status"},
                                {"cluster"}});
constexpr auto kMarketNumbers = std::to_array<std::string_view>(
    {"priceScale", "quantityScale", "tickSize", "stepSize", "price", "minPrice", "maxPrice",
     "minQty", "maxQty", "minNotional", "maxNotional", "makerFee", "takerFee"});

constexpr auto kUserColumns = std::to_array<NamedColumn>(
    {{"user", kUserHeadings, true},
     {"userId", "id memberId customerId"},
     {"status", "state"},
     {"disabled", "banned blocked frozen suspended"},
     {"passwordHash", "passwordDigest encryptedPassword password"},
     {"totpSecret", "otpSecret otpSecretKey"},
     {"totpSecretHex"},
     {"encryptedTotpSecret", "encryptedOtpSecret encryptedOtpSecretKey"},
     {"hasTotp", "otp otpEnabled otpRequiredForLogin totpEnabled twoFactorEnabled"}});

constexpr auto kBalanceColumns =
    std::to_array<NamedColumn>({{"user", kUserHeadings},
                                {"userId", kUserIdHeadings},
                                {"asset", kAssetHeadings, true},
                                {"amount", "balance total free available", true},
                                {"locked", "frozen freeze reserved hold"}});
constexpr auto kBalanceNumbers = std::to_array<std::string_view>({"amount", "locked"});

constexpr auto kTotalColumns = std::to_array<NamedColumn>(
    {{"asset", kAssetHeadings, true}, {"total", "sum amount balance", true}});
constexpr auto kTotalNumbers = std::to_array<std::string_view>({"total"});

constexpr auto kAddressColumns =
    std::to_array<NamedColumn>({{"user", kUserHeadings},
                                {"userId", kUserIdHeadings},
                                {"network", "chain blockchain", true},
                                {"address", "depositAddress", true},
                                {"tag", "memo addressTag destinationTag"}});

}  // namespace

ImportFile::ImportFile(std::string path, std::span<const NamedColumn> columns,
                       std::span<const std::string_view> numbers, std::optional<char> decimal_sign)
    : path_(std::move(path)), columns_(columns), numbers_(numbers), decimals_(',', decimal_sign) {
  auto table = path_.empty() ? NamedTable() : ReadNamedTable(path_, columns);
  if (!table) {
    is_unreadable_ = true;
    errors_.push_back({0, table.error().message()});
    return;
  }
  table_ = std::move(*table);
  for (const NamedTable::BadRow& row : table_.bad_rows) {
    AddError(row.line, row.problem);
  }
  // A failed export must not pass for an import of nothing.
  if (!path_.empty() && table_.rows.empty() && errors_.empty()) {
    AddError(table_.header_line, "the table has no rows");
  }
  decimals_ = ExactDecimals(table_.separator, decimal_sign);
  for (const Row& row : table_.rows) {
    for (const std::string_view column : numbers) {
      decimals_.Observe(Field(row, column));
    }
  }
}

std::size_t ImportFile::IndexOf(std::string_view column) const {
  const auto found = std::ranges::find(columns_, column, &NamedColumn::name);
  LOCKSTEP_ASSERT(found != columns_.end());
  return static_cast<std::size_t>(found - columns_.begin());
}

bool ImportFile::IsNumber(std::string_view column) const {
  return std::ranges::count(numbers_, column) != 0;
}

std::string_view ImportFile::Heading(std::string_view column) const {
  return table_.headings.empty() ? std::string_view() : table_.headings[IndexOf(column)];
}

const std::string& ImportFile::Field(const Row& row, std::string_view column) const {
  return row.fields[IndexOf(column)];
}

std::optional<std::string> ImportFile::Text(const Row& row, std::string_view column) {
  if (Field(row, column).empty()) {
    AddError(row.line, "the row has no " + std::string(column));
    return std::nullopt;
  }
  return Field(row, column);
}

std::optional<std::string> ImportFile::Decimal(const Row& row, std::string_view column, int scale) {
  const auto text = Text(row, column);
  if (!text) {
    return std::nullopt;
  }
  auto decimal = decimals_.Read(*text, scale);
  if (!decimal) {
    AddError(row, column, decimal.error().message());
    return std::nullopt;
  }
  return std::move(*decimal);
}

void ImportFile::AddError(std::uint64_t line, const std::string& problem) {
  errors_.push_back({line, path_ + (line == 0 ? "" : ":" + std::to_string(line)) + ": " + problem});
}

void ImportFile::AddError(const Row& row, std::string_view column, const std::string& problem) {
  AddError(row.line,
           std::string(column) + " '" + PrintableText(Field(row, column)) + "' " + problem);
}

std::vector<std::string> ImportFile::Errors() const {
  std::vector<NamedTable::BadRow> sorted = errors_;
  std::ranges::stable_sort(sorted, {}, [](const NamedTable::BadRow& error) {
    return error.line == 0 ? UINT64_MAX : error.line;
  });
  std::vector<std::string> texts;
  texts.reserve(sorted.size());
  for (NamedTable::BadRow& error : sorted) {
    texts.push_back(std::move(error.problem));
  }
  return texts;
}

ImportFiles::ImportFiles(const ImportOptions& options)
    : assets(options.assets, kAssetColumns, kAssetNumbers, options.decimal_sign),
      markets(options.markets, kMarketColumns, kMarketNumbers, options.decimal_sign),
      users(options.users, kUserColumns, {}, options.decimal_sign),
      balances(options.balances, kBalanceColumns, kBalanceNumbers, options.decimal_sign),
      addresses(options.addresses, kAddressColumns, {}, options.decimal_sign),
      totals(options.totals, kTotalColumns, kTotalNumbers, options.decimal_sign) {}

std::string UpperCaseName(std::string_view text) {
  std::string upper(text);
  for (char& c : upper) {
    c = IsLower(c) ? static_cast<char>(c - 'a' + 'A') : c;
  }
  return upper;
}

}  // namespace lockstep
