#include "node/dev/exchange_dev.h"

#include <sys/stat.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>
#include <string_view>
#include <utility>

#include "admin/actions/action_commands.h"
#include "auth/crypto/private_file.h"
#include "base/os/plain_text.h"
#include "client/command_builder.h"
#include "client/credentials.h"
#include "protocol/default_bounds.h"

namespace lockstep {
namespace {

constexpr std::uint32_t kUsdt = 1;
constexpr std::uint32_t kBtc = 2;
constexpr std::uint32_t kEth = 3;
constexpr std::uint8_t kScale = 8;
constexpr std::int64_t kUnit = 100'000'000;  // 10^kScale
constexpr std::uint64_t kMakerAccount = 1;
constexpr std::uint64_t kTakerAccount = 2;
constexpr std::array<std::uint64_t, 3> kFeedAccounts = {901, 902, 903};
constexpr std::uint64_t kVisitorAccount = 999;
constexpr std::uint64_t kAdminAccount = 1'000;
constexpr std::uint64_t kSource = 1;  // source of the first deposits
constexpr std::uint64_t kVisitorSource = 999;
constexpr std::int32_t kFeePpm = 1'000;
constexpr std::int64_t kMinNotional = 5 * kUnit;
constexpr std::string_view kKeyBegin = R"({"apiKey":")";
constexpr std::string_view kKeyEnd = R"(","secretKey":")";

class Submitter {
 public:
  explicit Submitter(const std::function<bool(std::span<const std::byte>)>& submit)
      : submit_(submit) {}

  void operator()(std::span<const std::byte> command) {
    failed_ = failed_ || !submit_(command);
    ++count_;
  }
  [[nodiscard]] bool failed() const { return failed_; }
  [[nodiscard]] std::size_t count() const { return count_; }

 private:
  const std::function<bool(std::span<const std::byte>)>& submit_;
  bool failed_ = false;
  std::size_t count_ = 0;
};

// Uses the same default upper limits as a symbol that an operator creates.
AdminCommand CreateSymbol(std::uint32_t symbol, std::string name, std::uint32_t base,
                          std::uint8_t quantity_scale) {
  constexpr std::uint8_t kPriceScale = 2;
  const AssetInfo base_asset{.id = AssetId(base), .name = {}, .scale = kScale};
  const AssetInfo quote_asset{.id = AssetId(kUsdt), .name = {}, .scale = kScale};
  return AdminCommand::CreateSymbol(
      {.id = SymbolId(symbol),
       .name = std::move(name),
       .base = &base_asset,
       .quote = &quote_asset,
       .price_scale = kPriceScale,
       .quantity_scale = quantity_scale,
       .status = sbe::TradingStatus::TRADING,
       .rules = {.filters = {.max_price = DefaultUpperBound(kPriceScale),
                             .max_quantity = DefaultUpperBound(quantity_scale),
                             .min_notional = kMinNotional,
                             .max_notional = DefaultUpperBound(kScale)},
                 .maker_fee_ppm = kFeePpm,
                 .taker_fee_ppm = kFeePpm}},
      RequestId{});
}

bool Knows(const EmbeddedKeyStore& store, const KeysFile& keys) {
  return store.Find(keys.maker.api_key) && store.Find(keys.taker.api_key) &&
         store.Find(keys.admin.api_key);
}

Status EnsureKey(EmbeddedKeyStore& store, const std::string& path, std::uint64_t account,
                 std::uint32_t permissions) {
  if (const auto text = ReadTextFile(path)) {
    const std::size_t begin = text->find(kKeyBegin);
    const std::size_t end = text->find(kKeyEnd);
    if (begin == 0 && end != std::string::npos &&
        store.Find(std::string_view(*text).substr(kKeyBegin.size(), end - kKeyBegin.size()))) {
      return Status::Ok();
    }
  }
  LOCKSTEP_ASSIGN_OR_RETURN(const auto created, store.Create(AccountId(account), permissions));
  std::string text(kKeyBegin);
  text.append(created.api_key).append(kKeyEnd).append(created.api_secret).append("\"}");
  return WritePrivateFile(path, std::as_bytes(std::span(text)));
}

Status EnsureKeysFile(EmbeddedKeyStore& store, const std::string& path) {
  if (const auto keys = ReadKeysFile(path); keys && Knows(store, *keys)) {
    return chmod(path.c_str(), 0600) == 0
               ? Status::Ok()
               : Status(StatusCode::kIoError, path + ": " + std::strerror(errno));
  }
  constexpr std::uint32_t kTrader =
      kPermissionRead | kPermissionTrade | kPermissionTransfer | kPermissionWithdraw;
  struct Wanted {
    std::uint64_t account;
    std::uint32_t permissions;
    Credentials credentials;
  };
  std::array<Wanted, 3> wanted = {{{kMakerAccount, kTrader, {}},
                                   {kTakerAccount, kTrader, {}},
                                   {kAdminAccount, kPermissionRead | kPermissionAdmin, {}}}};
  for (Wanted& one : wanted) {
    LOCKSTEP_ASSIGN_OR_RETURN(const auto created,
                              store.Create(AccountId(one.account), one.permissions));
    one.credentials = {created.api_key, created.api_secret};
  }
  const std::string text =
      KeysFileText({wanted[0].credentials, wanted[1].credentials, wanted[2].credentials});
  return WritePrivateFile(path, std::as_bytes(std::span(text)));
}

}  // namespace

