// The checks of users, balances and deposit addresses.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <initializer_list>
#include <optional>
#include <string_view>
#include <unordered_set>
#include <utility>
#include <vector>

#include "apps/import/import_checks.h"
#include "base/ascii.h"
#include "base/limits.h"
#include "base/os/text_encoding.h"
#include "base/strings.h"
#include "services/auth/user_service.h"

namespace lockstep {
namespace {

constexpr char kShownAsNumber[] =
    "was changed by a program that took it for a number: export the column as text";

// As in 4.91701E+11.
bool IsRoundedToExponent(std::string_view text) {
  return !text.empty() && IsDigit(text.front()) && (text.contains("E+") || text.contains("e+")) &&
         text.find_first_not_of("0123456789.,eE+") == std::string_view::npos;
}

// As in 12345.0, which pandas writes in a column of integers with gaps.
bool IsIntegerWithPoint(std::string_view text) {
  return text.ends_with(".0") && text.find_first_not_of("0123456789") == text.size() - 2;
}

// As in 123.456.789.
bool IsIntegerInGroups(std::string_view text) {
  const auto groups = SplitAt(text, '.');
  return groups.size() > 1 && groups[0].size() <= 3 &&
         text.find_first_not_of("0123456789.") == std::string_view::npos &&
         std::all_of(groups.begin() + 1, groups.end(),
                     [](auto group) { return group.size() == 3; });
}

bool WasTakenForNumber(std::string_view text) {
  return IsRoundedToExponent(text) || IsIntegerWithPoint(text) || IsIntegerInGroups(text);
}

// What programs write for a missing value, and a spreadsheet for an error.
bool IsPlaceholder(std::string_view text) {
  constexpr auto kWords = std::to_array<std::string_view>(
      {"-", "na", "n/a", "nan", "null", "none", "nil", "undefined", "inf", "-inf", "infinity"});
  return std::ranges::count(kWords, LowerCase(text)) != 0 ||
         (text.starts_with('#') && text.find_first_of("!?/") != std::string_view::npos);
}

std::string JoiningId(const ImportFile& file, const ImportFile::Row& row) {
  const std::string& id = file.Field(row, "userId");
  return IsIntegerWithPoint(id) ? id.substr(0, id.size() - 2) : id;
}

// A freeze does not move, so a banned user would get a code and an active account.
void CheckIsActive(ImportFile& file, const ImportFile::Row& row) {
  const auto check = [&](std::string_view column, std::initializer_list<std::string_view> words) {
    const std::string text = LowerCase(file.Field(row, column));
    if (!text.empty() && std::ranges::count(words, text) == 0) {
      file.AddError(row, column,
                    "may mark a banned user, who would be active here. Empty the field once you "
                    "have noted whose code to withhold, and empty the password too");
    }
  };
  check("status", {"active", "enabled", "normal"});
  check("disabled", {"0", "f", "false", "n", "no"});
}

class CustomerChecks {
 public:
  CustomerChecks(ImportFiles& files, const ExchangeFacts& facts, const PlannedListings& listings,
                 const std::string& import_name)
      : files_(files), facts_(facts), listings_(listings), import_name_(import_name) {}

  PlannedCustomers Run() {
    for (const Row& row : files_.users.table().rows) {
      CheckUser(files_.users, row);
      CheckIsActive(files_.users, row);
    }
    CheckLogins(files_.users, facts_, planned_);
    // A login takes up to a quarter of a user's room.
    CheckImportRoom(files_.users,
                    planned_.new_users + std::min(planned_.new_users, planned_.logins.size()) / 4,
                    facts_.user_room.value_or(INT64_MAX), "users", "[auth] store_mib");
    if (NamesUsers(files_.balances)) {
      CheckBalances(files_.balances);
    }
    if (NamesUsers(files_.addresses)) {
      for (const Row& row : files_.addresses.table().rows) {
        CheckAddress(files_.addresses, row);
      }
    }
    CheckPools();
    return std::move(planned_);
  }

 private:
  using Row = ImportFile::Row;
  using Lines = std::unordered_map<std::string, std::uint64_t>;

  // ---- users ----

  [[nodiscard]] std::uint64_t AccountOf(const std::string& user) const {
    const auto known = facts_.users.find(user);
    return known == facts_.users.end() || known->second.import_name != import_name_
               ? 0
               : known->second.account;
  }

