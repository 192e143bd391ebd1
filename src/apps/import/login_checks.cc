// Reads the password hashes and authenticator secrets in an import's file of users.
//
// No message shows such a field.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "apps/import/exchange_facts.h"
#include "apps/import/import_checks.h"
#include "apps/import/import_files.h"
#include "base/ascii.h"
#include "base/hex.h"
#include "services/auth/credentials/foreign_password.h"
#include "services/auth/credentials/totp.h"
#include "services/auth/user_import.h"

namespace lockstep {
namespace {

std::string TotpSecretOf(ImportFile& file, const ImportFile::Row& row) {
  constexpr auto kNo = std::to_array<std::string_view>({"0", "0.0", "f", "false", "n", "no"});
  constexpr auto kYes = std::to_array<std::string_view>({"1", "1.0", "t", "true", "y", "yes"});
  const std::string flag = LowerCase(file.Field(row, "hasTotp"));
  if (std::ranges::count(kNo, flag) != 0) {
    return {};  // the user may have a secret, but has never confirmed it
  }
  if (!flag.empty() && std::ranges::count(kYes, flag) == 0) {
    file.AddError(row, "hasTotp", "must be true or false");
  }
  std::string base32 = UpperCaseName(file.Field(row, "totpSecret"));
  std::erase(base32, ' ');
  const std::string hex = LowerCase(file.Field(row, "totpSecretHex"));
  if (base32.empty() && hex.empty()) {
    const bool has_one = !flag.empty() || !file.Field(row, "encryptedTotpSecret").empty();
    return has_one ? std::string(ImportedLogin::kLostSecret) : "";
  }
  const ImportedLogin login{.totp_secret = base32.empty() ? hex : HexEncode(Base32Decode(base32))};
  if (login.totp_secret.empty() || !login.IsValid()) {
    file.AddError(row.line,
                  "the authenticator's secret must have 10 to 64 bytes: totpSecret in base32, or "
                  "totpSecretHex. If it is encrypted, decrypt it first");
  }
  return login.totp_secret;
}

// As macOS and word processors write them: U+0300 to U+033F, U+2018 and U+2019.
bool HasRestyledCharacter(std::string_view name) {
  return name.contains('\xCC') || name.contains("\u2018") || name.contains("\u2019");
}

}  // namespace

void CheckLogins(ImportFile& users, const ExchangeFacts& facts, PlannedCustomers& planned) {
  std::map<std::string_view, std::vector<std::uint64_t>> lines_by_notice;
  for (const ImportFile::Row& row : users.table().rows) {
    const auto notice = [&](std::string_view text) { lines_by_notice[text].push_back(row.line); };
    ImportedLogin login{users.Field(row, "passwordHash"), TotpSecretOf(users, row)};
    if (!login.password_hash.empty() && !IsForeignHash(login.password_hash)) {
      notice("have a password that cannot move, and need a one-time code");
      login.password_hash.clear();
    }
    if (login.totp_secret == ImportedLogin::kLostSecret) {
      notice("have an authenticator without its secret, and cannot log in until it is reset");
    }
    const std::string name = LowerCase(users.Field(row, "user"));
    if (HasRestyledCharacter(name)) {
      notice("have a curly quote or a separate accent in their name, and must type it that way");
    }
    const auto known = facts.users.find(name);
    const std::string id = login.Id();
    if (known != facts.users.end() && !known->second.login_id.empty() &&
        known->second.login_id != id) {
      if (!id.empty() || !users.Heading("passwordHash").empty()) {
        users.AddError(row.line, "this user was imported with another password or authenticator");
      } else {
        notice("were imported with a password or an authenticator that this file lacks");
      }
    } else if (known != facts.users.end() && known->second.login_id != id &&
               !known->second.awaits_code) {
      notice("have used their code, so neither their old password nor their authenticator moves");
    } else if (!id.empty()) {
      planned.logins.emplace(name, std::move(login));
    }
  }
  for (const auto& [text, lines] : lines_by_notice) {
    planned.notices.push_back(fmt::format("{}: {} users {}. The first is on line {}", users.path(),
                                          lines.size(), text, lines.front()));
  }
}

}  // namespace lockstep