AccountNumbers DevAccounts(bool with_feeds) {
  AccountNumbers accounts = {kMakerAccount, kTakerAccount, kVisitorAccount, kAdminAccount};
  if (with_feeds) {
    accounts.insert(kFeedAccounts.begin(), kFeedAccounts.end());
  }
  return accounts;
}

Result<std::size_t> SubmitDevCommands(const std::function<bool(std::span<const std::byte>)>& submit,
                                      const std::string& symbols, const AccountNumbers& accounts) {
  // Requests with id 0 are not remembered, so a restart may repeat them.
  CommandBuilder commands = CommandBuilder::WithoutRequestIds();
  Submitter pass(submit);
  pass(commands.CreateAsset(kUsdt, "USDT", kScale));
  pass(commands.CreateAsset(kBtc, "BTC", kScale));
  pass(commands.CreateAsset(kEth, "ETH", kScale));
  if (symbols.contains("BTCUSDT")) {
    pass(CreateSymbol(1, "BTCUSDT", kBtc, 5).bytes());
  }
  if (symbols.contains("ETHUSDT")) {
    pass(CreateSymbol(2, "ETHUSDT", kEth, 4).bytes());
  }
  if (accounts.contains(kMakerAccount)) {
    std::uint64_t number = 0;
    for (const std::uint64_t account : {kMakerAccount, kTakerAccount}) {
      pass(commands.CreateAccount(account));
      pass(commands.Deposit(account, kUsdt, 1'000'000 * kUnit, kSource, ++number));
      pass(commands.Deposit(account, kBtc, 1'000 * kUnit, kSource, ++number));
      pass(commands.Deposit(account, kEth, 10'000 * kUnit, kSource, ++number));
    }
  }
  if (accounts.contains(kVisitorAccount)) {
    pass(commands.CreateAccount(kVisitorAccount));
    pass(commands.Deposit(kVisitorAccount, kUsdt, 100'000 * kUnit, kVisitorSource, 1));
    pass(commands.Deposit(kVisitorAccount, kBtc, kUnit, kVisitorSource, 2));
    pass(commands.Deposit(kVisitorAccount, kEth, 10 * kUnit, kVisitorSource, 3));
  }
  if (accounts.contains(kAdminAccount)) {
    pass(commands.CreateAccount(kAdminAccount));
  }
  for (const std::uint64_t account : kFeedAccounts) {
    if (accounts.contains(account)) {
      pass(commands.CreateAccount(account));
    }
  }
  if (pass.failed()) {
    return Error(StatusCode::kUnavailable, "the log accepts no commands");
  }
  return pass.count();
}

Result<AccountNumbers> EnsureDevKeys(EmbeddedKeyStore& store, const std::string& directory,
                                     bool with_feeds, const AccountNumbers& absent) {
  const auto may_use = [&](std::uint64_t account) {
    return absent.contains(account) || store.HasKeyOf(AccountId(account));
  };
  AccountNumbers accounts;
  Status status = Status::Ok();
  constexpr std::array kOfKeysFile = {kMakerAccount, kTakerAccount, kAdminAccount};
  if (std::ranges::all_of(kOfKeysFile, may_use)) {
    status = EnsureKeysFile(store, directory + "/" + kDevKeysFile);
    accounts.insert(kOfKeysFile.begin(), kOfKeysFile.end());
  }
  const auto ensure = [&](std::uint64_t account, const std::string& file,
                          std::uint32_t permissions) {
    if (status.ok() && may_use(account)) {
      status = EnsureKey(store, directory + "/" + file, account, permissions);
      accounts.insert(account);
    }
  };
  // With feeds there may be a contract, so the visitor must be able to fund a futures wallet.
  ensure(kVisitorAccount, kVisitorKeyFile,
         kPermissionRead | kPermissionTrade | (with_feeds ? kPermissionTransfer : 0U));
  if (with_feeds) {
    for (const std::uint64_t account : kFeedAccounts) {
      ensure(account, "feed-" + std::to_string(account) + ".json", kPermissionFeed);
    }
  }
  if (!status.ok()) {
    return std::unexpected(status);
  }
  return accounts;
}

}  // namespace lockstep