  void CheckUser(ImportFile& file, const Row& row) {
    const std::string name = LowerCase(file.Field(row, "user"));
    if (const std::string id = JoiningId(file, row); IsRoundedToExponent(id)) {
      file.AddError(row, "userId", kShownAsNumber);
    } else if (!id.empty() &&
               CheckIsFirst(file, row.line, id, "the id " + PrintableText(id), id_lines_)) {
      names_by_id_.emplace(id, name);
    }
    if (!file.Text(row, "user") ||
        !CheckIsFirst(file, row.line, name, PrintableText(name), user_lines_)) {
      return;
    }
    const auto known = facts_.users.find(name);
    if (WasTakenForNumber(name)) {
      file.AddError(row, "user", kShownAsNumber);
    } else if (const auto valid = UserName(name); !valid) {
      file.AddError(row, "user", "is invalid. " + valid.error().message);
    } else if (known != facts_.users.end() && AccountOf(name) == 0) {
      const std::string& other = known->second.import_name;
      file.AddError(row, "user",
                    other.empty() ? "belongs to somebody who has registered: choose another name"
                                  : "belongs to a user of the import '" + other + "'");
    }
    planned_.users.push_back(name);
    planned_.new_users += known == facts_.users.end() ? 1U : 0U;
  }

  // Whether the file has rows, and a column that says whose they are.
  bool NamesUsers(ImportFile& file) const {
    const std::string_view id = file.Heading("userId");
    const auto is_that_id = [id](const std::string& other) { return IsSameHeading(other, id); };
    if (file.table().rows.empty()) {
      return false;
    }
    if (id.empty() && file.Heading("user").empty()) {
      file.AddError(file.table().header_line, "the table has no column 'user' or 'userId'");
      return false;
    }
    if (!id.empty() && std::ranges::any_of(files_.users.table().other_headings, is_that_id)) {
      file.AddError(file.table().header_line,
                    "the users have several ids: call the right one 'userId' in both files");
      return false;
    }
    return true;
  }

  // Returns nullopt after an error.
  std::optional<std::string> UserOf(ImportFile& file, const Row& row) {
    std::string name = LowerCase(file.Field(row, "user"));
    const std::string id = JoiningId(file, row);
    if (files_.users.is_unreadable()) {
      return name.empty() ? id : name;
    }
    if (!id.empty() && (name.empty() || !names_by_id_.empty())) {
      const auto found = names_by_id_.find(id);
      if (found != names_by_id_.end() && (name.empty() || name == found->second)) {
        return found->second;
      }
      file.AddError(row, "userId",
                    found == names_by_id_.end()
                        ? "is not in the file of users"
                        : "belongs to " + PrintableText(found->second) + " in the file of users");
      return std::nullopt;
    }
    if (user_lines_.contains(name) || AccountOf(name) != 0) {
      return name;
    }
    if (file.Text(row, "user")) {
      file.AddError(row, "user", "is not among this import's users");
    }
    return std::nullopt;
  }

  // ---- balances ----

  // Open orders do not move, so their funds become free.
  static std::optional<std::int64_t> BalanceOf(ImportFile& file, const Row& row,
                                               const AssetInfo& asset) {
    const auto amount = UnitsOf(file, row, "amount", asset);
    const std::string_view heading = file.Heading("amount");
    if (file.Field(row, "locked").empty() || IsSameHeading(heading, "total")) {
      return amount;
    }
    const auto locked = UnitsOf(file, row, "locked", asset);
    if (!amount || !locked) {
      return std::nullopt;
    }
    if (*locked != 0 && !IsSameHeading(heading, "free") && !IsSameHeading(heading, "available")) {
      file.AddError(
          row, "locked",
          fmt::format("may or may not be part of '{}': call that column 'total' or 'free'",
                      PrintableText(heading)));
      return std::nullopt;
    }
    return *amount + *locked;
  }

  const AssetInfo* AssetOf(ImportFile& file, const Row& row) const {
    const std::string name = AssetNameOf(file.Field(row, "asset"), facts_);
    if (const auto asset = listings_.assets.find(name); asset != listings_.assets.end()) {
      return &asset->second;
    }
    if (file.Text(row, "asset") && !files_.assets.is_unreadable() &&
        std::ranges::count(listings_.faulty_assets, name) == 0) {
      file.AddError(row, "asset", "is neither on the exchange nor in the file of assets");
    }
    return nullptr;
  }

