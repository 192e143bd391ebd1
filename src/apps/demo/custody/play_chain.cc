#include "apps/demo/custody/play_chain.h"

#include <fmt/format.h>
#include <sqlite3.h>

#include <algorithm>
#include <array>
#include <cctype>
#include <cstddef>
#include <utility>

#include "base/hex.h"
#include "base/os/lost_pages.h"
#include "base/power_of_ten.h"
#include "protocol/decimal.h"

namespace lockstep {
namespace {

constexpr int kChainBusyMs = 60'000;
constexpr std::size_t kMaxAssetBytes = 16;
constexpr std::size_t kMaxAmountDigits = 12;
constexpr std::int64_t kOneCoin = PowerOfTen(kTextDecimals);

constexpr const char* kChainSchema = R"(
PRAGMA journal_mode = WAL;
PRAGMA synchronous = FULL;
CREATE TABLE IF NOT EXISTS transfers (id TEXT PRIMARY KEY, sender TEXT, address TEXT, tag TEXT, asset TEXT, amount TEXT);
CREATE TABLE IF NOT EXISTS wallet (claimant INTEGER);
CREATE TABLE IF NOT EXISTS holdings (asset TEXT PRIMARY KEY, amount TEXT);
CREATE TABLE IF NOT EXISTS addresses (address TEXT PRIMARY KEY);
CREATE TABLE IF NOT EXISTS unreported (id TEXT PRIMARY KEY);
CREATE TABLE IF NOT EXISTS payouts (withdrawal INTEGER PRIMARY KEY, content TEXT, transfer TEXT);
CREATE TABLE IF NOT EXISTS notes (payment TEXT PRIMARY KEY, account INTEGER, point TEXT);
INSERT INTO wallet SELECT 1 + abs(random() % 1000000000) WHERE NOT EXISTS (SELECT * FROM wallet);
)";

template <std::size_t Bytes>
std::string RandomHex() {
  std::array<std::byte, Bytes> bytes{};
  sqlite3_randomness(static_cast<int>(Bytes), bytes.data());
  return HexEncode(bytes);
}

bool IsPlayAddress(std::string_view address) {
  constexpr std::string_view kPrefix = "play";
  return address.size() > kPrefix.size() && address.starts_with(kPrefix) &&
         std::ranges::all_of(
             address, [](unsigned char c) { return std::isalnum(c) != 0 || c == '_' || c == '-'; });
}

bool IsPlayAsset(std::string_view asset) {
  return !asset.empty() && asset.size() <= kMaxAssetBytes &&
         asset.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_.-") == asset.npos;
}

// Returns 0 for malformed text. The chain's amounts can exceed the exchange's 64 bits.
Int128 PlayAmountE8(std::string_view text) {
  const std::size_t point = std::min(text.find('.'), text.size());
  std::int64_t whole = 0;
  std::int64_t fraction = 0;
  const bool is_valid = !text.starts_with('-') &&
                        ParseDecimal(text.substr(0, point), 0, whole) == DecimalError::kNone &&
                        ParseDecimal("0" + std::string(text.substr(point)), kTextDecimals,
                                     fraction) == DecimalError::kNone;
  return is_valid ? Int128{whole} * kOneCoin + fraction : 0;
}

std::string PlayAmountText(Int128 amount_e8) {
  return fmt::format("{}.{:08}", static_cast<std::int64_t>(amount_e8 / kOneCoin),
                     static_cast<std::int64_t>(amount_e8 % kOneCoin));
}

}  // namespace

PlayChain::PlayChain(std::string path, sqlite3* database)
    : path_(std::move(path)), database_(database, sqlite3_close) {}

