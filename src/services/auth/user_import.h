// Creates the users of an import, and lists users so that it can be repeated.
//
// Shape: each user remembers the name of the import that created it, and an import changes no other
// user. The operator's tool creates the one-time codes; the service sees only their hashes.
// Threads: any.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "services/auth/action.h"
#include "services/auth/auth_error.h"
#include "services/auth/vault.h"

namespace lockstep {

// What the old system knows of a user's login.
struct ImportedLogin {
  // The old system cannot export the authenticator's secret. The user needs a reset by support.
  static constexpr std::string_view kLostSecret = "lost";

  std::string password_hash = {};  // empty, or see credentials/foreign_password.h
  std::string totp_secret = {};    // empty, kLostSecret, or 10 to 64 bytes in hexadecimal

  [[nodiscard]] bool IsValid() const;
  // A fingerprint that reveals neither the hash nor the secret. Empty if both are empty.
  [[nodiscard]] std::string Id() const;
};

struct UserToImport {
  std::string name;       // from UserName
  std::string code_hash;  // empty if the login has a password
  ImportedLogin login = {};
};

struct UserImport {
  std::string name;
  std::int64_t code_life_ms = 0;
  bool renews_codes = false;  // of the import's users that await one
  // The importing operator. If set, each user gets a hold that only another operator can end
  // (customer_reset.h).
  std::string resetter = {};
};

struct ListedUser {
  std::string name = {};
  std::uint64_t account = 0;
  std::string import_name = {};
  bool awaits_code = false;  // has no password, and no code from support
  std::string code_id = {};  // IdOfPasswordCode; empty: the user has no valid code
  std::int64_t code_expires_ms = 0;
  std::string login_id = {};  // ImportedLogin::Id
};

// Returns each user as the store has it afterwards. Takes several commits: after an error, some of
// the users may exist. Requires distinct names.
[[nodiscard]] AuthResult<std::vector<ListedUser>> ImportUsers(Vault& vault, const Caller& caller,
                                                              const UserImport& import,
                                                              std::span<const UserToImport> users);

struct LiftedHolds {
  std::uint64_t lifted = 0;
  std::uint64_t refused = 0;  // this operator has issued their codes
  std::string last = {};      // the name after which to continue; empty: the end
};
// Ends the import's holds in one page of users. An unused code keeps its hold, because the operator
// who has issued it could still use it. Takes several commits.
[[nodiscard]] AuthResult<LiftedHolds> LiftImportHolds(Vault& vault, const Caller& caller,
                                                      const std::string& import_name,
                                                      const std::string& operator_name,
                                                      const std::string& after_name);

struct UserPage {
  std::vector<ListedUser> users = {};      // sorted by name; empty: the end
  std::optional<std::uint64_t> room = {};  // about how many more users the store takes
};
[[nodiscard]] AuthResult<UserPage> ListUsers(Vault& vault, const std::string& after_name);

}  // namespace lockstep