  void CheckBalance(ImportFile& file, const Row& row, OpeningAmounts& unlisted) {
    const auto user = UserOf(file, row);
    const AssetInfo* const asset = AssetOf(file, row);
    if (asset == nullptr) {
      static_cast<void>(file.Decimal(row, "amount", limits::kMaxScale));
      return;
    }
    const auto units = BalanceOf(file, row, *asset);
    if (!user ||
        !CheckIsFirst(file, row.line, *user + " " + asset->name,
                      "the " + asset->name + " of " + PrintableText(*user), balance_lines_)) {
      return;
    }
    const auto credited = unlisted.extract({AccountOf(*user), asset->name});
    if (credited && units && credited.mapped() != *units) {
      file.AddError(
          row.line,
          fmt::format("an earlier run has credited {} {} to {}. Put that amount back, and "
                      "correct it with `admin deposit` or `admin withdraw`",
                      AmountText(credited.mapped(), asset->scale), asset->name, *user));
    }
    if (units.value_or(0) == 0) {
      return;
    }
    PlannedCustomers::Total& total = planned_.totals[asset->name];
    total.units += *units;
    total.credited_units += credited ? credited.mapped() : 0;
    ++total.rows;
    planned_.balances.push_back({*user, asset->name, *units});
    if (!credited) {
      ++planned_.new_balances;
      users_with_rows_.insert(*user);
    }
  }

  void CheckBalances(ImportFile& file) {
    // Each would be a second amount, which the import would leave out.
    for (const std::string& other : file.table().other_headings) {
      if (std::ranges::any_of(std::to_array({"balance", "total", "free", "available"}),
                              [&](const char* amount) { return IsSameHeading(other, amount); })) {
        file.AddError(file.table().header_line, "both 'amount' and '" + PrintableText(other) +
                                                    "' may be the balance: remove one");
      }
    }
    OpeningAmounts unlisted = facts_.credited;
    for (const Row& row : file.table().rows) {
      CheckBalance(file, row, unlisted);
    }
    ReportUnlisted(file, unlisted);
    for (const auto& [name, total] : planned_.totals) {
      const auto known = facts_.deposit_room.find(name);
      const std::int64_t room =
          known == facts_.deposit_room.end() ? limits::kMaxAmount : known->second;
      if (const int scale = listings_.assets.at(name).scale;
          total.units - total.credited_units > room) {
        file.AddError(0,
                      fmt::format("the balances add {} {}, but its ceiling leaves room for {}. An "
                                  "asset with a smaller scale holds more",
                                  AmountText(total.units - total.credited_units, scale), name,
                                  AmountText(room, scale)));
      }
    }
  }

  // A customer who was renamed in the files, or whose user is lost, would be credited twice.
  void ReportUnlisted(ImportFile& file, const OpeningAmounts& unlisted) const {
    if (files_.users.is_unreadable()) {
      return;
    }
    std::unordered_map<std::uint64_t, std::string_view> names;
    for (const auto& [name, user] : facts_.users) {
      names.emplace(user.account, name);
    }
    for (const auto& [key, units] : facts_.credited_by_all) {
      const auto& [account, asset] = key;
      const auto name = names.find(account);
      if (name != names.end() && !unlisted.contains(key)) {
        continue;
      }
      const std::string credit = "an earlier run has credited " +
                                 AmountText(units, listings_.assets.at(asset).scale) + " " + asset;
      file.AddError(0,
                    name == names.end()
                        ? fmt::format("{} to account {}, whose user the Auth service has lost. A "
                                      "new import could credit it twice: restore that store",
                                      credit, account)
                        : fmt::format("{} to {}, but the row is gone. Put it back, or give other "
                                      "customers their own --name",
                                      credit, name->second));
    }
  }

  // ---- addresses ----

  // Returns the exchange's spelling; nullopt after an error.
  std::optional<std::string> NetworkOf(ImportFile& file, const Row& row) const {
    auto network = file.Text(row, "network");
    if (!network || facts_.networks.contains(*network)) {
      return network;
    }
    const auto matches = [&](const auto& one) { return EqualsIgnoringCase(one.first, *network); };
    if (std::ranges::count_if(facts_.networks, matches) == 1) {
      return std::ranges::find_if(facts_.networks, matches)->first;
    }
    file.AddError(row, "network",
                  "has no terms: import the assets, then run `admin custody terms`");
    return std::nullopt;
  }

  static bool CheckAddressText(ImportFile& file, const Row& row, std::string_view column,
                               std::size_t max_bytes) {
    const std::string& text = file.Field(row, column);
    if (WasTakenForNumber(text)) {
      file.AddError(row, column, kShownAsNumber);
    } else if (!IsPaymentText(text, max_bytes)) {
      file.AddError(row, column,
                    fmt::format("must be up to {} visible ASCII characters, without quotes, commas "
                                "and semicolons",
                                max_bytes));
    } else if (IsPlaceholder(text)) {
      file.AddError(row, column, "may stand for a missing value: leave such a field empty");
    } else {
      return true;
    }
    return false;
  }

