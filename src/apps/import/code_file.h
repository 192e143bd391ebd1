// The file in which the operator gets the imported users' one-time codes.
//
// Shape: CSV with the columns user, code, accountId and expires, and mode 0600. A code is on disk
// before the Auth service sees its hash, so a kill loses none. The last two columns stay empty until
// the service has confirmed the code.
// Threads: one. Two processes cannot have the same file open for writing.
#pragma once

#include <map>
#include <string>

#include "apps/import/exchange_facts.h"
#include "base/os/posix_file.h"
#include "base/status.h"

namespace lockstep {

class CodeFile {
 public:
  // A missing file has no codes. kInvalidArgument: the file has another content, is in use, or has
  // codes of users that the exchange lacks.
  [[nodiscard]] static Result<CodeFile> Open(const std::string& path, const KnownUsers& users,
                                             bool will_write);

  // Whether the user can set a password with this file's code.
  [[nodiscard]] bool HasValidCode(const ListedUser& user) const;
  // Both return the code's hash. CodeForNewUser reuses the file's code, because a killed run's
  // request with that code may still arrive.
  [[nodiscard]] std::string CodeForNewUser(const std::string& user);
  [[nodiscard]] std::string ReplaceCode(const std::string& user);
  // Fills in the rows whose code the Auth service has. Drops an existing user's unconfirmed code.
  void Confirm(const KnownUsers& users);
  // Replaces the file atomically. kIoError.
  [[nodiscard]] Status Save() const;

 private:
  struct Entry {
    std::string code = {};
    std::string account = {};
    std::string expires = {};
  };

  std::string path_;
  FileDescriptor lock_;
  std::map<std::string, Entry> entries_;
};

}  // namespace lockstep
