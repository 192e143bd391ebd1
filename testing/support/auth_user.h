// A user of the Auth service's HTTP API who obtains keys and tokens.
//
// A response with an unexpected status fails the test.
// Threads: one caller at a time.
#pragma once

#include <string>

#include "client/credentials.h"

namespace lockstep::testing_system {

inline constexpr char kPassword[] = "correct horse battery";

// The value of "name":"…" or "name":… in a JSON text. Fails the test if it is missing.
[[nodiscard]] std::string JsonMember(const std::string& json, const std::string& name);

class AuthUser {
 public:
  explicit AuthUser(std::string address) : address_(std::move(address)) {}

  // Sends a request with the user's token and returns the body. `path`: the part after /auth/v1/.
  std::string Send(const std::string& method, const std::string& path, const std::string& body,
                   int status = 200);
  // Uses kPassword. Returns the account id.
  std::string RegisterAndLogIn(const std::string& name);
  // `more`: additional JSON members, starting with a comma.
  Credentials CreateKey(const std::string& more = {});
  void Revoke(const Credentials& key) { Send("DELETE", "key?apiKey=" + key.api_key, ""); }

  void SetToken(std::string token) { token_ = std::move(token); }
  [[nodiscard]] const std::string& token() const { return token_; }

 private:
  std::string address_;
  std::string token_;
};

}  // namespace lockstep::testing_system