  void CheckAddress(ImportFile& file, const Row& row) {
    const auto user = UserOf(file, row);
    const auto network = NetworkOf(file, row);
    const bool has_address = file.Text(row, "address") &&
                             CheckAddressText(file, row, "address", kMaxPaymentAddressBytes);
    if (!CheckAddressText(file, row, "tag", kMaxAddressTagBytes) || !has_address || !user ||
        !network) {
      return;
    }
    const PaymentAddress address{.network = {*network},
                                 .address = {file.Field(row, "address")},
                                 .tag = {file.Field(row, "tag")}};
    if (const auto problem = ProblemOfAddress(facts_.networks.at(*network), address);
        !problem.empty()) {
      return file.AddError(row.line, problem);
    }
    const auto use = tag_uses_
                         .try_emplace(KeyOfAddress({address.network, address.address}),
                                      !address.tag.view().empty(), row.line)
                         .first;
    // Its owner would get all the deposits of customers who forget their tag.
    if (use->second.first == address.tag.view().empty()) {
      return file.AddError(row.line,
                           fmt::format("the address is both with and without a tag: see line {}",
                                       use->second.second));
    }
    const std::string key = KeyOfAddress(address);
    // Other systems list a customer's address once for each asset on the network.
    const auto [own, is_first] =
        addresses_of_users_.try_emplace(*user + " " + *network, key, row.line);
    if (!is_first && own->second.first != key) {
      file.AddError(row.line, fmt::format("{} has another address on {} on line {}",
                                          PrintableText(*user), *network, own->second.second));
    }
    if (!is_first || !CheckIsFirst(file, row.line, key, "the address", address_lines_)) {
      return;
    }
    const auto known = facts_.address_owners.find(key);
    const std::uint64_t owner = known == facts_.address_owners.end() ? 0 : known->second;
    if (owner == 0) {
      planned_.new_addresses.push_back({*user, address});
      users_with_rows_.insert(*user);
      unknown_addresses_ += known == facts_.address_owners.end() ? 1U : 0U;
    } else if (owner != AccountOf(*user)) {
      file.AddError(row, "address", fmt::format("belongs to account {}", owner));
    }
  }

  void CheckPools() {
    constexpr char kSetting[] = "[engine] max_accounts";
    std::unordered_set<std::uint64_t> with_row;
    for (const auto& [key, units] : facts_.credited) {
      with_row.insert(key.first);
    }
    for (const auto& [key, account] : facts_.address_owners) {
      with_row.insert(account);
    }
    with_row.erase(0);
    std::erase_if(users_with_rows_,
                  [&](const std::string& user) { return with_row.contains(AccountOf(user)); });
    const ClusterRoom& room = facts_.clusters.at(facts_.home).room;
    CheckImportRoom(files_.balances.path().empty() ? files_.addresses : files_.balances,
                    users_with_rows_.size(), room.accounts, "accounts", kSetting);
    // The plan and each user's cutoff take a receipt too.
    const std::size_t cutoffs =
        facts_.credited.empty() ? facts_.users.size() + planned_.new_users : planned_.new_users;
    CheckImportRoom(files_.balances,
                    planned_.new_balances == 0 ? 0 : planned_.new_balances + cutoffs + 1,
                    room.receipts, "receipts", kSetting);
    CheckImportRoom(files_.addresses, unknown_addresses_, room.addresses, "addresses", kSetting);
  }

  ImportFiles& files_;
  const ExchangeFacts& facts_;
  const PlannedListings& listings_;
  const std::string& import_name_;
  PlannedCustomers planned_;
  Lines user_lines_;
  Lines id_lines_;
  Lines balance_lines_;
  Lines address_lines_;
  std::unordered_map<std::string, std::string> names_by_id_;
  // By user and network: the address's key and line.
  std::unordered_map<std::string, std::pair<std::string, std::uint64_t>> addresses_of_users_;
  // By address without its tag: whether its first row has a tag, and that row's line.
  std::unordered_map<std::string, std::pair<bool, std::uint64_t>> tag_uses_;
  std::unordered_set<std::string> users_with_rows_;  // whom this run gives a row in the engine
  std::size_t unknown_addresses_ = 0;
};

}  // namespace

PlannedCustomers CheckCustomers(ImportFiles& files, const ExchangeFacts& facts,
                                const PlannedListings& listings, const std::string& import_name) {
  return CustomerChecks(files, facts, listings, import_name).Run();
}

}  // namespace lockstep