Result<PlayChain> PlayChain::Open(const std::string& path, IfMissing if_missing) {
  LOCKSTEP_RETURN_IF_ERROR(RewriteLostPages(path + "-wal", EvictedPages::kBecomeZeros));
  LOCKSTEP_ASSIGN_OR_RETURN(const auto writing, LockOutRepairs(path + "-wal"));
  sqlite3* database = nullptr;
  const int creates = if_missing == IfMissing::kCreate ? SQLITE_OPEN_CREATE : 0;
  const int opened =
      sqlite3_open_v2(path.c_str(), &database, SQLITE_OPEN_READWRITE | creates, nullptr);
  PlayChain chain(path, database);
  if (opened != SQLITE_OK || sqlite3_busy_timeout(database, kChainBusyMs) != SQLITE_OK ||
      sqlite3_exec(database, kChainSchema, nullptr, nullptr, nullptr) != SQLITE_OK) {
    return Error(StatusCode::kIoError, path + ": " + sqlite3_errmsg(database));
  }
  LOCKSTEP_RETURN_IF_ERROR(chain.Transact([&] {
    for (const auto& row : chain.Sql("SELECT claimant FROM wallet")) {
      chain.claimant_ = row[0];
    }
  }));
  return chain;
}

Result<bool> PlayChain::HoldsFunds() {
  bool holds = false;
  LOCKSTEP_RETURN_IF_ERROR(Transact([&] { holds = !Sql("SELECT asset FROM holdings").empty(); }));
  return holds;
}

Result<std::string> PlayChain::NewAddress() {
  std::string address = "play" + RandomHex<12>();
  LOCKSTEP_RETURN_IF_ERROR(Transact([&] { Sql("INSERT INTO addresses VALUES (?)", {address}); }));
  return address;
}

Result<std::vector<PlayTransfer>> PlayChain::UnreportedDeposits() {
  std::vector<PlayTransfer> deposits;
  LOCKSTEP_RETURN_IF_ERROR(Transact([&] {
    for (const auto& row :
         Sql("SELECT id, address, asset, amount FROM unreported CROSS JOIN transfers USING (id)")) {
      deposits.push_back({.id = row[0], .address = row[1], .asset = row[2], .amount = row[3]});
    }
  }));
  return deposits;
}

Status PlayChain::MarkReported(const std::string& deposit) {
  return Transact([&] { Sql("DELETE FROM unreported WHERE id = ?", {deposit}); });
}

Status PlayChain::NotePayment(const PlayTransfer& payment, const std::string& point) {
  return Transact([&] {
    Sql("INSERT INTO notes VALUES (?, nullif(?, ''), ?) ON CONFLICT (payment) DO UPDATE SET point "
        "= excluded.point",
        {payment.id, payment.account, point});
  });
}

Result<std::string> PlayChain::LastPoint() {
  Rows rows;
  LOCKSTEP_RETURN_IF_ERROR(Transact([&] { rows = Sql("SELECT max(point) FROM notes"); }));
  return rows[0][0];
}

Result<std::optional<std::string>> PlayChain::PayOnce(const PlayTransfer& withdrawal) {
  const std::string content = fmt::format("{} {} to {} {}", withdrawal.amount, withdrawal.asset,
                                          withdrawal.address, withdrawal.tag);
  std::string transaction;
  LOCKSTEP_RETURN_IF_ERROR(Transact([&] {
    const Rows earlier =
        Sql("SELECT content, transfer FROM payouts WHERE withdrawal = ?", {withdrawal.id});
    if (!earlier.empty()) {
      transaction = earlier[0][1];
      if (earlier[0][0] != content) {
        Fail({StatusCode::kAlreadyExists, "the id was used for " + earlier[0][0]});
      }
      return;
    }
    if (IsPlayAddress(withdrawal.address)) {
      ChangeHoldings(withdrawal.asset, -PlayAmountE8(withdrawal.amount));
      transaction = AddTransfer("wallet", withdrawal);
    }
    Sql("INSERT INTO payouts VALUES (?, ?, nullif(?, ''))", {withdrawal.id, content, transaction});
  }));
  return transaction.empty() ? std::nullopt : std::optional(transaction);
}

