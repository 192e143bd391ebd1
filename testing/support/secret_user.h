// A user who exercises every kind of secret, correctly and incorrectly, and adds each one to a
// SecretSearch: passwords, tokens, an authenticator, recovery codes and keys.
//
// Threads: one caller at a time.
#pragma once

#include <string>

#include "client/credentials.h"
#include "testing/support/auth_user.h"
#include "testing/support/secret_search.h"

namespace lockstep::testing_system {

class SecretUser {
 public:
  SecretUser(const std::string& auth_address, testing_support::SecretSearch& search);

  // Registers the user and creates a key for `account()`.
  void Register(const std::string& name);
  [[nodiscard]] const std::string& account() const { return account_; }
  [[nodiscard]] const Credentials& key() const { return key_; }

  // Trades over REST, the WebSocket API and the binary protocol, then sends secrets in the wrong
  // fields. The exchange must already know the key.
  void Trade(const std::string& http_address, const std::string& sbe_address);
  // Sets a new password, adds an authenticator and rotates the key.
  void ChangeEverything();

 private:
  // Returns the value of this JSON member and adds it to the search.
  std::string Secret(const std::string& json, const std::string& member);

  std::string auth_address_;
  testing_support::SecretSearch& search_;
  AuthUser user_;
  std::string name_;
  std::string account_;
  Credentials key_;
};

}  // namespace lockstep::testing_system
