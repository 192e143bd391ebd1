#include "apps/import/code_file.h"

#include <fcntl.h>
#include <fmt/chrono.h>
#include <sys/file.h>

#include <algorithm>
#include <array>
#include <ctime>
#include <filesystem>
#include <iterator>
#include <system_error>

#include "auth/crypto/private_file.h"
#include "base/ascii.h"
#include "base/os/text_encoding.h"
#include "base/strings.h"
#include "base/tables/named_table.h"
#include "base/time_units.h"
#include "services/auth/credentials/password_code.h"

namespace lockstep {
namespace {

constexpr auto kCodeColumns = std::to_array<NamedColumn>(
    {{"user", "", true}, {"code", "", true}, {"accountId", "", true}, {"expires", "", true}});

// A spreadsheet would take "+49…" for a formula, and "0012" or "1e5" for a number.
std::string CellOf(const std::string& user) {
  const bool needs_mark =
      (!IsAlphanumeric(user.front()) && static_cast<unsigned char>(user.front()) < 0x80) ||
      user.find_first_not_of("0123456789.+-e") == std::string::npos;
  std::string cell = needs_mark ? "'" : "";
  for (const char c : user) {
    cell.append(c == '"' ? 2 : 1, c);
  }
  return user.find_first_of("\",;|") == std::string::npos ? cell : '"' + cell + '"';
}

}  // namespace

Result<CodeFile> CodeFile::Open(const std::string& path, const KnownUsers& users, bool will_write) {
  CodeFile file;
  file.path_ = path;
  if (will_write) {
    LOCKSTEP_ASSIGN_OR_RETURN(file.lock_, OpenFile(path + ".lock", O_RDWR | O_CREAT));
    if (flock(file.lock_.get(), LOCK_EX | LOCK_NB) != 0) {
      return Error(StatusCode::kInvalidArgument, "another import is writing " + path);
    }
  }
  if (std::error_code error;
      !std::filesystem::exists(path, error) || std::filesystem::file_size(path, error) == 0) {
    return file;
  }
  const auto table = ReadNamedTable(path, kCodeColumns);
  if (!table || !table->bad_rows.empty() || !table->other_headings.empty() ||
      std::ranges::any_of(table->rows, [](const auto& row) { return row.fields[0].empty(); })) {
    return Error(
        StatusCode::kInvalidArgument,
        path + " is not an import's file of codes, so it stays as it is: name another file");
  }
  for (const NamedTable::Row& row : table->rows) {
    const std::string& name = row.fields[0];
    const Entry& entry = file.entries_[name] = {row.fields[1], row.fields[2], row.fields[3]};
    // After a restore, such a code may already have been used.
    if (!entry.account.empty() && !users.contains(name)) {
      return Error(StatusCode::kInvalidArgument,
                   fmt::format("{}:{}: the exchange has no user {}. These codes are from another "
                               "exchange, or from before a restore: name a new file",
                               path, row.line, PrintableText(name)));
    }
  }
  return file;
}

bool CodeFile::HasValidCode(const ListedUser& user) const {
  const auto entry = entries_.find(user.name);
  return entry != entries_.end() &&
         IdOfPasswordCode(HashOfPasswordCode(user.name, entry->second.code)) == user.code_id;
}

std::string CodeFile::CodeForNewUser(const std::string& user) {
  const auto entry = entries_.find(user);
  return entry == entries_.end() || entry->second.code.size() != NewPasswordCode().size()
             ? ReplaceCode(user)
             : HashOfPasswordCode(user, entry->second.code);
}

std::string CodeFile::ReplaceCode(const std::string& user) {
  const Entry& entry = entries_[user] = {.code = NewPasswordCode()};
  return HashOfPasswordCode(user, entry.code);
}

void CodeFile::Confirm(const KnownUsers& users) {
  for (auto entry = entries_.begin(); entry != entries_.end();) {
    const auto user = users.find(entry->first);
    if (user != users.end() && HasValidCode(user->second)) {
      entry->second.account = std::to_string(user->second.account);
      entry->second.expires =
          fmt::format("{:%Y-%m-%dT%H:%M:%SZ}",
                      fmt::gmtime(std::time_t{user->second.code_expires_ms / kMsPerSecond}));
    }
    entry = user != users.end() && entry->second.account.empty() ? entries_.erase(entry)
                                                                 : std::next(entry);
  }
}

Status CodeFile::Save() const {
  std::string text = "user,code,accountId,expires\n";
  for (const auto& [user, entry] : entries_) {
    text += fmt::format("{},{},{},{}\n", CellOf(user), entry.code, entry.account, entry.expires);
  }
  return path_.empty() ? Status::Ok() : WritePrivateFile(path_, AsBytes(text));
}

}  // namespace lockstep