Result<std::string> PlayChain::Send(std::string_view address, std::string_view asset,
                                    std::string_view amount) {
  if (!IsPlayAddress(address)) {
    return Error(StatusCode::kInvalidArgument,
                 fmt::format("'{}' is not a play address, such as play-alice", address));
  }
  if (!IsPlayAsset(asset)) {
    return Error(StatusCode::kInvalidArgument,
                 fmt::format("'{}' is not an asset's name, such as USDT", asset));
  }
  const Int128 amount_e8 = PlayAmountE8(amount);
  if (amount_e8 == 0 || amount.substr(0, amount.find('.')).size() > kMaxAmountDigits) {
    return Error(
        StatusCode::kInvalidArgument,
        fmt::format("'{}' is not a positive amount with at most 12 digits and 8 decimals", amount));
  }
  std::string transaction;
  LOCKSTEP_RETURN_IF_ERROR(Transact([&] {
    transaction = AddTransfer("outside", {.id = {},
                                          .address = std::string(address),
                                          .asset = std::string(asset),
                                          .amount = PlayAmountText(amount_e8)});
  }));
  return transaction;
}

std::string PlayChain::AddTransfer(std::string_view sender, const PlayTransfer& transfer) {
  std::string id = RandomHex<16>();
  Sql("INSERT INTO transfers VALUES (?, ?, ?, ?, ?, ?)",
      {id, sender, transfer.address, transfer.tag, transfer.asset, transfer.amount});
  const bool is_deposit =
      !Sql("SELECT address FROM addresses WHERE address = ?", {transfer.address}).empty();
  if (is_deposit) {
    Sql("INSERT INTO unreported VALUES (?)", {id});
  }
  if (is_deposit || transfer.address == kPlayReserve) {
    ChangeHoldings(transfer.asset, PlayAmountE8(transfer.amount));
  }
  return id;
}

void PlayChain::ChangeHoldings(const std::string& asset, Int128 change_e8) {
  const Rows held = Sql("SELECT amount FROM holdings WHERE asset = ?", {asset});
  const Int128 total_e8 = (held.empty() ? 0 : PlayAmountE8(held[0][0])) + change_e8;
  if (total_e8 < 0) {
    return Fail(
        {StatusCode::kUnavailable, fmt::format("the wallet is short of {} {}: send funds to {}",
                                               PlayAmountText(-total_e8), asset, kPlayReserve)});
  }
  Sql("REPLACE INTO holdings VALUES (?, ?)", {asset, PlayAmountText(total_e8)});
}

Status PlayChain::Transact(const std::function<void()>& work) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto writing, LockOutRepairs(path_ + "-wal"));
  Sql("BEGIN IMMEDIATE");
  work();
  Sql("COMMIT");
  if (!failure_.ok()) {
    sqlite3_exec(database_.get(), "ROLLBACK", nullptr, nullptr, nullptr);
  }
  return std::exchange(failure_, Status::Ok());
}

PlayChain::Rows PlayChain::Sql(const char* statement,
                               std::initializer_list<std::string_view> values) {
  if (!failure_.ok()) {
    return {};
  }
  sqlite3_stmt* prepared = nullptr;
  int code = sqlite3_prepare_v2(database_.get(), statement, -1, &prepared, nullptr);
  int place = 0;
  for (const std::string_view value : values) {
    sqlite3_bind_text(prepared, ++place, value.data(), static_cast<int>(value.size()), nullptr);
  }
  Rows rows;
  while (prepared != nullptr && (code = sqlite3_step(prepared)) == SQLITE_ROW) {
    auto& row = rows.emplace_back();
    for (int column = 0; column < sqlite3_column_count(prepared); ++column) {
      const auto* const text = reinterpret_cast<const char*>(sqlite3_column_text(prepared, column));
      row.emplace_back(text == nullptr ? "" : text);
    }
  }
  if (code != SQLITE_DONE) {
    Fail({StatusCode::kIoError, path_ + ": " + sqlite3_errmsg(database_.get())});
  }
  sqlite3_finalize(prepared);
  return rows;
}

void PlayChain::Fail(Status status) {
  if (failure_.ok()) {
    failure_ = std::move(status);
  }
}

}  // namespace lockstep
