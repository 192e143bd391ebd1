// An Auth service in the test's own directory, with cheap password hashes and a simulated clock.
#pragma once

#include <gtest/gtest.h>

#include <array>
#include <cstddef>
#include <memory>
#include <string>

#include "base/clock.h"
#include "base/hex.h"
#include "base/time_units.h"
#include "services/auth/auth_service.h"
#include "services/auth/credentials/totp.h"
#include "testing/support/temporary_directory.h"

namespace lockstep {

class ServiceTest : public testing::Test {
 protected:
  static constexpr char kPassword[] = "correct horse battery";

  ServiceTest() {
    settings_.password_cost = {.passes = 1, .memory_bytes = 8'192};
    Open();
  }

  void Open() {
    service_.reset();
    auto service = AuthService::Open(place(), settings_, clock_);
    ASSERT_TRUE(service) << service.error().message();
    service_ = std::move(*service);
  }
  [[nodiscard]] AuthPlace place() const { return {.directory = directory_.path()}; }
  [[nodiscard]] UserService& users() { return service_->users(); }
  [[nodiscard]] KeyService& keys() { return service_->keys(); }

  [[nodiscard]] Tokens LogIn(const std::string& name = "alice", const std::string& code = "") {
    const auto tokens = users().LogIn(caller_, name, kPassword, code);
    EXPECT_TRUE(tokens) << tokens.error().message;
    return tokens.value_or(Tokens());
  }
  void Register(const std::string& name = "alice") {
    const auto user = users().Register(caller_, name, kPassword);
    ASSERT_TRUE(user) << user.error().message;
  }
  [[nodiscard]] std::string CodeOf(const std::string& digits) const {
    std::array<std::byte, kTotpSecretBytes> secret{};
    EXPECT_TRUE(HexDecode(digits, secret));
    return TotpCode(secret, clock_.WallNs() / kNsPerSecond);
  }
  // Returns the error code; 0: no error.
  template <class T>
  static int Code(const AuthResult<T>& result) {
    return result ? 0 : result.error().code;
  }
  // All lines of the audit log, concatenated.
  [[nodiscard]] std::string Log() {
    std::string all;
    const auto lines = service_->vault().ReadLog(1, 10'000);
    for (const auto& line : *lines) {
      all += line.text;
    }
    return all;
  }

  TemporaryDirectory directory_;
  SimulatedClock clock_{1'800'000'000 * kNsPerSecond};
  UserSettings settings_;
  Caller caller_{.by = "HTTP", .peer = "192.0.2.1", .client = "test"};
  std::unique_ptr<AuthService> service_;
};

}  // namespace lockstep
